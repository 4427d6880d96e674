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

func TestUnwatchedTheDeposingReplyIsHeldForPeersThatWakeLater(t *testing.T) {
	e, reads := New(), 0
	e.running, e.term, e.node.Self.ID = 1, 3, "b"
	e.identity.Store(&identity{})
	inTerm3 := func() Fields {
		reads++
		return Fields{"term": uint64(3)}
	}
	expect(t, e.Request("a", "b", Heartbeat, inTerm3) == nil, true)
	expect(t, e.Request("a", "b", AppendEntries, inTerm3) == nil, true)
	expect(t, reads, 1)
	expect(t, e.shouldFollow(), false)

	e.term = 4
	e.Request("a", "b", Heartbeat, inTerm3).Reply(func() Fields { return Fields{"term": uint64(4)} })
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
