// Writes the Export API's messages: the events, and the differences between two pictures.

package exportapi

import (
	"fmt"
	"math"
	"reflect"
	"time"
)

// While nothing happens a node is repeated, so that viewers can tell a calm from a frozen exporter.
const idleInterval = 500 * time.Millisecond

// A cluster under load needs its processors, so viewers get fewer and larger batches.
const busyInterval = 100 * time.Millisecond

type object = map[string]interface{}

type envelope struct {
	Type string      `json:"type"`
	Data interface{} `json:"data"`
	TS   float64     `json:"ts"`
	Seq  *uint64     `json:"seq,omitempty"`
}

type stream struct {
	system     string
	self       string
	began      time.Time
	epoch      int64 // began, in Unix nanoseconds
	hasViewers bool
	shown      picture
	seq        uint64
	takenAt    time.Duration
	sentAt     time.Duration
	latest     time.Duration // no message is dated before this
	batch      [][]byte
	past       past
}

func (s *stream) sendEvent(at time.Duration, m *message) {
	event := envelope{Type: "event", Data: m}
	if isOfElection(m.Details) || s.shown.isDeposedBy(m) {
		s.prepareToKeep(at)
		s.keep(at, event, false)
	}
	s.send(at, event)
}

func (s *stream) sendChanges(at time.Duration, next picture) {
	before := s.shown
	if !haveSameRoles(before, next) {
		s.prepareToKeep(at)
	}
	s.shown = next
	if before.isPartial && !next.isPartial {
		// The others were members all along, and must not seem to be added.
		s.keep(at, s.pastState(false), true)
		s.send(at, s.state())
		return
	}
	remaining := map[string]exportedNode{}
	for _, node := range before.nodes {
		remaining[node.UUID] = node
	}
	// A leader comes last, so that its predecessor's change is never sent after it.
	for _, leads := range []bool{false, true} {
		for _, node := range next.nodes {
			if leads != node.leads() {
				continue
			}
			if old, ok := remaining[node.UUID]; !ok {
				s.sendNode(at, "add", node, true)
			} else if !reflect.DeepEqual(old, node) {
				s.sendNode(at, "update", node, !haveSameRole(old, node))
			}
			delete(remaining, node.UUID)
		}
	}
	for _, node := range remaining {
		s.sendNode(at, "delete", node, true)
	}
	if before.isSkipping != next.isSkipping || !reflect.DeepEqual(before.exporters, next.exporters) {
		s.send(at, s.state())
	}
}

func (s *stream) sendNode(at time.Duration, action string, node exportedNode, isKept bool) {
	change := envelope{Type: "nodechange", Data: object{"action": action, "node": node}}
	if isKept {
		s.keep(at, change, false)
	}
	s.send(at, change)
}

func (s *stream) origin() object {
	return object{"kind": s.system, "exporters": append([]string{}, s.shown.exporters...)}
}

func (s *stream) state() envelope {
	origin := s.origin()
	if s.shown.isSkipping {
		origin["warning"] = fmt.Sprintf(
			"Not all messages are shown: at most %d a second of each kind to each member.", callsPerSecond)
	}
	data := object{"nodes": s.shown.nodes, "origin": origin}
	if s.shown.isPartial {
		data["partial"] = true
	}
	return envelope{Type: "state", Data: data}
}

// greeting is what a new viewer gets first. Its state takes the place of the last message sent.
func (s *stream) greeting(at time.Duration, wantsPast bool) [][]byte {
	state := s.stamp(at, s.state(), &s.seq)
	if wantsPast {
		return [][]byte{s.pastMessage(), state}
	}
	return [][]byte{state}
}

func (s *stream) takeBatch(at time.Duration) [][]byte {
	if at-s.sentAt >= idleInterval {
		node := s.shown.nodes[0]
		for _, other := range s.shown.nodes {
			if other.UUID == s.self {
				node = other
			}
		}
		s.sendNode(at, "update", node, false)
	}
	if s.shown.isSkipping && at-s.takenAt < busyInterval {
		return nil
	}
	batch := s.batch
	s.batch, s.takenAt = nil, at
	return batch
}

func (s *stream) send(at time.Duration, e envelope) {
	if s.hasViewers {
		s.seq++
		s.batch = append(s.batch, s.stamp(at, e, &s.seq))
		s.sentAt = s.latest
	}
}

func (s *stream) stamp(at time.Duration, e envelope, seq *uint64) []byte {
	if at > s.latest {
		s.latest = at
	}
	// Follow the system's clock when it was set, or the machine slept.
	now := time.Now()
	if epoch := now.Add(-now.Sub(s.began)).UnixNano(); math.Abs(float64(epoch-s.epoch)) > float64(time.Second) {
		s.epoch = epoch
	}
	e.TS, e.Seq = milliseconds(time.Duration(s.epoch)+s.latest), seq
	return encode(e)
}

func milliseconds(d time.Duration) float64 { return float64(d/time.Microsecond) / 1e3 }
