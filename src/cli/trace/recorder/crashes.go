//go:build go1.23
// +build go1.23

// Keeps a copy of what Go prints when this process crashes. The terminal still gets the original.

package labrpc

import (
	"os"
	"runtime/debug"
)

func init() {
	if os.Getenv("QUORARIUM_TRACE_NOTES") == "" {
		return
	}
	file, err := os.Create(traceCrashFile)
	traceCheck(err)
	traceCheck(debug.SetCrashOutput(file, debug.CrashOptions{}))
	traceCheck(file.Close())
}
