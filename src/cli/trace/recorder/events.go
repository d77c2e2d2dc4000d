// The recorder of `quorarium trace`, which overlay.rs adds to the lab's network package.
//
// Each event is one unbuffered append, so a trace survives a panic, and servers in
// several processes can share a file.

package labrpc

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime/debug"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Go writes the stack of a panic to this file, if crashes.go is compiled in. The name also identifies this process.
var traceCrashFile = filepath.Join(os.Getenv("QUORARIUM_TRACE_NOTES"), fmt.Sprintf("crash-%d-%d", os.Getpid(), time.Now().UnixNano()))

// If the servers are processes, processes.go replaces these functions.
var (
	traceWatch    = func(*TraceInstance) {}
	traceOfParent = func(server int) *TraceInstance { return nil }
)

type traceFields map[string]interface{}

// traceFile is the trace of one test.
type traceFile struct {
	lastID int64
	began  time.Time
	path   string
	ended  chan struct{}

	mu      sync.Mutex
	file    *os.File // nil once the test has ended
	lives   map[int]int
	running map[int]bool
}

// TraceInstance is one life of a server.
type TraceInstance struct {
	trace        *traceFile
	server, life int
}

type traceLink struct {
	from *TraceInstance
	to   int
}

var (
	traceFiles     sync.Map // by the channel that a network shares with its ends
	traceLinks     sync.Map // by *ClientEnd
	traceInstances sync.Map // by the address of a Raft, and by that of its apply channel
)

type traceTest interface {
	Name() string
	Failed() bool
	Cleanup(func())
}

// TraceBegin starts the trace of a test on this network.
func TraceBegin(t traceTest, servers int, network *Network) *Network {
	folder := os.Getenv("QUORARIUM_TRACE_FOLDER")
	if folder == "" {
		return network
	}

	stem := filepath.Join(folder, regexp.MustCompile(`\W`).ReplaceAllString(t.Name(), "_"))
	flags := os.O_WRONLY | os.O_APPEND | os.O_CREATE | os.O_EXCL
	file, err := os.OpenFile(stem+".jsonl", flags, 0644)
	for number := 2; os.IsExist(err); number++ {
		file, err = os.OpenFile(fmt.Sprintf("%s-%d.jsonl", stem, number), flags, 0644)
	}
	traceCheck(err)
	name, _ := json.Marshal(t.Name())
	_, err = fmt.Fprintf(file, "{\"trace\":1,\"servers\":%d,\"test\":%s}\n", servers, name)
	traceCheck(err)

	trace := &traceFile{began: time.Now(), path: file.Name(), ended: make(chan struct{}), file: file, lives: map[int]int{}, running: map[int]bool{}}
	traceFiles.Store(network.endCh, trace)
	trace.enroll(traceFields{})
	t.Cleanup(func() { trace.end(t.Failed() || traceIsPanicking()) })
	go trace.keepTime()
	return network
}

// enroll tells go_reports.rs where Go puts this process's crash and races, and which of those races are older than the trace.
func (trace *traceFile) enroll(fields traceFields) {
	races, err := filepath.Abs(fmt.Sprintf("%s.%d", os.Getenv("QUORARIUM_TRACE_RACES"), os.Getpid()))
	traceCheck(err)
	if earlier, err := os.Stat(races); err == nil {
		fields["offset"] = earlier.Size()
	}
	fields["trace"], fields["crash"], fields["races"] = trace.path, traceCrashFile, races

	list, err := os.OpenFile(filepath.Join(filepath.Dir(traceCrashFile), "processes"), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0644)
	traceCheck(err)
	traceCheck(json.NewEncoder(list).Encode(fields))
	traceCheck(list.Close())
}

// keepTime shows how long a deadlock has lasted, because a test that times out never reaches its cleanup.
func (trace *traceFile) keepTime() {
	for isOpen := true; isOpen; {
		time.Sleep(time.Second)
		isOpen = trace.write("tick", traceFields{})
	}
}

// A test that panics is marked as failed only after its cleanup.
func traceIsPanicking() bool {
	return strings.Contains(string(debug.Stack()), "\npanic(")
}

// A trace with a missing event could accuse a correct Raft, so the test must not go on.
func traceCheck(err error) {
	if err != nil {
		log.Fatalf("quorarium: cannot write the trace: %v", err)
	}
}

func (trace *traceFile) end(failed bool) {
	result := "pass"
	if failed {
		result = "fail"
	}
	trace.write("end", traceFields{"result": result})

	trace.mu.Lock()
	defer trace.mu.Unlock()
	traceCheck(trace.file.Close())
	trace.file = nil
	close(trace.ended)
}

// write returns false once the test has ended.
func (trace *traceFile) write(event string, fields traceFields) bool {
	body, err := json.Marshal(fields)
	traceCheck(err)
	if len(fields) > 0 {
		body[0] = ','
	} else {
		body = body[1:]
	}

	trace.mu.Lock()
	defer trace.mu.Unlock()
	if trace.file != nil {
		_, err = fmt.Fprintf(trace.file, "{\"event\":%q,\"us\":%d%s\n", event, time.Since(trace.began).Microseconds(), body)
		traceCheck(err)
	}
	return trace.file != nil
}

