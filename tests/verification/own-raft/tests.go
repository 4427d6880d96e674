// A test as labs have them: faults and writes at random, and then a command that must get through.
package main

import "fmt"

// A test gives up on a command after so long.
const patience = 10 * second

func (w *world) test(name string) {
	w.begin(name)
	for round := 1; round <= 2 && !w.isOver; round++ {
		w.isCalm = false
		w.wait(4*second, func() bool { return false })
		w.isCalm = true
		for id := range w.nodes {
			w.start(id)
		}
		w.cut(func(int) bool { return false })
		w.agree(100*round + 1)
		leader, count := w.leader(), len(w.nodes)
		w.cut(func(id int) bool { return (id-leader+count)%count < count/2 })
		w.agree(100*round + 2)
		w.cut(func(int) bool { return false })
		w.agree(100*round + 3)
	}
	w.end(func() { w.reporter.Passed(name) })
}

func (w *world) wait(length int, isDone func() bool) {
	end := w.now + length
	w.after(length, func() {})
	w.runUntil(func() bool { return w.isOver || w.now >= end || isDone() })
}

func (w *world) leader() (id int) {
	term := 0
	for _, n := range w.nodes {
		if n.role == "leader" && n.term > term {
			id, term = n.id, n.term
		}
	}
	return id
}

// agree submits a command again and again, until all connected nodes have applied it.
func (w *world) agree(command int) {
	text, first := fmt.Sprint("agree on ", command), len(w.commands)
	isApplied := func() bool {
		least := len(w.commands)
		for _, n := range w.nodes {
			if w.side[n.id] == 0 {
				least = min(least, n.applied)
			}
		}
		for index := first; index <= least; index++ {
			if w.commands[index] == command {
				return true
			}
		}
		return false
	}
	w.tell(func() { w.reporter.Step(text) })
	for waited := 0; waited < patience && !isApplied(); waited += 250 * ms {
		if !w.isOver {
			w.submit(command)
		}
		w.wait(250*ms, isApplied)
	}
	if isApplied() {
		w.tell(func() { w.reporter.Checked(text, true) })
	} else {
		w.end(func() { w.reporter.Failed(fmt.Sprint("no agreement on ", command)) })
	}
}

// applied is the service: it compares what the nodes apply.
func (w *world) applied(n *node, index, command int) {
	w.reportApplied(n, index, command)
	if n.isStopped {
		return
	}
	if other, isKnown := w.commands[index]; isKnown && other != command {
		w.end(func() { w.reporter.Failed(fmt.Sprint("two commands at index ", index)) })
	}
	w.commands[index] = command
}

func (w *world) end(verdict func()) {
	if !w.isOver {
		w.tell(verdict)
		w.isOver, w.isCalm = true, true
		for _, n := range w.nodes {
			w.abandon(n)
		}
	}
}
