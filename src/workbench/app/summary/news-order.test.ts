/** Which news the sentence begins with, and which it leaves out, when there are several. */
import { expect, it } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { plainExporter } from "#tests/support/app/told-sentences.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import type { AppState } from "../store/index.ts";
import { connectionOf, buildStatusLine } from "../ui/status/index.ts";
import { summarize } from "./summarize.ts";
import { wordsOf } from "./wordings.ts";

type Exporter = ReturnType<typeof plainExporter>;

function sentenceIn(state: AppState, more: Partial<ExplainedLine> = {}) {
  const now = requireValue(state.session, "a source is open").liveTime();
  const connection = connectionOf(state, now);
  return summarize(state, now, { ...buildStatusLine(state, now, connection), ...more }, connection);
}

function read({ page }: Exporter, more?: Partial<ExplainedLine>): string {
  return wordsOf(sentenceIn(page.store.getState(), more));
}

/** Five members, in which b has taken over from a. */
function afterElection(): Exporter {
  const all = plainExporter(["leader", "", "", "", ""]);
  all.change("update", "a", "follower");
  all.pass(500);
  all.change("update", "b", "candidate");
  all.ask("b", "acde");
  all.pass(200);
  all.change("update", "b", "leader");
  all.pass(200);
  return all;
}

const ELECTED = `${toldWin("b")} just now, after a was no longer listed as leader.`;

it("puts a fresh election before an alarm", () => {
  expect(read(afterElection(), { alarm: "9 elections" })).toBe(`${ELECTED} 9 elections.`);
});

it("lets an alarm replace an older election, which keeps its button", () => {
  const { pass, page } = afterElection();
  pass(16_000);
  expect(sentenceIn(page.store.getState(), { alarm: "9 elections" })).toMatchObject({
    lead: "9 elections.",
    rest: "",
    election: "later",
  });
});

it("adds why a challenger fails to the news of a member that is down", () => {
  const all = plainExporter(["leader", "", "", "", "inactive"]);
  for (let round = 0; round < 3; round += 1) {
    all.change("update", "b", "candidate");
    all.ask("b", "acd");
    for (const voter of "acd") all.event(voter, "b", "vote-refused");
    all.pass(3_000);
  }

  expect(read(all)).toBe(
    "e is down. b is trying to be elected. b got 1 of the 3 votes needed: a, c and d refused.",
  );
});

it("tells a snapshot before an alarm", () => {
  const state = watchRun("pfsd-snapshot", "12:11:16").store.getState();
  expect(wordsOf(sentenceIn(state, { alarm: "9 elections" }))).toMatch(
    /^host-1 installed a snapshot .* ended at 7\. 9 elections\.$/,
  );
});

it("tells a snapshot before a member that has been down for longer", () => {
  const state = watchRun("pfsd-snapshot", "12:11:16").store.getState();
  const nodes = new Map(state.cluster.nodes);
  const follower = [...nodes.values()].findLast(({ role }) => role === "follower");
  const node = requireValue(follower, "a follower");
  nodes.set(node.uuid, { ...node, isInactive: true, changedAt: instant(0) });

  expect(wordsOf(sentenceIn({ ...state, cluster: { ...state.cluster, nodes } }))).toBe(
    "host-1 installed a snapshot from host-2. It stands for the entries up to 28, and replaced a log that ended at 7. host-3 is down.",
  );
});

it("says that nothing is known of an instant in a silence, even of a source that may be idle", () => {
  // Nothing came from this exporter between 13:45:11 and 13:45:22.
  const { store, live } = watchRun("pfsd-five-host-4", "13:45:30");
  const now = instant(live.liveTime() - 10_000);
  const cluster = { ...store.getState().cluster, origin: undefined };
  const then = {
    ...store.getState(),
    cluster,
    lastMessageAt: instant(now - 9_000),
    usualInterval: undefined,
  };
  const connection = connectionOf(then, now);
  const sentence = summarize(then, now, buildStatusLine(then, now, connection), connection);
  expect(wordsOf(sentence)).toBe("No data for this moment. This is the last known state.");
});

it("repeats the header about a lost connection, without the source's old warning", () => {
  const { page } = plainExporter(["leader", "", ""]);
  page.advance(1_000, "lost");
  const state = page.store.getState();
  const cluster = { ...state.cluster, origin: { kind: "my-raft", warning: "Logs are missing" } };

  expect(wordsOf(sentenceIn({ ...state, cluster }))).toBe("The connection to host:10100 broke.");
});

it("keeps the sides of a split in the sentence about a vote", () => {
  const all = plainExporter(["leader", "", "", "", ""]);
  for (let round = 0; round < 20; round += 1) {
    all.event("a", "b", "heartbeat");
    all.event("b", "a", "heartbeat-reply");
    for (const other of "cde") all.event("a", other, "heartbeat");
    if (round < 5) for (const other of "cde") all.event(other, "a", "heartbeat-reply");
    if (round === 10) all.change("update", "c", "candidate");
    if (round >= 10) all.ask("c", "abde");
    if (round >= 10) for (const voter of "de") all.event(voter, "c", "vote-refused");
    all.pass(1_000);
  }

  const { votes, claims } = sentenceIn(all.page.store.getState());
  expect(read(all)).toBe("The cluster has split. c got 1 of the 3 votes needed: d and e refused.");
  expect(votes).toBeDefined();
  expect(claims?.partition?.sides.map(({ members }) => members)).toEqual([
    ["id-a", "id-b"],
    ["id-c", "id-d", "id-e"],
  ]);
});
