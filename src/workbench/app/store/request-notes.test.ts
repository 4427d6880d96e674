import { expect, it } from "vitest";
import { watchLog } from "#tests/support/app/watched-log.ts";
import type { ClientRequest } from "#viewer/core/protocol/index.ts";

const WRITE = { id: 1, kind: "write", key: "x", value: "7" } as const;

/** The notes after a member has reported these requests, one in each report. */
function notesAfter(...reports: readonly (ClientRequest | undefined)[]) {
  const { send, eventLog } = watchLog();
  for (const [at, request] of reports.entries()) {
    const node = { uuid: "a", state: "leader", requests: request ? [request] : [] };
    send(at, { type: "state", nodes: [node] });
  }
  return Array.from({ length: eventLog.next }, (_, seq) => eventLog.noteAt(seq))
    .filter((note) => note?.type === "request")
    .map(({ at, text }) => `${at} ${text}`);
}

it("notes a write when it is asked, when it times out, and when its fate is final", () => {
  const open = { ...WRITE, outcome: "uncommitted", index: 43 } as const;
  const late = { ...open, answer: "none", outcome: "committed" } as const;
  expect(notesAfter(undefined, WRITE, open, { ...open, answer: "none" }, late, late)).toEqual([
    "1 client: write x = 7",
    "3 client: write x = 7 → ? no answer",
    "4 write x = 7 was committed: entry 43",
  ]);
});

it("notes each step of a request that is first reported with its answer", () => {
  const read = { ...WRITE, kind: "local-read", answer: "ok", outcome: "stale" } as const;
  expect(notesAfter(undefined, read)).toEqual([
    "1 client: local read x",
    "1 client: local read x → x = 7",
    "1 local read x was stale",
  ]);
});

it("dates nothing that happened before the stream began", () => {
  const old = { ...WRITE, answer: "none" } as const;
  expect(notesAfter(old, old, { ...old, outcome: "lost" })).toEqual(["2 write x = 7 was lost"]);
});

it("notes only the failures of a script's writes", () => {
  const write = { ...WRITE, background: true } as const;
  expect(notesAfter(undefined, write, { ...write, answer: "ok" })).toEqual([]);
  expect(notesAfter(undefined, write, { ...write, answer: "none" })).toHaveLength(1);
});
