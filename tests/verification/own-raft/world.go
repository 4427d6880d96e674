// A simulated cluster in virtual time: a minute of it takes less than a second.
package main

import (
	"container/heap"
	"math/rand"
	"time"

	"raftglass"
)

// All times are in microseconds.
const ms, second = 1_000, 1_000_000

// A bug may make messages without end.
const eventLimit = 500_000

type event struct {
	at, order int
	do        func()
}

type events []event

func (e events) Len() int { return len(e) }
func (e events) Less(i, j int) bool {
	return e[i].at < e[j].at || (e[i].at == e[j].at && e[i].order < e[j].order)
}
func (e events) Swap(i, j int) { e[i], e[j] = e[j], e[i] }
func (e *events) Push(x any)   { *e = append(*e, x.(event)) }
func (e *events) Pop() any {
	old := *e
	last := old[len(old)-1]
	*e = old[:len(old)-1]
	return last
}

// clock is what all the tests of one recording share.
type clock struct {
	random            *rand.Rand
	reporter          *raftglass.Reporter
	now, count, calls int
	queue             events
	instances         []*node // of all worlds, also the stopped ones that still run
}

func newClock(seed int64, reporter *raftglass.Reporter) *clock {
	c := &clock{random: rand.New(rand.NewSource(seed)), reporter: reporter}
	reporter.Now = func() time.Time { return time.UnixMicro(1_700_000_000*second + int64(c.now)) }
	return c
}

func (c *clock) after(delay int, do func()) {
	c.count++
	heap.Push(&c.queue, event{c.now + delay, c.count, do})
}

func (c *clock) runUntil(isDone func() bool) {
	for !isDone() && c.count < eventLimit {
		next := heap.Pop(&c.queue).(event)
		c.now = next.at
		next.do()
		for _, n := range c.instances {
			if n.isUp {
				n.apply()
			}
			n.world.report(n)
		}
	}
}

// world is one cluster.
type world struct {
	*clock
	bug      string
	variant  variant
	nodes    []*node
	side     []int       // nodes on different sides of a partition don't reach each other
	commands map[int]int // by index, as they were applied
	isCalm   bool        // nobody disturbs it, and no client writes
	isOver   bool
}

func newWorld(c *clock, bug string, v variant) *world {
	w := &world{clock: c, bug: bug, variant: v, side: make([]int, v.nodes), commands: map[int]int{}}
	for id := 0; id < v.nodes; id++ {
		w.nodes = append(w.nodes, &node{world: w, id: id, votedFor: -1, log: []entry{{}}})
	}
	c.instances = append(c.instances, w.nodes...)
	return w
}

func (w *world) timeout() int {
	if w.bug == "equal-timeouts" {
		return w.variant.timeout
	}
	return w.variant.timeout + w.random.Intn(w.variant.timeout)
}

func (w *world) begin(test string) {
	w.begun(test)
	for id := range w.nodes {
		w.start(id)
	}
	w.after(second, w.disturb)
	w.after(second, w.write)
}

func (w *world) send(from *node, m message) {
	isLost := w.random.Float64() < w.variant.loss || w.side[m.From] != w.side[m.To]
	w.sent(from, m, isLost)
	for copies := 0; !isLost && !from.isStopped && copies < 2; copies++ {
		delay := ms + w.random.Intn(5*ms)
		if w.random.Intn(20) == 0 {
			delay += w.random.Intn(400 * ms)
		}
		w.after(delay, func() {
			n := w.nodes[m.To]
			if m.caller != from {
				n = m.caller // A reply goes to the instance that waits for it, even a stopped one.
			}
			if n.isUp && !w.isOver && w.side[m.From] == w.side[m.To] {
				n.receive(m)
			}
		})
		// One message in 20 comes twice, but no call of a lab does.
		isLost = w.random.Intn(20) > 0 || w.variant.isLab()
	}
}

// write is a client that asks every node that thinks it leads.
func (w *world) write() {
	if !w.isCalm {
		w.submit(w.now)
	}
	if !w.isOver {
		w.after(w.random.Intn(100*ms), w.write)
	}
}

func (w *world) submit(command int) {
	for _, n := range w.nodes {
		if n.isUp && n.role == "leader" {
			n.write(command)
		}
	}
}

func (w *world) start(id int) {
	if n := w.nodes[id]; !n.isUp && !w.isOver {
		w.started(n)
		n.isUp, n.role, n.commit = true, "follower", n.start
		n.restartTimer()
	}
}

// disturb cuts the network, mends it, and lets nodes crash and start again.
func (w *world) disturb() {
	n := w.nodes[w.random.Intn(len(w.nodes))]
	switch choice := w.random.Intn(8); {
	case w.isOver:
		return
	case w.isCalm:
	case choice < 3:
		w.cut(func(int) bool { return w.random.Intn(2) == 1 })
	case choice == 3:
		w.cut(func(int) bool { return false })
	case n.isUp:
		w.crash(n)
		w.after(20*ms+w.random.Intn(600*ms), func() { w.start(n.id) })
	}
	w.after(w.random.Intn(1000*ms), w.disturb)
}

func (w *world) cut(isCutOff func(id int) bool) {
	for id := range w.side {
		if w.side[id] = 0; isCutOff(id) {
			w.side[id] = 1
		}
	}
	w.regrouped()
}

func (w *world) crash(n *node) {
	if w.variant.isLab() {
		w.stopped(n)
		w.abandon(n)
		n = &node{world: w, id: n.id, term: n.term, votedFor: n.votedFor, start: n.start,
			log: append([]entry{}, n.log...)}
		w.nodes[n.id], w.instances = n, append(w.instances, n)
	}
	n.isUp = false
	n.timer++
	switch w.bug {
	case "forgets-its-vote":
		n.votedFor = -1
	case "forgets-its-term":
		n.term, n.votedFor = 0, -1
	case "forgets-its-log":
		n.log, n.start = []entry{{}}, 0
	}
}

// abandon leaves an instance running for a while, as a lab must: it can't end threads.
func (w *world) abandon(n *node) {
	n.isStopped = true
	w.after(w.random.Intn(1500*ms), func() {
		n.isUp = false
		running := []*node{}
		for _, other := range w.instances {
			if other != n {
				running = append(running, other)
			}
		}
		w.instances = running
	})
}
