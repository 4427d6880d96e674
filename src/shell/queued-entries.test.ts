/** A member that wakes up may get by with the entries that waited for it, and take its own snapshot. */
import { expect, test } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { wireOf } from "#tests/verification/laws/stream.ts";

test.each([
  { entryCount: 4, success: true, installed: [] },
  { entryCount: 4, success: false, installed: [true] },
  { entryCount: 3, success: true, installed: [true] },
])("a snapshot after $entryCount of 4 missing entries, accepted: $success", (example) => {
  const { entryCount, success, installed } = example;
  const { inbox, advance } = fakePage();

  const report = (at: number, raft: object): void => {
    const nodes = [
      { uuid: "a", state: "leader" },
      { uuid: "b", state: "follower", raft },
    ];
    advance(at, wireOf({ at, messages: [{ type: "state", nodes }] }));
  };

  const send = (at: number, [source, target]: string, details: string, payload: object): void =>
    advance(at, JSON.stringify({ type: "event", data: { source, target, details, payload } }));
  report(0, { term: 3, lastLogIndex: 36, snapshotIndex: 20 });
  report(1_000, { term: 3, lastLogIndex: 36, snapshotIndex: 20 });
  send(2_000, "ab", "append-entries", { prevLogIndex: 36, entryCount });
  send(3_000, "ba", "append-entries-reply", { success });
  send(3_010, "ab", "install-snapshot", { lastIncludedIndex: 40 });
  report(3_100, { term: 3, lastLogIndex: 45, snapshotIndex: 40 });
  report(5_000, { term: 3, lastLogIndex: 46, snapshotIndex: 40 });
  const { list } = inbox.findings.detectors.snapshots;
  expect(list.map(({ isInstalled }) => isInstalled)).toEqual(installed);
});
