// A network simulator of the shape that labs have, and a solution that votes twice in a term.
package main

import (
	"fmt"
	"reflect"
	"strings"
	"sync"

	"raftglass"
)

// ClientEnd is one node's way to another.
type ClientEnd struct {
	endname interface{}
	server  *Raft
}

// call is what the simulator names Call.
func (e *ClientEnd) call(method string, args interface{}, reply interface{}) bool {
	name := method[strings.Index(method, ".")+1:]
	handler := reflect.ValueOf(e.server).MethodByName(name)
	handler.Call([]reflect.Value{reflect.ValueOf(args), reflect.ValueOf(reply)})
	return true
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

// Raft is a student's solution. It knows nothing of Raftglass.
type Raft struct {
	mu          sync.Mutex
	me          int
	peers       []*ClientEnd
	currentTerm int
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if args.Term >= rf.currentTerm { // It forgets to look at votedFor.
		rf.currentTerm = args.Term
		reply.VoteGranted = true
	}
	reply.Term = rf.currentTerm
}

func (rf *Raft) startElection(done *sync.WaitGroup) {
	defer done.Done()
	args := RequestVoteArgs{Term: 1, CandidateId: rf.me}
	for peer, end := range rf.peers {
		if peer != rf.me {
			end.Call("Raft.RequestVote", &args, &RequestVoteReply{})
		}
	}
}

func main() {
	rafts := []*Raft{{me: 0}, {me: 1}, {me: 2}}
	tap.Members(raftglass.Name(0), raftglass.Name(1), raftglass.Name(2))
	for i, rf := range rafts {
		for j, server := range rafts {
			endname := fmt.Sprint("end ", i, j)
			rf.peers = append(rf.peers, &ClientEnd{endname, server})
			ends.Store(endname, [2]string{raftglass.Name(i), raftglass.Name(j)})
		}
	}
	var done sync.WaitGroup
	done.Add(2)
	go rafts[0].startElection(&done)
	go rafts[1].startElection(&done)
	done.Wait()
	tap.Close()
}
