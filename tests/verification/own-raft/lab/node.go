// Package lab is a lab in miniature, recorded by raftglass.Lab. Its nodes have no timers: the tests
// say when one stands or sends, so that every run is the same.
package lab

import (
	"bytes"
	"encoding/gob"
	"os"
	"reflect"
	"sync"

	"raftglass"
)

// Entry is in a log.
type Entry struct {
	Term    int
	Command any
}

// Ballot asks for a vote. Push has entries, all of them committed. Verdict answers both.
type (
	Ballot struct{ CandidateTerm, LastLogIndex, LastLogTerm int }
	Push   struct {
		LeaderTerm, PrevLogIndex, PrevLogTerm int
		Entries                               []Entry
		Data                                  []byte
	}
	Verdict struct {
		Term  int
		Voted bool
	}
)

type applyMessage struct {
	CommandValid bool
	CommandIndex int
	Command      any
}

// Node votes once in a term and applies whatever it is sent.
type Node struct {
	mu                 sync.Mutex
	me, instance, term int
	applies            chan applyMessage
	applied            chan struct{}
}

// A student's reporter, beside the one of the lab.
var reporter = raftglass.Open(os.Getenv("RAFTGLASS_FILE"))

func newNode(me int) *Node {
	n := &Node{me: me, instance: raftglass.Lab.Instance(me),
		applies: make(chan applyMessage), applied: make(chan struct{})}
	raftglass.Lab.Channel(me, n.applies)
	go func() {
		for m := range n.applies {
			raftglass.Lab.Apply(n.applies, m)
			n.applied <- struct{}{}
		}
	}()
	return n
}

// RV handles a request for a vote.
func (n *Node) RV(args *Ballot, reply *Verdict) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if reply.Voted = args.CandidateTerm > n.term; reply.Voted {
		n.term = args.CandidateTerm
	}
	reply.Term = n.term
	reporter.Node(raftglass.State{Node: raftglass.Name(n.me), Role: "follower", Term: n.term,
		Instance: n.instance})
}

// AE handles entries.
func (n *Node) AE(args *Push, reply *struct{ Term int }) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for at, entry := range args.Entries {
		n.applies <- applyMessage{true, args.PrevLogIndex + at + 1, entry.Command}
		<-n.applied
	}
	reply.Term = args.LeaderTerm
}

func (n *Node) handle(method string, data []byte) []byte {
	handler := reflect.ValueOf(n).MethodByName(method)
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	must(gob.NewDecoder(bytes.NewReader(data)).DecodeValue(args))
	handler.Call([]reflect.Value{args.Elem(), reply})
	return encode(reply.Interface())
}

func encode(value any) []byte {
	var data bytes.Buffer
	must(gob.NewEncoder(&data).Encode(value))
	return data.Bytes()
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
