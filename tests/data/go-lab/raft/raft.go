// Package raft is a concurrent Raft for testing `quorarium trace`. It pauses around every lock, so that
// the order of its events says as little as possible. The variable BUG plants a fault.
package raft

import (
	"math/rand"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"lab/labrpc"
)

var bug = os.Getenv("BUG")

var unguarded int

type ApplyMsg struct {
	CommandValid          bool
	Command, CommandIndex int
}

type Entry struct{ Term, Command int }

type VoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type AppendArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []Entry
}

type Reply struct {
	Term    int
	Success bool
}

// The log is never changed in place, so disks and requests can share it.
type persistent struct {
	term, votedFor int
	log            []Entry
}

type Raft struct {
	me      int
	peers   []*labrpc.ClientEnd
	disk    *atomic.Value
	stopped atomic.Bool

	mu sync.Mutex
	persistent
	commit, ticksLeft int
	next, match       []int // nil unless it leads
}

func Make(peers []*labrpc.ClientEnd, me int, disk *atomic.Value, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{me: me, peers: peers, disk: disk, persistent: disk.Load().(persistent)}
	rf.resetTimer()
	go rf.run(applyCh)

	if bug == "race" {
		go func() { unguarded++ }()
		go func() { unguarded++ }()
	}
	return rf
}

func (rf *Raft) Kill() {
	rf.stopped.Store(true)
}

func (rf *Raft) Killed() bool {
	return rf.stopped.Load()
}

func dawdle() {
	if rand.Intn(4) == 0 {
		time.Sleep(time.Duration(rand.Intn(8000)) * time.Microsecond)
	}
}

// step does some work under the lock, after adopting a higher term, and persists the result.
func (rf *Raft) step(term int, work func()) {
	dawdle()
	rf.mu.Lock()
	if term > rf.term {
		rf.term, rf.votedFor, rf.next = term, -1, nil
	}
	work()
	rf.disk.Store(rf.persistent)
	rf.mu.Unlock()
	dawdle()
}

func (rf *Raft) resetTimer() {
	rf.ticksLeft = 2 + rand.Intn(5)
}

func (rf *Raft) run(applyCh chan ApplyMsg) {
	defer close(applyCh)
	for next := 1; !rf.stopped.Load(); time.Sleep(10 * time.Millisecond) {
		var committed []Entry
		rf.step(0, func() {
			if rf.next != nil {
				rf.toPeers(rf.replicate)
			} else if rf.ticksLeft--; rf.ticksLeft < 0 {
				rf.campaign()
			}
			committed = rf.log[:rf.commit+1]
		})
		for ; next < len(committed); next++ {
			if rf.me == 1 && next == 3 {
				die()
			}
			applyCh <- ApplyMsg{true, committed[next].Command, next}
		}
	}
}

// die ends the process in the way that BUG names, if it names one.
func die() {
	switch bug {
	case "index":
		_ = []int{}[unguarded]
	case "unlock":
		new(sync.Mutex).Unlock()
	case "exit":
		os.Exit(3)
	}
}

func (rf *Raft) toPeers(send func(peer int)) {
	for peer := range rf.peers {
		if peer != rf.me {
			send(peer)
		}
	}
}

// call sends a request some time later, and handles the reply if the term is still the same.
func (rf *Raft) call(peer int, method string, args interface{}, handle func(success bool)) {
	term := rf.term
	go func() {
		dawdle()
		var reply Reply
		if rf.peers[peer].Call("Raft."+method, args, &reply) {
			rf.step(reply.Term, func() {
				if rf.term == term {
					handle(reply.Success)
				}
			})
		}
	}()
}

func (rf *Raft) campaign() {
	rf.term, rf.votedFor = rf.term+1, rf.me
	rf.disk.Store(rf.persistent)
	rf.resetTimer()
	last, votes := len(rf.log)-1, 1
	rf.toPeers(func(peer int) {
		rf.call(peer, "RequestVote", &VoteArgs{rf.term, rf.me, last, rf.log[last].Term}, func(granted bool) {
			if !granted {
				return
			}
			if votes++; votes == len(rf.peers)/2+1 {
				rf.next, rf.match = make([]int, len(rf.peers)), make([]int, len(rf.peers))
				rf.toPeers(func(peer int) { rf.next[peer] = len(rf.log) })
			}
		})
	})
}

func (rf *Raft) replicate(peer int) {
	prev, last := rf.next[peer]-1, len(rf.log)-1
	args := &AppendArgs{rf.term, prev, rf.log[prev].Term, rf.commit, rf.log[prev+1:]}
	rf.call(peer, "AppendEntries", args, func(success bool) {
		if !success {
			rf.next[peer] = prev/2 + 1
			return
		}
		if last > rf.match[peer] {
			rf.match[peer], rf.next[peer] = last, last+1
		}

		replicas := 1
		for _, match := range rf.match {
			if match >= last {
				replicas++
			}
		}
		if replicas > len(rf.peers)/2 && rf.log[last].Term == rf.term && last > rf.commit {
			rf.commit = last
		}
	})
}

func (rf *Raft) put(index int, entry Entry) {
	rf.log = append(rf.log[:index:index], entry)
}

func (rf *Raft) Start(command int) {
	rf.step(0, func() {
		if rf.next != nil {
			rf.put(len(rf.log), Entry{rf.term, command})
			if bug == "commit" {
				rf.commit = len(rf.log) - 1
				rf.toPeers(rf.replicate)
			}
		}
	})
}

func (rf *Raft) RequestVote(args *VoteArgs, reply *Reply) {
	rf.step(args.Term, func() {
		last := len(rf.log) - 1
		upToDate := args.LastLogTerm > rf.log[last].Term || args.LastLogTerm == rf.log[last].Term && args.LastLogIndex >= last
		free := rf.votedFor == -1 || rf.votedFor == args.CandidateId
		*reply = Reply{rf.term, args.Term == rf.term && free && upToDate}
		if reply.Success {
			rf.votedFor = args.CandidateId
			rf.resetTimer()
		}
	})
}

func (rf *Raft) AppendEntries(args *AppendArgs, reply *Reply) {
	if bug == "panic" {
		panic("planted")
	}
	rf.step(args.Term, func() {
		reply.Term = rf.term
		if args.Term < rf.term {
			return
		}
		rf.resetTimer()
		index := args.PrevLogIndex
		if index >= len(rf.log) || rf.log[index].Term != args.PrevLogTerm {
			return
		}

		reply.Success = true
		for _, entry := range args.Entries {
			if index++; index >= len(rf.log) || rf.log[index].Term != entry.Term {
				rf.put(index, entry)
			}
		}
		for rf.commit < args.LeaderCommit && rf.commit < index {
			rf.commit++
		}
	})
}