func (instance *TraceInstance) write(event string, fields traceFields) {
	if instance.life > 0 {
		fields["life"] = instance.life
	}
	instance.trace.write(event, fields)
}

// traceValue is a value as JSON, or the name of its type if JSON cannot hold it.
func traceValue(value interface{}) json.RawMessage {
	text, err := json.Marshal(value)
	if err != nil {
		text, _ = json.Marshal(fmt.Sprintf("%T", value))
	}
	return text
}

// setRunning records a start or a crash, unless the server is already in that state.
func (trace *traceFile) setRunning(server int, running bool) *TraceInstance {
	trace.mu.Lock()
	changed := trace.running[server] != running
	trace.running[server] = running
	instance := &TraceInstance{trace, server, trace.lives[server]}
	if changed && !running {
		trace.lives[server]++
	}
	trace.mu.Unlock()

	if changed && running {
		instance.write("start", traceFields{"server": server})
	} else if changed {
		instance.write("crash", traceFields{"server": server})
	}
	return instance
}

// TraceCrash is called before the harness cuts a server off.
func TraceCrash(network *Network, server int) {
	if trace, ok := traceFiles.Load(network.endCh); ok {
		trace.(*traceFile).setRunning(server, false)
	}
}

// TraceRestart is called before the harness replaces a server, which it may not have stopped.
func TraceRestart(network *Network, server int) {
	TraceCrash(network, server)
	if trace, ok := traceFiles.Load(network.endCh); ok {
		traceWatch(trace.(*traceFile).setRunning(server, true))
	}
}

// TraceStart is called before a Raft is made, because it may send at once.
func TraceStart(ends []*ClientEnd, server int, applyCh interface{}) *TraceInstance {
	var instance *TraceInstance
	if trace, ok := traceFiles.Load(ends[0].ch); ok {
		instance = trace.(*traceFile).setRunning(server, true)
	} else if instance = traceOfParent(server); instance == nil {
		return nil
	}

	for to, end := range ends {
		traceLinks.Store(end, traceLink{instance, to})
	}
	instance.Serves(applyCh)
	return instance
}

// Serves says that a Raft or an apply channel belongs to this instance.
func (instance *TraceInstance) Serves(owned interface{}) {
	if instance != nil {
		traceInstances.Store(reflect.ValueOf(owned).Pointer(), instance)
	}
}

// Call records an RPC. Its id travels in the method's name, which the tests do not count as bytes.
func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	found, ok := traceLinks.Load(e)
	if !ok {
		return e.untracedCall(method, args, reply)
	}

	link := found.(traceLink)
	id := atomic.AddInt64(&link.from.trace.lastID, 1)
	link.from.write("send", traceFields{"id": id, "from": link.from.server, "to": link.to, "method": method, "args": traceValue(args)})
	ok = e.untracedCall(fmt.Sprintf("%s#%d", method, id), args, reply)
	link.from.write("return", traceFields{"id": id, "ok": ok})
	return ok
}

// traceSplit takes the id off a method's name. It is 0 for a call that is not recorded.
func traceSplit(method string) (string, int64) {
	parts := strings.Split(method, "#")
	id, _ := strconv.ParseInt(parts[len(parts)-1], 10, 64)
	return parts[0], id
}

// traceHandle calls a handler with its receiver, its arguments and its reply.
func traceHandle(id int64, handler reflect.Value, in []reflect.Value) []reflect.Value {
	found, ok := traceInstances.Load(in[0].Pointer())
	if !ok || id == 0 {
		return handler.Call(in)
	}

	instance := found.(*TraceInstance)
	instance.write("arrive", traceFields{"id": id})
	results := handler.Call(in)
	instance.write("reply", traceFields{"id": id, "reply": traceValue(in[2].Interface())})
	return results
}

// TraceApply records what the harness has received on an apply channel.
func TraceApply(applyCh interface{}, message interface{}) {
	found, ok := traceInstances.Load(reflect.ValueOf(applyCh).Pointer())
	if !ok {
		return
	}
	instance := found.(*TraceInstance)

	// The lab of 2020 has no fields for snapshots.
	field := func(name string) interface{} {
		if value := reflect.Indirect(reflect.ValueOf(message)).FieldByName(name); value.IsValid() {
			return value.Interface()
		}
		return nil
	}
	if field("SnapshotValid") == true && field("SnapshotIndex") != nil {
		instance.write("snapshot", traceFields{"server": instance.server, "index": field("SnapshotIndex")})
	} else if field("CommandValid") == true {
		instance.write("apply", traceFields{"server": instance.server, "index": field("CommandIndex"), "command": traceValue(field("Command"))})
	}
}
