// Describes log entries by index, term, kind and id, and lets nothing else of them through.

package exportapi

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"reflect"
	"strings"
)

const (
	maxEntries   = 16
	entryIDBytes = 4
)

// The kinds of entry. Any other is sent as "other".
const (
	WriteEntry   = "write"
	NoOpEntry    = "no-op"
	MembersEntry = "members"
	BarrierEntry = "barrier"
	KeyEntry     = "key"
)

// Entry is an item of the field "lastEntries".
type Entry struct {
	Index uint64 `json:"index"`
	Term  uint64 `json:"term,omitempty"`
	Kind  string `json:"kind"`
	ID    string `json:"id,omitempty"` // from EntryID
}

// LastEntries describes the last 16 of a call's entries.
func LastEntries(count int, describe func(position int) Entry) []Entry {
	first := 0
	if count > maxEntries {
		first = count - maxEntries
	}
	entries := make([]Entry, count-first)
	for i := range entries {
		entries[i] = describe(first + i)
	}
	return entries
}

// EntryID makes a short opaque token of an entry's own id, for Entry.ID and the field "entryId".
func EntryID(id string) string {
	if id == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(id))
	return hex.EncodeToString(sum[:entryIDBytes])
}

func isEntryID(text string) bool {
	return len(text) == 2*entryIDBytes && strings.Trim(text, "0123456789abcdef") == ""
}

// sanitizeEntries copies this member's entries, or those decoded from a peer's report.
func sanitizeEntries(value interface{}) []Entry {
	entries, _ := value.([]Entry)
	if decoded, ok := value.([]interface{}); ok {
		entries = LastEntries(len(decoded), func(i int) Entry {
			fields, _ := decoded[i].(object)
			kind, _ := fields["kind"].(string)
			id, _ := fields["id"].(string)
			return Entry{numberOf(fields["index"]), numberOf(fields["term"]), kind, id}
		})
	}
	return LastEntries(len(entries), func(i int) Entry {
		entry := entries[i]
		switch entry.Kind {
		case WriteEntry, NoOpEntry, MembersEntry, BarrierEntry, KeyEntry:
		default:
			entry.Kind = "other"
		}
		if !isEntryID(entry.ID) {
			entry.ID = ""
		}
		return entry
	})
}

// areSanitized tells whether the entries of a peer's state may be passed on as they are.
func areSanitized(entries []Entry) bool {
	return len(entries) == 0 || reflect.DeepEqual(entries, sanitizeEntries(entries))
}

// uncommittedEntries reads Facts.LastEntries. What a member has applied is committed, even if it
// has restarted since.
func uncommittedEntries(facts Facts, entryAt func(uint64) (Entry, bool)) []Entry {
	var entries []Entry
	for index := facts.LastLogIndex; index > facts.CommitIndex && index > facts.LastApplied; index-- {
		entry, ok := entryAt(index)
		if !ok || len(entries) == maxEntries {
			break
		}
		entries = append([]Entry{entry}, entries...)
	}
	return sanitizeEntries(entries)
}

// logTerms reads Facts.LogTerms, and remembers it while the log's end stays the same.
type logTerms struct {
	lastIndex, lastTerm uint64
	text                string
}

func (l *logTerms) read(facts Facts, termAt func(uint64) (uint64, bool)) string {
	if facts.LastLogIndex == l.lastIndex && facts.LastLogTerm == l.lastTerm {
		return l.text
	}
	*l = logTerms{lastIndex: facts.LastLogIndex, lastTerm: facts.LastLogTerm}
	index, previous := uint64(1), uint64(0)
	if l.lastIndex > maxEntries {
		index = l.lastIndex - maxEntries + 1
	}
	var runs []string
	// Terms never fall along a log, so one read is usually enough.
	for ; index <= l.lastIndex && previous < l.lastTerm; index++ {
		if term, ok := termAt(index); !ok {
			runs, previous = nil, 0
		} else if runs == nil || term != previous {
			runs, previous = append(runs, fmt.Sprintf("%d:%d", index, term)), term
		}
	}
	if previous == l.lastTerm { // Otherwise the log has changed meanwhile.
		l.text = strings.Join(runs, " ")
	}
	return l.text
}

func isLogTerms(text string) bool {
	const longestRun = len("18446744073709551615:18446744073709551615 ")
	return len(text) <= maxEntries*longestRun && strings.Trim(text, "0123456789: ") == ""
}
