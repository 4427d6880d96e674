package exportapi

import (
	"context"
	"errors"
	"testing"
	"time"
)

// attempts runs a check without goroutines or clocks.
type attempts struct {
	check
	now  time.Duration
	open []chan<- bool
}

func (a *attempts) run(length time.Duration, subject reign) (failedFor time.Duration) {
	for end := a.now + length; a.now < end; {
		a.now += indexInterval
		failedFor = a.advance(a.now, subject, func(_ reign, result chan<- bool) { a.open = append(a.open, result) })
	}
	return failedFor
}

func (a *attempts) answer(hasPassed bool) { a.open[len(a.open)-1] <- hasPassed }

func TestAHangingCheckIsNotRepeatedAndEndsWithItsAnswer(t *testing.T) {
	var a attempts
	expect(t, a.run(time.Minute, reign{"a", 1}), time.Minute-indexInterval)
	expect(t, len(a.open), 1)
	a.answer(true)
	expect(t, a.run(indexInterval, reign{"a", 1}), time.Duration(0))
}

func TestFailuresAddUpUntilTheLeaderChanges(t *testing.T) {
	var a attempts
	for i := 0; i < 3; i++ {
		a.run(checkInterval, reign{"a", 1})
		a.answer(false)
	}
	expect(t, a.run(indexInterval, reign{"a", 1}), 3*checkInterval)
	expect(t, a.run(indexInterval, reign{"b", 2}), time.Duration(0))
}

func TestTheMembersOwnFreezeIsNoFailure(t *testing.T) {
	var a attempts
	a.run(indexInterval, reign{"a", 1})
	a.now += time.Minute
	expect(t, a.run(indexInterval, reign{"a", 1}), time.Duration(0))
}

// factsAfter polls a member whose checks never pass. It hears the leader "c" until heardUntil.
func factsAfter(t *testing.T, role string, isWatched bool, heardUntil, end time.Duration) Facts {
	e := New()
	t.Cleanup(e.Close)
	e.node = Node{
		Self:         three[0],
		VerifyLeader: func() { <-e.ctx.Done() },
		CallLeader:   func(context.Context, string) error { return errors.New("refused") },
	}
	if isWatched {
		e.peers.reserve()
	}
	checks, state := writeChecks{Exporter: e}, stateIn(role, 1)
	for now := time.Duration(0); now <= end; now += indexInterval {
		if now <= heardUntil {
			e.leaderContact.Store(leaderContact{reign{"c", 1}, now})
		}
		state = stateIn(role, 1)
		checks.addTo(state, now)
	}
	return state.Facts
}

func TestOnlyAWatchedMemberIsChecked(t *testing.T) {
	const end = 5 * time.Second
	expect(t, factsAfter(t, Leader, true, end, end), Facts{Term: 1, StalledMs: 5000})
	expect(t, factsAfter(t, Follower, true, end, end), Facts{Term: 1, LeaderUnreachableMs: 5000})
	expect(t, factsAfter(t, Leader, false, end, end), Facts{Term: 1})
	expect(t, factsAfter(t, Follower, false, end, end), Facts{Term: 1})
}

func TestACommitEndsAnOpenCheckAndTheNextOneCountsAnew(t *testing.T) {
	e := New()
	t.Cleanup(e.Close)
	e.node = Node{Self: three[0], VerifyLeader: func() { <-e.ctx.Done() }}
	e.peers.reserve()

	checks, now := writeChecks{Exporter: e}, time.Duration(0)
	stalledMsAt := func(end time.Duration, commitIndex uint64) (stalledMs int64) {
		for ; now <= end; now += indexInterval {
			state := stateIn(Leader, 1)
			state.Facts.CommitIndex = commitIndex
			checks.addTo(state, now)
			stalledMs = state.Facts.StalledMs
		}
		return stalledMs
	}

	expect(t, stalledMsAt(1500*ms, 7), int64(1500))
	expect(t, stalledMsAt(1750*ms, 8), int64(0))
	expect(t, stalledMsAt(checkInterval+5*time.Second, 8), int64(5000))
}

func TestALeaderThatIsNoLongerHeardIsNotReportedAsOutOfReach(t *testing.T) {
	expect(t, factsAfter(t, Follower, true, 0, 1500*ms), Facts{Term: 1})
	expect(t, factsAfter(t, Follower, true, 3*time.Second, 6*time.Second), Facts{Term: 1})
}
