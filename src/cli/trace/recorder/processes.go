// The part of the recorder for servers that are processes, as they are from 2026 on.
//
// Each server holds a connection to the test, over which nothing is sent. The system closes it when either process ends, so the
// test notices a server's death, and a server ends itself after its test. No process is ever killed by its id.

package labrpc

import (
	"fmt"
	"net"
	"os"
	"time"
)

// A server finds its life, the start time, the file and the test's address in this variable.
const traceInherited = "QUORARIUM_TRACE_SERVER"

func init() {
	traceWatch, traceOfParent = traceWatchProcess, traceJoin
}

// TraceProgram is the program that runs a server as a process. If the student's command has built the usual one
// after ours, as make does, that one has the recorder too, and keeps the student's flags, such as -race.
func TraceProgram(name, usual string) string {
	own := os.Getenv("QUORARIUM_TRACE_DAEMON")
	ours, err := os.Stat(own)
	if err != nil || ours.Name() != name {
		return usual
	}
	if theirs, err := os.Stat(usual); err == nil && theirs.ModTime().After(ours.ModTime()) {
		return usual
	}
	return own
}

// traceWatchProcess is called just before the harness starts a server. Without a loopback interface, the server is only recorded.
func traceWatchProcess(instance *TraceInstance) {
	trace, address := instance.trace, ""
	if listener, err := net.Listen("tcp", "127.0.0.1:0"); err == nil {
		address = listener.Addr().String()
		go func() { <-trace.ended; listener.Close() }()
		go instance.awaitExit(listener)
	}
	traceCheck(os.Setenv(traceInherited, fmt.Sprintf("%d %d %q %q", instance.life, trace.began.UnixNano(), trace.path, address)))
}

// awaitExit records the end of a server's process, unless the harness has stopped it.
func (instance *TraceInstance) awaitExit(listener net.Listener) {
	connection, err := listener.Accept()
	listener.Close()
	if err != nil {
		return
	}
	trace := instance.trace
	go func() { <-trace.ended; connection.Close() }()
	connection.Read(make([]byte, 1))

	// Once the test has ended, write does nothing.
	trace.mu.Lock()
	isUnexpected := trace.lives[instance.server] == instance.life
	trace.mu.Unlock()
	if isUnexpected {
		instance.write("exit", traceFields{"server": instance.server})
	}
}

// traceJoin joins the trace of the process that has started this server.
func traceJoin(server int) *TraceInstance {
	var life int
	var began int64
	var path, address string
	if _, err := fmt.Sscanf(os.Getenv(traceInherited), "%d %d %q %q", &life, &began, &path, &address); err != nil {
		return nil
	}
	if address != "" {
		connection, err := net.Dial("tcp", address)
		traceCheck(err)
		go func() { connection.Read(make([]byte, 1)); os.Exit(1) }()
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	traceCheck(err)

	// Each process numbers its calls in a range of its own.
	trace := &traceFile{lastID: int64(life*100+server) * 1e9, began: time.Unix(0, began), path: path, file: file}
	trace.enroll(traceFields{"server": server, "life": life})
	return &TraceInstance{trace, server, life}
}
