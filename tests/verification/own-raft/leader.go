// What a leader does, and what followers do with its entries.
package main

import "sort"

func (n *node) lead() {
	n.role = "leader"
	n.rounds = 0
	if n.has("leader-drops-its-uncommitted-entries") && n.commit > n.start {
		n.log = n.log[:n.commit-n.start+1]
	}
	n.next, n.match = nil, nil
	for range n.world.nodes {
		n.next, n.match = append(n.next, n.last()+1), append(n.match, 0)
	}
	if n.world.variant.noOp {
		n.log = append(n.log, entry{n.term, 0})
	}
	n.heartbeat(n.term)
}

func (n *node) heartbeat(term int) {
	if !n.isUp || n.role != "leader" || n.term != term {
		if n.isUp && n.has("sends-its-old-term-with-its-new-log") {
			last := n.last()
			n.send(message{kind: "append-entries", To: (n.id + 1) % len(n.world.nodes), Term: term,
				PrevLogIndex: last, PrevLogTerm: n.at(last).Term, LeaderCommit: n.commit})
		}
		return
	}
	n.rounds++
	n.replicate()
	n.world.after(n.world.variant.heartbeat, func() { n.heartbeat(term) })
}

func (n *node) replicate() {
	if n.has("heartbeats-stop") && n.rounds > 20 {
		return
	}
	for peer := range n.world.nodes {
		if peer != n.id {
			n.sendEntries(peer)
		}
	}
}

func (n *node) sendEntries(peer int) {
	prev := n.next[peer] - 1
	if prev < n.start {
		n.send(message{kind: "install-snapshot", To: peer, Term: n.term, LastLogIndex: n.start,
			LastLogTerm: n.log[0].Term})
		return
	}
	entries := append([]entry{}, n.log[prev+1-n.start:]...)
	if most := n.world.variant.batch; len(entries) > most {
		entries = entries[:most]
	}
	n.send(message{kind: "append-entries", To: peer, Term: n.term, PrevLogIndex: prev,
		PrevLogTerm: n.at(prev).Term, Entries: entries, LeaderCommit: n.commit})
	if n.has("counts-entries-that-it-only-sent") {
		n.match[peer] = max(n.match[peer], prev+len(entries))
	}
}

// write is a client's request.
func (n *node) write(value int) {
	n.log = append(n.log, entry{n.term, value})
	if !n.world.variant.isLazy {
		n.replicate()
	}
}

func (n *node) append(m message) {
	if m.Term < n.term && !n.has("follows-old-leaders") {
		n.send(message{kind: "append-entries-reply", To: m.From, Term: n.term})
		return
	}
	n.follow(n.term)
	n.heardAt = n.world.now
	n.restartTimer()
	if n.has("commits-before-it-compares") {
		n.commit = max(n.commit, min(m.LeaderCommit, n.last()))
	}
	reply := message{kind: "append-entries-reply", To: m.From, Term: n.term}
	isLonger := m.PrevLogIndex > n.last()
	isOther := !isLonger && m.PrevLogIndex >= n.start && n.at(m.PrevLogIndex).Term != m.PrevLogTerm
	if (isLonger && !n.has("appends-at-the-end")) ||
		(isOther && !n.has("appends-at-the-end") && !n.has("ignores-the-term-before")) {
		reply.Match = min(n.last(), m.PrevLogIndex-1)
		n.send(reply)
		return
	}
	index := min(m.PrevLogIndex, n.last())
	if n.has("always-cuts-its-log") && index >= n.start {
		n.log = n.log[:index-n.start+1]
	}
	for _, each := range m.Entries {
		index++
		if index <= n.start {
			continue
		}
		if index <= n.last() && n.at(index).Term != each.Term && !n.has("keeps-other-entries") {
			n.log = n.log[:index-n.start]
		}
		if index > n.last() || n.has("appends-repeated-entries") {
			n.log = append(n.log, each)
		}
	}
	n.commit = max(n.commit, min(m.LeaderCommit, m.PrevLogIndex+len(m.Entries)))
	reply.Success, reply.Match = true, m.PrevLogIndex+len(m.Entries)
	n.send(reply)
	n.compact()
}

func (n *node) install(m message) {
	reply := message{kind: "append-entries-reply", To: m.From, Term: n.term}
	if m.Term == n.term {
		n.follow(n.term)
		n.heardAt = n.world.now
		n.restartTimer()
		if m.LastLogIndex > n.commit {
			log := []entry{{Term: m.LastLogTerm}}
			if m.LastLogIndex <= n.last() && n.at(m.LastLogIndex).Term == m.LastLogTerm {
				log = append(log, n.log[m.LastLogIndex-n.start+1:]...) // It has acknowledged these.
			}
			n.log, n.start = log, m.LastLogIndex
			n.commit = n.start
		}
		reply.Success, reply.Match = true, m.LastLogIndex
	}
	n.send(reply)
}

func (n *node) acknowledge(m message) {
	if n.role != "leader" || m.Term != n.term {
		return
	}
	if !m.Success {
		next := min(m.Match, n.next[m.From]-2) + 1
		if !n.has("counts-entries-that-it-only-sent") {
			next = max(n.match[m.From]+1, next)
		}
		if next < n.next[m.From] { // Otherwise the next heartbeat tries again.
			n.next[m.From] = next
			n.sendEntries(m.From)
		}
		return
	}
	n.match[m.From] = max(n.match[m.From], m.Match)
	n.next[m.From] = max(n.next[m.From], m.Match+1)
	if !n.has("does-not-count-itself") {
		n.match[n.id] = n.last()
	}
	matches := append([]int{}, n.match...)
	sort.Sort(sort.Reverse(sort.IntSlice(matches)))
	enough := n.majority()
	if n.has("commits-without-majority") {
		enough--
	}
	index := matches[enough-1]
	if index > n.commit && (n.at(index).Term == n.term || n.has("commits-old-terms")) {
		n.commit = index
	}
	n.compact()
}

// apply hands the committed entries to the service.
func (n *node) apply() {
	if !n.world.variant.isLab() {
		return
	}
	if n.applied < n.start {
		n.applied = n.start
		n.world.restored(n, n.start)
	}
	end := min(n.commit, n.last())
	if n.has("leader-applies-before-it-commits") && n.role == "leader" {
		end = n.last()
	}
	for ; n.applied < end; n.applied++ {
		index, command := n.applied+1, n.at(n.applied+1).Value
		if n.has("applies-each-entry-in-a-thread") {
			n.world.after(n.world.random.Intn(ms), func() { n.world.applied(n, index, command) })
		} else {
			n.world.applied(n, index, command)
		}
	}
}

// compact puts committed entries into a snapshot.
func (n *node) compact() {
	n.apply()
	if most := n.world.variant.snapshots; most > 0 && n.commit-n.start > most {
		n.log = append([]entry{}, n.log[n.commit-n.start:]...)
		n.start = n.commit
	}
}
