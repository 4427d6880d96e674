// What exporters tell each other, as JSON. Members are upgraded one by one, so only add fields.

package exportapi

import (
	"encoding/json"
	"errors"
	"time"
)

const maxReportBytes = 4 << 20

// report is sent whenever something happened, and at least once in keepAliveInterval.
type report struct {
	From         string        `json:"from"`
	SentAt       time.Duration `json:"sentAt"` // by the sender's clock, like all times in it
	Identity     *identity     `json:"identity,omitempty"`
	Observations []observation `json:"observations,omitempty"`
	HasSkipped   bool          `json:"hasSkipped,omitempty"`
	// Names of the members by id, for an exporter that starts while some of them are down.
	Names map[string]string `json:"names,omitempty"`
	// A connection's first report has the last votes and roles, and the state before them. Older
	// members would take them for news if they were among the Observations.
	Recent []observation `json:"recent,omitempty"`
	Before *State        `json:"before,omitempty"`
}

func (r *report) hasVotes() bool {
	for i := 0; r != nil && i < len(r.Observations); i++ {
		if r.Observations[i].isVote() {
			return true
		}
	}
	return false
}

// observation holds either a state or a message.
type observation struct {
	At      time.Duration `json:"at"`
	State   *State        `json:"state,omitempty"`
	Message *message      `json:"message,omitempty"`
	Deposes bool          `json:"deposes,omitempty"` // Message answers a leader of an older term.

	contactAt time.Duration // State.LastContact by our clock
}

// isVote includes the reply that deposes a leader, with which an election begins.
func (o observation) isVote() bool {
	return o.Message != nil && (o.Deposes || isOfElection(o.Message.Details))
}

// message is also the `data` of the Export API's `event`.
type message struct {
	Source  string `json:"source"`
	Target  string `json:"target"`
	Details string `json:"details"`
	ID      string `json:"id"`
	Payload Fields `json:"payload,omitempty"`
}

// sanitize replaces the payload by a copy of what Fields allows. It returns false if the
// message is too large to be one of Raft's.
func (m *message) sanitize() bool {
	kept := make(Fields, len(m.Payload))
	for name, value := range m.Payload {
		switch typed := value.(type) {
		case bool, int, int64, uint64, float64:
			if !areShort(name) {
				return false
			}
			kept[name] = value
		case string:
			if name == "entryId" && isEntryID(typed) {
				kept[name] = value
			}
		case []Entry, []interface{}:
			if entries := sanitizeEntries(value); name == "lastEntries" && len(entries) > 0 {
				kept[name] = entries
			}
		}
	}
	m.Payload = kept
	return len(m.Payload) <= 16 && areShort(m.Source, m.Target, m.Details, m.ID)
}

func (m *message) number(field string) uint64 { return numberOf(m.Payload[field]) }

func numberOf(value interface{}) uint64 {
	if decoded, ok := value.(float64); ok {
		return uint64(decoded)
	}
	own, _ := value.(uint64)
	return own
}

func (s *State) isValid() bool {
	for _, member := range s.Members {
		if member.ID == "" || !areShort(member.ID, member.Address) {
			return false
		}
	}
	isLogValid := isLogTerms(s.Facts.LogTerms) && areSanitized(s.Facts.LastEntries)
	return len(s.Members) <= maxMembers && s.Role != "" && areShort(s.Role, s.Facts.VotedFor) && isLogValid
}

func areShort(texts ...string) bool {
	for _, text := range texts {
		if len(text) > maxText {
			return false
		}
	}
	return true
}

var errBadReport = errors.New("not a report of this member")

func decodeReport(data []byte, from string) (*report, error) {
	var r report
	if len(data) > maxReportBytes || json.Unmarshal(data, &r) != nil || r.From != from {
		return nil, errBadReport
	}
	isValid := len(r.Observations) <= 2*queueSize && len(r.Recent) <= maxRecent && (r.Before == nil || r.Before.isValid())
	if id := r.Identity; id != nil {
		isValid = isValid && len(id.Hosts) <= maxHosts && areShort(id.Hosts...) && areShort(id.Name, id.Listen)
		isValid = isValid && len(id.Aliases) <= maxAliases && areShort(id.Aliases...)
	}
	for _, name := range r.Names {
		isValid = isValid && areShort(name)
	}
	for _, o := range append(r.Recent, r.Observations...) {
		isValid = isValid && (o.State == nil || o.State.isValid()) && (o.Message == nil || o.Message.sanitize())
	}
	if !isValid {
		return nil, errBadReport
	}
	return &r, nil
}

func encode(value interface{}) []byte {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return data
}
