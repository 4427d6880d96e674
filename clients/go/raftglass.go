// Package raftglass reports what a Raft program does to Raftglass. Copy this file into yours.
// No call waits, fails or panics: if lines come faster than they are written, or nobody listens,
// they are dropped and counted. A nil *Reporter reports nothing.
package raftglass

import (
	"encoding/json"
	"io"
	"net"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// Reporter writes one JSON object a line.
type Reporter struct {
	Now              func() time.Time // of a simulated clock, if there is one
	lines            chan []byte
	closing, written chan struct{}
	once             sync.Once
	dropped          int64
}

// State is what a node says of itself. Report all of it at each change, under the node's lock.
type State struct {
	Node              string `json:"node"`
	Role              string `json:"role"` // follower, candidate, leader; down when it stops
	Term              int    `json:"term"`
	VotedFor          string `json:"votedFor"`
	CommitIndex       int    `json:"commitIndex"`
	LastLogIndex      int    `json:"lastLogIndex"` // counts from the first entry ever, which is 1
	LastLogTerm       int    `json:"lastLogTerm"`
	ElectionTimeoutMs int    `json:"electionTimeoutMs,omitempty"`
}

// Open writes to a file, to stdout ("-"), or to raftglass --listen PORT ("tcp:127.0.0.1:PORT").
func Open(target string) *Reporter {
	r := &Reporter{Now: time.Now, lines: make(chan []byte, 1<<16),
		closing: make(chan struct{}), written: make(chan struct{})}
	go r.write(target)
	return r
}

// Name is a node's name by its number. A negative one is nobody, as in votedFor.
func Name(node int) string {
	if node < 0 {
		return ""
	}
	return "S" + strconv.Itoa(node)
}

// Members names all nodes. Call it whenever a process or a new cluster starts.
func (r *Reporter) Members(names ...string) { r.add(nil, map[string]any{"members": names}) }

// Node reports the state of a node.
func (r *Reporter) Node(state State) { r.add(state, map[string]any{}) }

// Message reports a message when it is sent. kind: request-vote, append-entries, …, or these with
// -reply. fields: the message, a struct or a map with the names of the Raft paper.
func (r *Reporter) Message(from, to, kind string, fields any) {
	r.add(fields, map[string]any{"from": from, "to": to, "kind": kind})
}

// Lost reports a message that did not arrive.
func (r *Reporter) Lost(from, to, kind string, fields any) {
	r.add(fields, map[string]any{"from": from, "to": to, "kind": kind, "outcome": "dropped"})
}

// Dropped is how many lines were dropped.
func (r *Reporter) Dropped() int64 { return atomic.LoadInt64(&r.dropped) }

// Close writes what is left, for at most a second.
func (r *Reporter) Close() {
	if r != nil {
		r.once.Do(func() { close(r.closing) })
		select {
		case <-r.written:
		case <-time.After(time.Second):
		}
	}
}

func (r *Reporter) add(fields any, own map[string]any) {
	if r == nil {
		return
	}
	defer func() { // A field's own MarshalJSON may panic.
		if recover() != nil {
			atomic.AddInt64(&r.dropped, 1)
		}
	}()
	own["ts"] = float64(r.Now().UnixMicro()) / 1000
	line, _ := json.Marshal(own)
	if first, err := json.Marshal(fields); err == nil && len(first) > 2 && first[0] == '{' {
		line = append(append(first[:len(first)-1], ','), line[1:]...)
	}
	select {
	case r.lines <- append(line, '\n'):
	default:
		atomic.AddInt64(&r.dropped, 1)
	}
}

func (r *Reporter) write(target string) {
	defer close(r.written)
	out := open(target)
	for {
		select {
		case line := <-r.lines:
			for out == nil || !wrote(out, line) {
				if !strings.HasPrefix(target, "tcp:") {
					atomic.AddInt64(&r.dropped, 1)
					break
				}
				select {
				case <-r.closing:
					return
				case <-time.After(time.Second):
					out = open(target)
				}
			}
		case <-r.closing:
			if len(r.lines) == 0 {
				return
			}
		}
	}
}

func wrote(out io.Writer, line []byte) bool { _, err := out.Write(line); return err == nil }

func open(target string) io.Writer {
	if target == "-" {
		signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // Or a closed pipe ends the program.
		return os.Stdout
	} else if address := strings.TrimPrefix(target, "tcp:"); address != target {
		if connection, err := net.DialTimeout("tcp", address, time.Second); err == nil {
			return connection
		}
	} else if file, err := os.Create(target); err == nil {
		return file
	}
	return nil
}
