// What a world reports, and in which words.
package main

import (
	"strconv"
	"strings"

	"raftglass"
)

// says is how much a lab's recording says of its tests, and of instances that outlive their crash.
type says int

const (
	onlyMembers says = iota + 1 // nothing
	down                        // such an instance reports its state as "down"
	restarts                    // tests, stops and starts
	instances                   // and which instance wrote each line
)

// By dialect: its words for those of the paper, whose own dialect has no entry.
var dialects = map[string]map[string]string{
	"short": {"RequestVote": "RV", "AppendEntries": "AE", "InstallSnapshot": "IS",
		"RequestVote.Term": "CandidateTerm", "AppendEntries.Term": "LeaderTerm",
		"AppendEntriesReply.Term": "FollowerTerm", "VoteGranted": "Voted", "Success": "Ok",
		"PrevLogIndex": "PreLogIdx", "PrevLogTerm": "PreLogTerm", "Entries": "Logs"},
	"snake": {"RequestVote": "request_vote", "AppendEntries": "append_entry", "Reply": "_res",
		"InstallSnapshot": "install_snapshot", "Term": "term", "VoteGranted": "vote_granted",
		"LastLogIndex": "last_log_index", "LastLogTerm": "last_log_term", "Success": "success",
		"PrevLogIndex": "prev_log_index", "PrevLogTerm": "prev_log_term", "Entries": "entries",
		"LeaderCommit": "leader_commit", "LastIncludedIndex": "last_included_index",
		"LastIncludedTerm": "last_included_term"},
}

func names(ids []int) (all []string) {
	for _, id := range ids {
		all = append(all, raftglass.Name(id))
	}
	return all
}

// tell prints a line of the test, if the recording has such lines.
func (w *world) tell(line func()) {
	if w.variant.says >= restarts && !w.isOver {
		line()
	}
}

func (w *world) begun(test string) {
	ids := []int{}
	for id := range w.nodes {
		ids = append(ids, id)
	}
	if w.variant.says >= restarts {
		w.reporter.Test(test, names(ids)...)
	} else {
		w.reporter.Members(names(ids)...)
	}
}

func (w *world) started(n *node) {
	w.tell(func() {
		if instance := w.reporter.Start(raftglass.Name(n.id)); w.variant.says == instances {
			n.instance = instance
		}
	})
}

func (w *world) stopped(n *node) { w.tell(func() { w.reporter.Stop(raftglass.Name(n.id)) }) }

func (w *world) regrouped() {
	sides, groups := [2][]int{}, [][]string{}
	for id, side := range w.side {
		sides[side] = append(sides[side], id)
	}
	for _, ids := range sides {
		if len(ids) > 0 {
			groups = append(groups, names(ids))
		}
	}
	w.tell(func() { w.reporter.Network(groups...) })
}

func (w *world) reportApplied(n *node, index, command int) {
	if w.variant.says >= restarts {
		w.reporter.Applied(raftglass.Name(n.id), n.instance, index, command)
	}
}

func (w *world) restored(n *node, index int) {
	if w.variant.says >= restarts {
		w.reporter.Restored(raftglass.Name(n.id), n.instance, index)
	}
}

func (w *world) report(n *node) {
	if w.variant.isStateless || (w.variant.isLab() && !n.isUp) {
		return
	}
	role := n.role
	if !n.isUp || (n.isStopped && w.variant.says == down) {
		role = "down"
	}
	state := raftglass.State{Node: raftglass.Name(n.id), Role: role, Term: n.term,
		VotedFor: raftglass.Name(n.votedFor), CommitIndex: n.commit, LastLogIndex: n.last(),
		LastLogTerm: n.at(n.last()).Term, ElectionTimeoutMs: 2 * w.variant.timeout / ms,
		Instance: n.instance}
	if state != n.said && !w.isUnreported() {
		w.reporter.Node(state)
	}
	n.said = state
}

func (w *world) isUnreported() bool { return w.random.Float64() < w.variant.unreported }

func (w *world) sent(n *node, m message, isLost bool) {
	// A tap that knows instances leaves out earlier tests; the reader must leave out the rest.
	if w.isUnreported() || (w.isOver && w.variant.says == instances) {
		return
	}
	kind, fields := m.kind, any(m)
	if w.variant.isLab() {
		kind, fields = w.translate(n, m)
	}
	if isLost && (!w.variant.isLab() || w.variant.says == instances) {
		w.reporter.Lost(raftglass.Name(m.From), raftglass.Name(m.To), kind, fields)
	} else {
		w.reporter.Message(raftglass.Name(m.From), raftglass.Name(m.To), kind, fields)
	}
}

// translate gives a message only the fields of its kind, under the names of the dialect.
func (w *world) translate(n *node, m message) (string, map[string]any) {
	word := func(choices ...string) string {
		for _, choice := range choices {
			if own, isKnown := dialects[w.variant.dialect][choice]; isKnown {
				return own
			}
		}
		return choices[len(choices)-1]
	}
	method := map[string]string{"request-vote": "RequestVote", "append-entries": "AppendEntries",
		"install-snapshot": "InstallSnapshot"}[m.method]
	kind, paper := word(method), map[string]any{"Term": m.Term}
	if w.variant.dialect == "snake" {
		paper["Term"] = strconv.Itoa(m.Term)
	}
	if strings.HasSuffix(m.kind, "-reply") {
		kind, method = kind+word("Reply"), method+"Reply"
	}
	switch method {
	case "RequestVote":
		paper["LastLogIndex"], paper["LastLogTerm"] = m.LastLogIndex, m.LastLogTerm
	case "RequestVoteReply":
		paper["VoteGranted"] = m.Granted
	case "AppendEntries":
		paper["PrevLogIndex"], paper["PrevLogTerm"] = m.PrevLogIndex, m.PrevLogTerm
		paper["Entries"], paper["LeaderCommit"] = m.Entries, m.LeaderCommit
	case "AppendEntriesReply":
		paper["Success"] = m.Success
	case "InstallSnapshot":
		paper["LastIncludedIndex"], paper["LastIncludedTerm"] = m.LastLogIndex, m.LastLogTerm
	}
	fields := map[string]any{}
	for name, value := range paper {
		fields[word(method+"."+name, name)] = value
	}
	if w.variant.says == instances {
		fields["call"], fields["instance"] = m.call, n.instance
	}
	return kind, fields
}
