// Keeps the last elections, as votes and changes of role, for viewers that ask for ?past.

package exportapi

import (
	"bytes"
	"fmt"
	"strings"
	"time"
)

const (
	maxPastBytes = 256000
	// An election that never ends is split, so that its beginning can be dropped.
	maxChapterBytes = maxPastBytes / 4
)

// past is a list of chapters, which are dropped whole. Each begins with a state and usually holds
// one election, as the text `[at,wire],[at,wire],`.
type past struct {
	chapters [][]byte
	keptAt   time.Duration
	// The length of the last frame, if that is a waking which found nothing new.
	uneventfulBytes int
}

func (p *past) add(frame []byte, beginsChapter bool) {
	if beginsChapter {
		p.chapters = append(p.chapters, nil)
	} else if len(p.chapters) == 0 {
		return
	}
	last := len(p.chapters) - 1
	p.chapters[last], p.uneventfulBytes = append(p.chapters[last], frame...), 0
	for size, i := 0, last; i >= 0; i-- {
		if size += len(p.chapters[i]); size > maxPastBytes {
			p.chapters = append([][]byte{}, p.chapters[i+1:]...)
			return
		}
	}
}

func (p *past) needsChapter() bool {
	return len(p.chapters) == 0 || len(p.chapters[len(p.chapters)-1]) > maxChapterBytes
}

// resume takes the picture that a waking found.
func (s *stream) resume(at time.Duration, next picture, isAfterGap bool) {
	p, before := &s.past, s.shown
	isUneventful := haveSameRoles(before, next) && !isAfterGap
	if last := len(p.chapters) - 1; isUneventful && last >= 0 && p.uneventfulBytes > 0 {
		// A monitor that looks every minute must not crowd the elections out.
		if p.chapters[last] = p.chapters[last][:len(p.chapters[last])-p.uneventfulBytes]; len(p.chapters[last]) == 0 {
			p.chapters = p.chapters[:last]
		}
	}
	s.shown = next
	if size := s.keep(at, s.pastState(isAfterGap), before.isSettled() || p.needsChapter()); isUneventful {
		p.uneventfulBytes = size
	}
}

// prepareToKeep begins a new chapter if the last election is over.
func (s *stream) prepareToKeep(at time.Duration) {
	if s.past.needsChapter() || at-s.past.keptAt > awakeFor && s.shown.isSettled() {
		s.keep(at, s.pastState(false), true)
	}
}

// keep returns the size of the frame. It has no seq, whose gaps would mean lost messages.
func (s *stream) keep(at time.Duration, e envelope, beginsChapter bool) int {
	if s.shown.isPartial {
		return 0
	}
	wire := string(s.stamp(at, e, nil))
	frame := append(encode([]interface{}{milliseconds(s.latest), wire}), ',')
	s.past.add(frame, beginsChapter)
	s.past.keptAt = s.latest
	return len(frame)
}

func (s *stream) pastState(isAfterGap bool) envelope {
	origin := s.origin()
	if origin["abridged"] = true; isAfterGap {
		origin["afterGap"] = true
	}
	return envelope{Type: "state", Data: object{"nodes": s.shown.nodes, "origin": origin}}
}

func (s *stream) pastMessage() []byte {
	frames := bytes.TrimSuffix(bytes.Join(s.past.chapters, nil), []byte(","))
	return []byte(fmt.Sprintf(`{"past":[%s],"start":%.3f,"now":%.3f}`,
		frames, milliseconds(time.Duration(s.epoch)), milliseconds(s.latest)))
}

func (p picture) isSettled() (hasLeader bool) {
	for _, node := range p.nodes {
		if strings.Contains(node.State, Candidate) {
			return false
		}
		hasLeader = hasLeader || node.leads()
	}
	return hasLeader
}

// isDeposedBy says whether the message is a reply that tells a leader of a higher term. In pfsd,
// whose deposed leaders keep their role, nothing else shows why the reign ended.
func (p picture) isDeposedBy(m *message) bool {
	if !strings.HasSuffix(m.Details, "-reply") {
		return false
	}
	for _, node := range p.nodes {
		if node.UUID == m.Target {
			// The reply may come before the report that a candidate has won.
			mayLead := node.leads() || strings.Contains(node.State, Candidate)
			return mayLead && node.Raft != nil && m.term() > float64(node.Raft.Term)
		}
	}
	return false
}

// term is 0 if the message names none.
func (m *message) term() float64 {
	switch term := m.Payload["term"].(type) {
	case int:
		return float64(term)
	case int64:
		return float64(term)
	case uint64:
		return float64(term)
	case float64:
		return term
	}
	return 0
}

func haveSameRoles(a, b picture) bool {
	isSame := len(a.nodes) == len(b.nodes)
	for i := 0; isSame && i < len(a.nodes); i++ {
		isSame = haveSameRole(a.nodes[i], b.nodes[i])
	}
	return isSame
}

func haveSameRole(a, b exportedNode) bool {
	return a.UUID == b.UUID && a.State == b.State && (a.Raft == nil || b.Raft == nil || a.Raft.Term == b.Raft.Term)
}
