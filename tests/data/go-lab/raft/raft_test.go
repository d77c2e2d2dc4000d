package raft

import (
	"fmt"
	"math/rand"
	"testing"
	"time"
)

// churn crashes servers at random, and goes on until the cluster has applied some commands.
func churn(t *testing.T, n int) {
	cfg := newConfig(t, n)
	for round := 0; round < 30 || cfg.applied.Load() < 3 || bug == "hang"; round++ {
		for i, rf := range cfg.rafts {
			rf.Start(round*10 + i)
		}
		if i := rand.Intn(3 * n); i < n {
			cfg.crash1(i)
			cfg.start(i)
		}
		time.Sleep(10 * time.Millisecond)
	}
	for i := range cfg.rafts {
		cfg.crash1(i)
	}
}

func TestOnce3C(t *testing.T) {
	churn(t, 5)
}

func TestMany(t *testing.T) {
	rand.Seed(time.Now().UnixNano())
	for run := 0; run < 200; run++ {
		n := 3 + run%3
		t.Run(fmt.Sprint(run), func(t *testing.T) {
			t.Parallel()
			churn(t, n)
		})
	}
}
