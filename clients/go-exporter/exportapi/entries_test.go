package exportapi

import "testing"

func TestEntriesCarryNoTextAndSurviveAReport(t *testing.T) {
	sent := &message{Payload: Fields{"entryId": "/diary", "name": EntryID("x"),
		"lastEntries": []Entry{{1, 2, "diary", "dear"}, {2, 2, WriteEntry, EntryID("x")}}}}
	r, err := decodeReport(encode(report{From: "b", Recent: []observation{{Message: sent}}}), "b")
	expect(t, err, nil)
	expect(t, r.Recent[0].Message.Payload, Fields{"lastEntries": []Entry{{1, 2, "other", ""}, {2, 2, WriteEntry, "2d711642"}}})
	sent.sanitize()
	expect(t, sent, r.Recent[0].Message)
	expect(t, LastEntries(20, func(i int) Entry { return Entry{Index: uint64(i)} })[0].Index, uint64(4))
}

func TestLogTerms(t *testing.T) {
	read := func(firstIndex, lastIndex, lastTerm uint64) string {
		return new(logTerms).read(Facts{LastLogIndex: lastIndex, LastLogTerm: lastTerm},
			func(index uint64) (uint64, bool) { return 1 + index/10, index >= firstIndex })
	}
	expect(t, read(1, 3, 1), "1:1")
	expect(t, read(1, 31, 4), "16:2 20:3 30:4")
	expect(t, read(25, 31, 4), "25:3 30:4")
	expect(t, read(32, 31, 4), "")
	expect(t, read(1, 31, 9), "")
}

func TestUncommittedEntries(t *testing.T) {
	read := func(facts Facts) []Entry {
		return uncommittedEntries(facts, func(index uint64) (Entry, bool) { return Entry{index, 3, WriteEntry, ""}, true })
	}
	expect(t, read(Facts{LastLogIndex: 12, CommitIndex: 10}), []Entry{{11, 3, WriteEntry, ""}, {12, 3, WriteEntry, ""}})
	expect(t, len(read(Facts{LastLogIndex: 12, LastApplied: 12})), 0)
	expect(t, read(Facts{LastLogIndex: 100})[0].Index, uint64(85))

	state := State{Role: Leader, Facts: Facts{LastEntries: read(Facts{LastLogIndex: 1})}}
	expect(t, state.isValid(), true)
	state.Facts.LastEntries[0].Kind = "diary"
	expect(t, state.isValid(), false)
}
