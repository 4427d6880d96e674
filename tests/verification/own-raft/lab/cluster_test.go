package lab

import (
	"encoding/gob"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"sync"
	"testing"

	"raftglass"
)

const size = 3

type request struct {
	Method string
	Args   []byte
}

// TestMain is also the program of a node that has a process of its own.
func TestMain(m *testing.M) {
	me, err := strconv.Atoi(os.Getenv("LAB_NODE"))
	if err != nil {
		os.Exit(m.Run())
	}
	n, in, out := newNode(me), gob.NewDecoder(os.Stdin), gob.NewEncoder(os.Stdout)
	for r := (request{}); in.Decode(&r) == nil; r = (request{}) {
		must(out.Encode(n.handle(r.Method, r.Args)))
	}
}

// instance is one life of a node. The test may go on using it after its crash.
type instance struct {
	cluster   *cluster
	me        int
	ends      []string
	handle    func(method string, args []byte) []byte
	isStopped bool
}

type cluster struct {
	t            *testing.T
	hasProcesses bool
	nodes        [size]*instance
}

var lives int

func newCluster(t *testing.T, hasProcesses bool) *cluster {
	raftglass.Lab.Test(t, size, (*Node)(nil))
	c := &cluster{t: t, hasProcesses: hasProcesses}
	for me := range c.nodes {
		c.start(me)
	}
	for me := range c.nodes {
		c.connect(me, true)
	}
	return c
}

func (c *cluster) start(me int) {
	lives++
	n := &instance{cluster: c, me: me}
	for to := range c.nodes {
		n.ends = append(n.ends, fmt.Sprint(lives, " to ", to))
	}
	raftglass.Lab.Start(me, n.ends)
	if c.nodes[me] = n; c.hasProcesses {
		n.handle = c.spawn(me)
	} else {
		n.handle = newNode(me).handle
	}
}

func (c *cluster) spawn(me int) func(string, []byte) []byte {
	process := exec.Command(os.Args[0])
	process.Env, process.Stderr = append(os.Environ(), fmt.Sprint("LAB_NODE=", me)), os.Stderr
	stdin, _ := process.StdinPipe()
	stdout, _ := process.StdoutPipe()
	must(process.Start())
	c.t.Cleanup(func() {
		stdin.Close()
		must(process.Wait())
	})
	out, in := gob.NewEncoder(stdin), gob.NewDecoder(stdout)
	return func(method string, args []byte) (reply []byte) {
		must(out.Encode(request{method, args}))
		must(in.Decode(&reply))
		return reply
	}
}

func (c *cluster) connect(me int, isConnected bool) {
	for other, n := range c.nodes {
		raftglass.Lab.Enable(c.nodes[me].ends[other], isConnected)
		raftglass.Lab.Enable(n.ends[me], isConnected)
	}
}

// restart returns the instance that it could not end.
func (c *cluster) restart(me int) *instance {
	old := c.nodes[me]
	raftglass.Lab.Stop(me)
	c.connect(me, false)
	old.isStopped = true
	c.start(me)
	c.connect(me, true)
	return old
}

// broadcast lets the node handle its own request, and sends it to the others, all at once.
func (n *instance) broadcast(method string, args any) {
	var calls sync.WaitGroup
	for to := range n.ends {
		calls.Add(1)
		go func(to int, data []byte) {
			defer calls.Done()
			if to == n.me {
				n.handle(method, data)
				return
			}
			key := new(int)
			raftglass.Lab.Send(key, n.ends[to], "Node."+method, data)
			if !n.isStopped {
				raftglass.Lab.Reply(key, n.cluster.nodes[to].handle(method, data))
			}
			raftglass.Lab.Return(key, !n.isStopped)
		}(to, encode(args))
	}
	calls.Wait()
}

func (n *instance) stand(term int) { n.broadcast("RV", Ballot{CandidateTerm: term}) }

func (n *instance) push(term int, commands ...any) {
	defer raftglass.Lab.Step("agree on", commands[0])()
	args := Push{LeaderTerm: term, Data: make([]byte, 20_000)}
	for _, command := range commands {
		args.Entries = append(args.Entries, Entry{term, command})
	}
	n.broadcast("AE", args)
}
