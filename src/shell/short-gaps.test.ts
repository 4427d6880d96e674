/** Incidents go on through a short gap, if the cluster is the same on both sides. */
import { describe, expect, it } from "vitest";
import { replaysIn } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { playedWithReloads } from "#tests/support/app/gap-fixture.ts";
import { cardSentence, incidentCards } from "#workbench/app/incidents/cards/incident-cards.ts";
import { linkClock, numberAcrossGaps } from "#workbench/app/slow-motion/step-links.ts";
import { type Session, sessionHistory } from "#workbench/app/store/index.ts";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { summaryOf } from "#workbench/core/history/tell/figures/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";

const nodesOf = (states: readonly string[]) =>
  states.map((state, index) => ({ uuid: `n${index}`, state }));
const stateOf = (...states: string[]): string => encode({ type: "state", nodes: nodesOf(states) });
const LED = stateOf("leader", "follower", "follower");
const ELECTING = ["inactive", "candidate", "follower"];

function spans(session: Session, wanted: string): readonly string[] {
  const { incidents } = sessionHistory(session);
  return incidents.flatMap(({ type, begin, end = "" }) =>
    type === wanted ? `${begin}-${end}` : [],
  );
}

/** The leader dies at 10 s, the connection is lost at 12 s, and another leads from 30 s to 40 s. */
function outage(backAt: number, greeting: readonly string[]): Session {
  const { live, inbox, advance } = fakePage();
  advance(0, LED);
  advance(10_000, stateOf(...ELECTING));
  advance(12_000, "lost");
  inbox.onStatus({ type: "open", at: instant(backAt) });
  for (const [index, wire] of greeting.entries()) advance(backAt + index, wire);
  advance(30_000, stateOf("inactive", "leader", "follower"));
  advance(40_000);
  return live;
}

describe("an outage", () => {
  it("stays whole, mentions the gap, and leaves it out of the time with a leader", () => {
    const live = outage(17_000, [stateOf(...ELECTING)]);
    expect(spans(live, "leaderless")).toEqual(["10000-30000"]);
    const card = requireValue(incidentCards(live, String)[0], "a card");
    expect(cardSentence(live, card, String)).toContain("a gap of 5.0 s");
    expect(summaryOf(sessionHistory(live), live.liveTime()).ledPart).toBe(20 / 35);
  });

  it("stays whole if the first message reports only one member", () => {
    const first = encode({ type: "state", nodes: nodesOf(["inactive"]), partial: true });
    const live = outage(13_000, [stateOf(), first, stateOf(...ELECTING)]);
    expect(spans(live, "leaderless")).toEqual(["10000-30000"]);
  });

  it.each([
    ["is long", 23_000, ELECTING],
    ["hides a return", 13_000, ELECTING.with(0, "follower")],
  ])("ends at a gap that %s", (_, backAt, states) => {
    const live = outage(backAt, [stateOf(...states)]);
    expect(spans(live, "leaderless")).toEqual(["10000-12000", `${backAt}-30000`]);
  });
});

it.each([
  ["at once", 5, undefined, 1],
  ["after its greeting", 5, LED, 1],
  ["after some seconds", 3_000, LED, 4],
])("counts the gaps of an exporter that closes %s", (_, openMs, greeting, gaps) => {
  const { live, inbox, advance } = fakePage();
  for (const at of [0, 5_000, 10_000, 30_000]) {
    if (at > 0) inbox.onStatus({ type: "open", at: instant(at) });
    advance(at + 1, greeting);
    advance(at + openMs, "lost");
  }
  expect(spans(live, "gap")).toHaveLength(gaps);
});

it.each([
  [2_000, "n2 down for 1 min 20 s"],
  [15_000, "n2 down"],
])("a member that stays down has one open card after two reloads of %i ms", (awayMs, title) => {
  const { live, inbox, advance } = fakePage();
  const down = stateOf("leader", "follower", "inactive");
  advance(0, LED);
  advance(10_000, down);

  for (const at of [20_000, 60_000]) {
    inbox.onStatus({ type: "connecting", at: instant(at), attempt: 1, isReload: true });
    inbox.onStatus({ type: "open", at: instant(at + awayMs) });
    advance(at + awayMs, down);
  }

  advance(90_000, down);
  const cards = incidentCards(live, String);
  expect(cards).toHaveLength(1);
  expect(cards.at(-1)).toMatchObject({ title, end: undefined });
});

describe("on real pfsd daemons", { tags: "long" }, () => {
  const fixture = (name: string): URL =>
    new URL(`../../tests/fixtures/${name}.ndjson.gz`, import.meta.url);

  it.each([
    ["pfsd-deposed-after-cut", [14_000]],
    ["pfsd-fifteen-faults", [89_000, 205_000, 298_000]],
  ])("a deposed leader's repeated claim ends no outage in %s", (name, reloads) => {
    const file = fixture(`lectures/${name}`);
    const whole = spans(playedWithReloads(file), "leaderless");
    expect(spans(playedWithReloads(file, reloads), "leaderless")).toEqual(whole);
  });

  it("slow motion doesn't blame the source for a reload", () => {
    const [outage] = replaysIn(playedWithReloads(fixture("released/0.6.0/pfsd-reload-in-outage")));
    const gap = outage?.replay?.steps.find(({ kind }) => kind === "gap");
    expect(gap?.headline).toBe("The stream was interrupted for a while.");
  });

  it("released links to either half of an outage open the same step", () => {
    const session = playedWithReloads(fixture("released/0.6.0/pfsd-reload-in-outage"));
    const replays = replaysIn(session);
    expect(replays).toHaveLength(1);
    const replay = requireValue(replays[0]?.replay, "a replay");
    const steps = replay.steps.filter(({ isUnnumbered }) => !isUnnumbered);
    const opened = (election: number, step: number) =>
      steps[numberAcrossGaps(replay, step - 1, election, linkClock(session))];
    expect(opened(28_294, 3)?.changes).toMatchObject([{ status: "inactive" }]);
    expect(opened(58_180, 1)?.kind).toBe("gap");
    expect(opened(58_180, 47)?.changes).toMatchObject([{ status: "leader" }]);
  });
});

it("a follower that does not answer stays one problem", () => {
  const { live, inbox, advance } = fakePage();
  const nodes = nodesOf(["leader", "follower", "follower"]).map(({ uuid, state }) => ({
    uuid,
    state,
    raft: { term: 1 },
  }));

  const greeting = encode({ type: "state", nodes, origin: { kind: "pfsd", exporters: [] } });
  advance(0, greeting);

  for (let at = 500; at <= 60_000; at += 500) {
    if (at === 30_000) {
      advance(at - 400, "lost");
      inbox.onStatus({ type: "open", at: instant(at) });
      advance(at, greeting);
    }

    for (const target of ["n1", "n2"]) {
      advance(at, encode({ type: "event", source: "n0", target, details: "heartbeat" }));
    }

    for (const source of at < 15_000 ? ["n1", "n2"] : ["n1"]) {
      advance(at + 5, encode({ type: "event", source, target: "n0", details: "heartbeat-reply" }));
    }
  }

  expect(spans(live, "problem")).toEqual([expect.stringMatching(/^1[45]\d{3}-$/)]);
});
