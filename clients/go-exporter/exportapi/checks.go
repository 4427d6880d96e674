// Tests the steps that a write needs and that heartbeats don't show: a leader must be able to take
// work, and a follower that forwards writes must be able to call its leader.

package exportapi

import (
	"context"
	"time"
)

const (
	checkInterval = 2 * time.Second
	// A check that is still open is not reported before this, since a busy member may be that slow.
	checkPatience = time.Second
)

// writeChecks belongs to the goroutine that polls the state.
type writeChecks struct {
	*Exporter
	loop, link  check
	commitIndex uint64 // at the last poll
}

// addTo starts the checks that are due, and adds to the state for how long they have failed.
func (w *writeChecks) addTo(state *State, now time.Duration) {
	var own, followed reign
	contact, _ := w.leaderContact.Load().(leaderContact)
	if w.hasAudience() {
		if state.Role == Leader && w.node.VerifyLeader != nil {
			own = reign{w.node.Self.ID, state.Facts.Term}
		}
		isHeard := contact.term == state.Facts.Term && now-contact.at < silenceLimit
		if isHeard && state.Role != Leader && w.node.CallLeader != nil {
			followed = contact.reign
		}
	}

	// A commit shows that the loop runs. An open VerifyLeader may still never return: it waits for
	// a majority of as many voters as there were when it began.
	if state.Facts.CommitIndex > w.commitIndex {
		w.loop.pass()
	}
	w.commitIndex = state.Facts.CommitIndex

	state.Facts.StalledMs = reportedMs(w.loop.advance(now, own, w.verifyLeader))
	// Calls to a leader that has died or frozen fail too. It must have been heard since they do.
	if failedFor := w.link.advance(now, followed, w.callLeader); contact.at > now-failedFor {
		state.Facts.LeaderUnreachableMs = reportedMs(failedFor)
	}
}

func reportedMs(failedFor time.Duration) int64 {
	if failedFor < checkPatience {
		return 0
	}
	return failedFor.Milliseconds()
}

func (w *writeChecks) verifyLeader(_ reign, hasPassed chan<- bool) {
	w.spawn(func() {
		w.node.VerifyLeader()
		hasPassed <- true
	})
}

func (w *writeChecks) callLeader(of reign, hasPassed chan<- bool) {
	w.spawn(func() {
		ctx, cancel := context.WithTimeout(w.ctx, checkInterval)
		defer cancel()
		hasPassed <- w.node.CallLeader(ctx, of.leader) == nil
	})
}

// check repeats an attempt, with at most one open at a time. An open one has not passed yet.
type check struct {
	subject    reign
	result     chan bool // of the open attempt; nil if there is none
	dueAt      time.Duration
	advancedAt time.Duration
	isFailing  bool
	since      time.Duration // when the first attempt that has not passed began
}

// pass ends the failures so far, and stops waiting for the open attempt.
func (c *check) pass() { c.result, c.isFailing = nil, false }

// advance returns for how long no attempt has passed. An empty subject pauses the check.
func (c *check) advance(now time.Duration, subject reign, start func(reign, chan<- bool)) time.Duration {
	select {
	case hasPassed := <-c.result:
		c.result, c.isFailing = nil, c.isFailing && !hasPassed
	default:
	}

	// Failures count neither for another leader, nor for a time in which this process was frozen.
	if subject != c.subject || now-c.advancedAt > silenceLimit {
		c.subject, c.isFailing, c.dueAt = subject, false, now
	}
	c.advancedAt = now
	if subject == (reign{}) {
		return 0
	}

	if c.result == nil && now >= c.dueAt {
		c.result, c.dueAt = make(chan bool, 1), now+checkInterval
		start(subject, c.result)
	}
	if c.result != nil && !c.isFailing {
		c.isFailing, c.since = true, now
	}
	if !c.isFailing {
		return 0
	}
	return now - c.since
}
