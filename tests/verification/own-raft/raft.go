// A Raft node as students write it. n.has names the one bug that it may have.
package main

import (
	"strings"

	"raftglass"
)

type entry struct{ Term, Value int }

type message struct {
	From, To, Term            int
	kind                      string
	LastLogIndex, LastLogTerm int     // request-vote, pre-vote
	Granted                   bool    // their replies
	PrevLogIndex, PrevLogTerm int     // append-entries
	Entries                   []entry // append-entries
	LeaderCommit              int     // append-entries
	Success                   bool    // append-entries-reply
	Match                     int     // append-entries-reply: the logs agree up to here
	call                      int     // the same in a request and its reply
	method                    string  // the kind of that request
	caller                    *node   // and the instance that sent it
}

type node struct {
	world                  *world
	id                     int
	isUp                   bool
	role                   string
	term, votedFor, commit int
	log                    []entry // log[0] stands for all entries in the snapshot
	start                  int     // the index of log[0]
	next, match            []int
	votes                  []int // who voted for it; pre-votes while it is a pre-candidate
	timer, rounds          int
	heardAt, applied       int
	handled                message // the last that it received
	said                   raftglass.State
	instance               int
	isStopped              bool // the test has crashed it, but can't end it
}

func (n *node) has(bug string) bool { return n.world.bug == bug }
func (n *node) last() int           { return n.start + len(n.log) - 1 }
func (n *node) at(index int) entry  { return n.log[max(index-n.start, 0)] }
func (n *node) majority() int       { return len(n.world.nodes)/2 + 1 }

func max(a, b int) int {
	if a > b {
		return a
	}
	return b
}

func min(a, b int) int { return -max(-a, -b) }

// restartTimer starts the election timer again, with another random timeout.
func (n *node) restartTimer() {
	n.timer++
	timer, timeout := n.timer, n.world.timeout()
	n.world.after(timeout, func() {
		if n.isUp && n.timer == timer && n.role != "leader" {
			n.stand(n.world.variant.preVote)
		}
	})
}

// stand begins an election, or asks before if it could win one.
func (n *node) stand(isPreVote bool) {
	kind, term := "request-vote", n.term+1
	n.role = "candidate"
	if isPreVote {
		kind, n.role = "pre-vote", "pre-candidate"
	} else {
		n.term = term
		n.votedFor = n.id
	}
	n.votes = []int{n.id}
	n.restartTimer()
	for peer := range n.world.nodes {
		if peer != n.id {
			n.send(message{kind: kind, To: peer, Term: term, LastLogIndex: n.last(),
				LastLogTerm: n.at(n.last()).Term})
		}
	}
}

func (n *node) send(m message) {
	m.From = n.id
	if strings.HasSuffix(m.kind, "-reply") {
		m.call, m.method, m.caller = n.handled.call, n.handled.method, n.handled.caller
	} else {
		n.world.calls++
		m.call, m.method, m.caller = n.world.calls, m.kind, n
	}
	n.world.send(n, m)
}

// follow makes it a follower in that term.
func (n *node) follow(term int) {
	if term > n.term {
		n.term = term
		if !n.has("vote-of-the-last-term-stays") {
			n.votedFor = -1
		}
	}
	if n.role == "leader" {
		n.restartTimer()
	}
	n.role = "follower"
}

func (n *node) receive(m message) {
	isPreVote := m.kind == "pre-vote" || m.kind == "pre-vote-reply"
	n.handled = m
	isIgnored := n.has("refuses-with-its-old-term") && m.kind == "request-vote" && !n.isUpToDate(m)
	if m.Term > n.term && !isPreVote && !isIgnored {
		if !(n.has("leader-ignores-newer-terms") && n.role == "leader") {
			n.follow(m.Term)
		}
	}
	switch m.kind {
	case "request-vote", "pre-vote":
		n.vote(m, isPreVote)
	case "request-vote-reply", "pre-vote-reply":
		n.count(m, isPreVote)
	case "append-entries":
		n.append(m)
	case "install-snapshot":
		n.install(m)
	case "append-entries-reply":
		n.acknowledge(m)
	}
}

func (n *node) vote(m message, isPreVote bool) {
	granted := m.Term >= n.term && n.isUpToDate(m)
	if isPreVote {
		granted = granted && m.Term > n.term && n.world.now-n.heardAt > n.world.variant.timeout
	} else {
		isFree := n.votedFor == -1 || n.votedFor == m.From || n.has("votes-twice")
		granted = granted && isFree
		if granted {
			n.votedFor = m.From
		}
		if granted || n.has("refused-vote-restarts-timer") {
			n.restartTimer()
		}
	}
	term := n.term
	if isPreVote && granted {
		term = m.Term
	}
	n.send(message{kind: m.kind + "-reply", To: m.From, Term: term, Granted: granted})
}

func (n *node) isUpToDate(m message) bool {
	index, term := n.last(), n.at(n.last()).Term
	switch {
	case n.has("votes-without-looking-at-logs"):
		return true
	case n.has("votes-by-length-alone"):
		return m.LastLogIndex >= index
	case n.has("votes-by-term-alone"):
		return m.LastLogTerm >= term
	}
	return m.LastLogTerm > term || (m.LastLogTerm == term && m.LastLogIndex >= index)
}

func (n *node) count(m message, isPreVote bool) {
	wanted, term := "candidate", n.term
	if isPreVote {
		wanted, term = "pre-candidate", n.term+1
	}
	isOld := m.Term != term && !n.has("counts-old-votes")
	if n.role != wanted || !m.Granted || isOld {
		return
	}
	for _, voter := range n.votes {
		if voter == m.From && !n.has("counts-a-vote-twice") {
			return
		}
	}
	n.votes = append(n.votes, m.From)
	enough := n.majority()
	if n.has("wins-without-majority") {
		enough--
	} else if n.has("waits-for-all-votes") {
		enough = len(n.world.nodes)
	}
	if len(n.votes) < enough {
		return
	}
	if isPreVote {
		n.stand(false)
	} else {
		n.lead()
	}
}
