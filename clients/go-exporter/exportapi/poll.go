// Polls this member's state, since Raft implementations don't announce every change.

package exportapi

import (
	"reflect"
	"time"
)

const (
	pollInterval = 25 * time.Millisecond
	// Indexes change with every write, so they are reported less often than roles.
	indexInterval = 250 * time.Millisecond
	// A state that can't be read for this long is reported as unknown.
	stuckAfter = 3 * time.Second
)

func (e *Exporter) pollState() {
	var filter stateFilter
	var terms logTerms
	checks := writeChecks{Exporter: e}
	hadAudience := false
	for {
		state := e.node.State()
		if len(state.Members) > maxMembers {
			e.options.Logf("The exporter stopped: it supports at most %d members.", maxMembers)
			e.Close()
			return
		}
		if !haveSameStanding(state, filter.previous) {
			e.wake()
		}
		now, hasAudience := e.now(), e.hasAudience()
		if hasAudience && !hadAudience {
			filter.reportedAt = now - indexInterval // A newcomer needs fresh indexes.
		}
		hadAudience = hasAudience
		checks.addTo(&state, now)
		if filter.accepts(state, now) {
			if hasAudience && e.node.TermAt != nil && state.Role != Inactive {
				state.Facts.LogTerms = terms.read(state.Facts, e.node.TermAt)
			}
			if hasAudience && e.node.EntryAt != nil && state.Role == Leader {
				state.Facts.LastEntries = uncommittedEntries(state.Facts, e.node.EntryAt)
			}
			select {
			case e.own <- observation{At: now, State: &state, contactAt: state.LastContact.Sub(e.began)}:
				e.tickNow.send()
			case <-e.ctx.Done():
			}
		}
		interval := indexInterval
		if !e.isCalm() || hasAudience && !e.node.announcesChanges {
			interval = pollInterval
		}
		if !e.rest(interval, e.pollNow) {
			return
		}
	}
}

// stateFilter chooses the states to report.
type stateFilter struct {
	reported, previous State
	reportedAt         time.Duration
	changedAt          time.Duration // when a poll first showed the present role and term
}

func (f *stateFilter) accepts(state State, now time.Duration) bool {
	if !haveSameRoleAndTerm(state, f.previous) {
		f.changedAt = now
	}
	f.previous = state
	if now-f.changedAt < confirmationTime(f.reported, state) {
		return false
	}
	isSame := haveSameStanding(state, f.reported) && state.Facts.VotedFor == f.reported.Facts.VotedFor
	if isSame && now-f.reportedAt < indexInterval {
		return false
	}
	f.reported, f.reportedAt = state, now
	return true
}

func haveSameRoleAndTerm(a, b State) bool { return a.Role == b.Role && a.Facts.Term == b.Facts.Term }

func haveSameStanding(a, b State) bool {
	return haveSameRoleAndTerm(a, b) && reflect.DeepEqual(a.Members, b.Members)
}

func (s *State) withRole(role string) *State {
	return &State{Role: role, Facts: s.Facts, Members: s.Members}
}

// A member changes term and role in two steps, often with a disk write between them. A poll in
// between shows a state that it never acted in; at worst, a leader of a term that it did not win.
func confirmationTime(before, after State) time.Duration {
	hasNewTerm, hasNewRole := after.Facts.Term != before.Facts.Term, after.Role != before.Role
	switch {
	case hasNewTerm && !hasNewRole && after.Role == Leader:
		return 20 * pollInterval
	case hasNewTerm != hasNewRole && after.Role != Leader:
		return pollInterval
	}
	return 0
}
