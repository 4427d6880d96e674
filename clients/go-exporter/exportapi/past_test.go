package exportapi

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
)

func pastOf(t *testing.T, s *stream) (wires []string) {
	var decoded struct{ Past [][2]interface{} }
	expect(t, json.Unmarshal(s.pastMessage(), &decoded), nil)
	for _, frame := range decoded.Past {
		wires = append(wires, frame[1].(string))
	}
	return wires
}

func TestThePastDropsWholeElectionsAndIsNotCrowdedOutByVisits(t *testing.T) {
	s, vote := &newMerger().stream, &message{Details: RequestVote, Source: strings.Repeat("a", 4000)}
	for election := time.Duration(1); election <= 20; election++ {
		for i := 0; i < 7; i++ {
			s.sendEvent(election*time.Minute, vote)
		}
	}
	for visit := time.Duration(1); visit < 100; visit++ {
		s.resume(visit*time.Hour, s.shown, false)
	}
	wires := pastOf(t, s)
	expect(t, len(wires), 8*(1+7)+1)
	expect(t, strings.Contains(wires[0], `"abridged":true`), true)

	for i := 0; i < 100; i++ { // an election without end
		s.sendEvent(100*time.Hour, vote)
	}
	expect(t, len(s.pastMessage()) < maxPastBytes+100, true)
	expect(t, strings.Contains(pastOf(t, s)[0], `"abridged":true`), true)
}

func TestThePastKeepsTheReplyThatDeposedALeader(t *testing.T) {
	s := &stream{}
	expect(t, json.Unmarshal([]byte(`[{"uuid":"a","state":"leader","raft":{"term":3}}]`), &s.shown.nodes), nil)
	for _, term := range []interface{}{uint64(3), uint64(4), 5.0, "6"} {
		s.sendEvent(time.Second, &message{Source: "b", Target: "a", Details: Heartbeat + "-reply", Payload: Fields{"term": term}})
	}
	wires := pastOf(t, s)
	expect(t, len(wires), 3)
	expect(t, strings.Contains(wires[1], `"term":4`), true)
	expect(t, strings.Contains(wires[2], `"term":5`), true)
}

func inTerm(term uint64) func() Fields { return func() Fields { return Fields{"term": term} } }

func deposal(id string, at time.Duration) observation {
	reply := &message{Source: "b", Target: "c", Details: "heartbeat-reply", ID: id, Payload: inTerm(2)()}
	return observation{At: at, Message: reply, Deposes: true}
}

func TestAWatchingPeerGetsOnceTheDeposingReplyThatCameBeforeItReconnected(t *testing.T) {
	m := newMerger()
	reconnect := func(at time.Duration, recent ...observation) []string {
		first := &report{Recent: recent, Observations: []observation{{At: at, State: stateIn(Candidate, 2)}}}
		m.receive("b", peerNews{at: at, report: first, isFirst: true})
		return m.told(at + reorderDelay)
	}
	expect(t, reconnect(200*ms, deposal("1", 150*ms)), []string{"heartbeat-reply", "update b candidate"})
	expect(t, len(reconnect(350*ms, deposal("1", 150*ms))), 0)
	expect(t, reconnect(550*ms, deposal("1", 150*ms), deposal("2", 500*ms)), []string{"heartbeat-reply"})
}

func TestAThawedMemberKeepsItsOwnDeposingReply(t *testing.T) {
	e := New()
	e.node.Self = three[1]
	e.Close() // Its links end at once.
	h := newHub(e)
	h.state = stateIn(Candidate, 2)
	h.cluster.apply(pendingItem{observation: observation{State: h.state}, reporter: "b"})
	h.beginWaking(time.Second)
	h.waking.isAfterFreeze = true
	h.cluster.receive("b", peerNews{at: time.Second, report: &report{Observations: []observation{deposal("1", time.Second)}}})
	leads := &report{Observations: []observation{{At: time.Second, State: stateIn(Leader, 1)}}}
	h.waking.receive(h.cluster, "c", peerNews{at: 3 * time.Second, report: leads, isFirst: true})
	expect(t, h.finishWaking(3*time.Second), true)
	expect(t, strings.Count(string(h.stream.pastMessage()), "heartbeat-reply"), 1)
}

func TestUnwatchedTheDeposingReplyIsHeldForPeersThatWakeLater(t *testing.T) {
	e := New()
	e.running, e.node.Self.ID = 1, "b"
	e.identity.Store(&identity{})
	e.Request("a", "b", Heartbeat, inTerm(3)).Reply(inTerm(3))
	e.Request("a", "b", AppendEntries, inTerm(3)).Reply(inTerm(3))
	expect(t, len(e.own), 0)
	expect(t, e.shouldFollow(), false)

	e.Request("a", "b", Heartbeat, inTerm(3)).Reply(inTerm(4))
	expect(t, len(e.own), 2)
	expect(t, e.shouldFollow(), true)
	h := newHub(e)
	h.reportSelf(e.now() + 6*time.Second)
	expect(t, len(h.firstReport().Recent), 1)
	expect(t, h.firstReport().Recent[0].Message.term(), 4.0)
	h.reportSelf(e.now() + time.Minute)
	expect(t, len(h.firstReport().Recent), 0)
}

func TestUnwatchedOnlyVotesAreRecorded(t *testing.T) {
	e, none := New(), func() Fields { return nil }
	e.running = 1
	expect(t, e.Request("a", "b", Heartbeat, none) == nil, true)
	e.peers.reserve()
	expect(t, e.Request("a", "b", Heartbeat, none) != nil, true)
	expect(t, e.shouldFollow(), false)
	e.peers.release()
	expect(t, e.Request("a", "b", RequestVote, none) != nil, true)
	expect(t, e.shouldFollow(), true)
}
