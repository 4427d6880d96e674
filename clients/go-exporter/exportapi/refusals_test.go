package exportapi

import (
	"testing"
	"time"
)

// withNewPortOfB is the state of a member that has learnt b's new port.
func withNewPortOfB(role string) *State {
	state := stateIn(role, 1)
	state.Members = []Member{three[0], {ID: "b", Address: "10.0.0.2:2"}, three[2]}
	return state
}

func TestARefusalProvesNothingIfTheLeaderUsesAnotherPort(t *testing.T) {
	for _, each := range []struct{ b, c, want string }{
		{"10.0.0.2:1", "10.0.0.3:1", Inactive},
		{"10.0.0.2:2", "10.0.0.3:1", unreachable},
		{"proxy:2", "proxy:3", Inactive},
	} {
		m := newMerger()
		leads := stateIn(Leader, 1)
		leads.Members = []Member{three[0], {ID: "b", Address: each.b}, {ID: "c", Address: each.c}}
		m.state("c", 150*ms, leads)
		m.receive("b", peerNews{at: 200 * ms, absence: Inactive})
		expect(t, m.told(400*ms), []string{"update b " + each.want})
	}
}

func TestARestartedMemberIsInactiveUntilItReports(t *testing.T) {
	roles := map[string]string{"a": Follower, "c": Leader}
	for _, learners := range [][]string{{"a", "c"}, {"c", "a"}} {
		m := newMerger()
		m.receive("b", peerNews{at: 200 * ms, absence: Inactive})
		m.state(learners[0], 300*ms, withNewPortOfB(roles[learners[0]]))
		m.receive("b", peerNews{at: 310 * ms, absence: Inactive})
		m.state(learners[1], 320*ms, withNewPortOfB(roles[learners[1]]))
		m.state("b", 400*ms, withNewPortOfB(Follower))

		// The second line brings the new address.
		expect(t, m.told(500*ms), []string{"update b inactive", "update b inactive", "update b follower"})
	}
}

func TestAMovedMemberIsUnreachableUntilItReports(t *testing.T) {
	m := newMerger()
	m.state("c", 150*ms, withNewPortOfB(Leader))
	m.receive("b", peerNews{at: 200 * ms, absence: Inactive})
	m.state("a", 300*ms, withNewPortOfB(Follower))
	m.state("b", 400*ms, withNewPortOfB(Follower))

	expect(t, m.told(500*ms), []string{"update b unreachable", "update b unreachable", "update b follower"})
}

func TestARefusalWithoutALeaderIsJudgedByTheNextOne(t *testing.T) {
	m := newMerger()
	m.receive("c", peerNews{at: 150 * ms, absence: unreachable})
	m.receive("b", peerNews{at: 200 * ms, absence: Inactive})
	m.state("c", 300*ms, withNewPortOfB(Leader))

	expect(t, m.told(400*ms), []string{"update c unreachable", "update b inactive", "update b unreachable", "update c leader"})
}

func TestAMoveDuringASleepIsJudgedByTheLeadersNewReport(t *testing.T) {
	for _, wasDown := range []bool{false, true} {
		m := newMerger()
		if wasDown {
			m.receive("b", peerNews{at: 200 * ms, absence: Inactive})
			m.told(300 * ms)
		}

		w := &waking{answeredAt: map[string]time.Duration{}}
		w.receive(m.cluster, "b", peerNews{at: time.Second, absence: Inactive})
		w.receive(m.cluster, "c", peerNews{at: time.Second, report: &report{Before: withNewPortOfB(Leader)}, isFirst: true})
		m.skipTo(whileAsleep)

		expect(t, m.stateOf(m.views["b"], time.Second), unreachable)
	}
}
