/** Header, cards and figures of streams that leave something open. */
import { STATUS_BY_PRIORITY } from "#workbench/core/history/detect/tracks/index.ts";
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { PastStreamState } from "#workbench/core/history/playhead/index.ts";
import { Timeline } from "#workbench/core/picture/timeline/index.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import type { SourceName } from "../../store/index.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { summaryOf } from "#workbench/core/history/tell/figures/index.ts";
import { cardSentence, cardSteps, incidentCards } from "./incident-cards.ts";
import { keepAlive } from "#tests/support/core/messages.ts";
import { toldStep, toldWin } from "#tests/support/core/wins.ts";
import { connectionOf, buildStatusLine } from "../../ui/status/index.ts";

const statusesOf = (history: EventLogHistory, uuid: string) => {
  const { track } = history.tracks.nodes.get(uuid)!;
  return Array.from(
    { length: track.length },
    (_, index) => STATUS_BY_PRIORITY[track.codeOf(index)],
  );
};

/** A number is a pause in milliseconds. */
type Step = Message | number | "lost";

const state = (...states: string[]) =>
  ({
    type: "state",
    nodes: states.map((text, index) => ({ uuid: "abc".charAt(index), state: text })),
  }) as const;
const become = (uuid: string, text: string, term?: number): Message => ({
  type: "nodechange",
  action: "update",
  node: { uuid, state: text, ...(term !== undefined && { raft: { term } }) },
});
const sends = (source: string, details = "heartbeat"): Step[] =>
  Array.from({ length: 5 }, (): Step[] => [
    1_000,
    { type: "event", source, target: "b", details },
  ]).flat();
const THREE = state("leader", "follower", "follower");
const CALM = [THREE, keepAlive("a"), ...sends("a")];
const UNKNOWN = state("unknown", "unknown", "unknown");

function shown(steps: readonly Step[], name?: SourceName) {
  const page = fakePage(name);
  const { live, eventLog } = page;
  let at = instant(0);
  for (const step of steps) {
    if (typeof step === "number") {
      at = instant(at + step);
    } else {
      page.advance(at, step === "lost" ? step : encode(step));
    }
  }

  page.advance(at);
  const appState = page.store.getState();

  // Looking back shows the same.
  expect(new PastStreamState(live.journal).at(at).cluster).toEqual(appState.cluster);
  const connection = connectionOf(appState, at);
  const { headline, sentence } = buildStatusLine(appState, at, connection);
  const cards = incidentCards(live, String);
  const timeline = new Timeline(new EventLogHistory(eventLog));
  timeline.catchUp({ cluster: appState.cluster, until: eventLog.next }, undefined, at);

  return {
    timeline,
    sequence: timeline.history,
    header: `${headline}; ${sentence}`,
    isGrey: connection.isStale,
    lastNote: Array.from(
      { length: eventLog.next },
      (_, seq) => eventLog.noteAt(seq)?.sentence,
    ).findLast(Boolean),
    cards: cards.map((card) => `${card.title}: ${cardSentence(live, card, String)}`),
    steps: cards.flatMap((card) => cardSteps(live, card, String).map(({ text }) => text)),
    ...summaryOf(timeline.history, at),
  };
}

it("a time without a leader ends with the usual pause if the connection is lost later", () => {
  const { incidents } = shown([...CALM, become("a", "inactive"), 12_000, "lost"]);
  expect(incidents.leaderless.total).toBe(2_500);
});

it.each<[string, Step[]]>([
  ["no loss was seen", [state("follower", "follower", "follower")]],
  ["it was cut off", [state("leader", "isolated", "follower"), 500, become("a", "follower")]],
  [
    "its term is old",
    [
      THREE,
      become("a", "inactive", 1),
      100,
      become("c", "leader", 2),
      90_000,
      become("c", "follower"),
    ],
  ],
])("a node that is seen to lead was not elected if %s", (_why, steps) => {
  const { cards } = shown([...steps, 500, become("b", "leader", 1), 500]);
  expect(cards.join()).toContain("No leader");
  expect(cards.join()).not.toContain(toldWin("b"));
});

describe("a long silence", () => {
  const SILENT = [become("a", "inactive"), 600_000];
  const AFTER = state("follower", "leader", "follower");

  it.each([
    [AFTER, `No leader for 10 min 0 s or less: a went down while it was leader. ${toldWin("b")}.`],
    ["lost" as const, "No leader: a went down while it was leader. How it ended was not seen."],
  ])("counts as no time without a leader, however it ends", (end, card) => {
    const { cards, incidents, ledPart } = shown([...CALM, ...SILENT, end]);
    expect(cards[0]).toBe(card);
    expect(incidents.leaderless).toEqual({ total: 0, longest: 0, times: 1 });
    expect(ledPart).toBeUndefined();
  });

  it("is no time without a leader either if the nodes report their terms", () => {
    const { incidents } = shown([...CALM, become("a", "leader", 1), ...SILENT, AFTER]);
    expect(incidents.leaderless.total).toBe(0);
  });

  it("counts neither in the header nor as time as leader", () => {
    expect(shown([...CALM, ...SILENT, become("b", "candidate"), 1_000]).header).toMatch(
      /^No leader for 1 s or longer;/,
    );
    expect(shown([...CALM, 600_000, ...sends("a")]).leadership.longest).toBe(5_000);
  });

  it("has no leader on the timeline and in the sequence", () => {
    const { timeline, sequence } = shown([...CALM, 600_000, ...sends("a")]);
    const leaderAt = (at: number) => timeline.leadership.factOf(timeline.leadership.indexAt(at));
    expect([4_000, 300_000, 607_000].map(leaderAt)).toEqual(["a", undefined, "a"]);
    expect(statusesOf(sequence, "a")).toEqual(["leader", "unknown", "leader"]);
  });

  it("greys a recording, which says that nothing came", () => {
    expect(
      shown([...CALM, become("a", "inactive"), 52_000], { type: "recording", title: "" }),
    ).toMatchObject({ header: "Last known: no leader; Nothing came for 52 s.", isGrey: true });
  });

  it.each<[string, Step[]]>([
    ["logs", [...CALM, { ...THREE, origin: { madeBy: "logs", kind: "etcd logs" } }]],
    [
      "printed lines",
      [{ ...state(), origin: { madeBy: "printed lines", kind: "printed lines" } }, ...CALM],
    ],
    ["a stream without events", [THREE, 100, THREE, 100, THREE, 100, THREE]],
  ])("of %s says that nothing changed", (_, before) => {
    expect(shown([...before, ...SILENT, AFTER]).incidents.leaderless.total).toBe(600_000);
  });
});

describe("a node that no state names", () => {
  it("may make a majority if it answers heartbeats", () => {
    expect(
      shown([
        state("follower", "leader"),
        ...sends("x", "heartbeat-reply"),
        become("a", "inactive"),
      ]),
    ).toMatchObject({
      header: "b leads; 1 of 3 reachable, 1 down, 1 not known",
      cards: ["a down: a is down."],
    });
  });

  it("may lead if it sends them, until a state leaves it out", () => {
    const steps = [...CALM, ...sends("x"), become("a", "follower")];
    expect(shown(steps)).toMatchObject({
      header: "Leader not known; 3 of 4 reachable, 1 not known",
      cards: [],
    });
    expect(shown(steps).timeline.laneOf("x")).toBeDefined();
    expect(shown([...steps, 10, state("", "", "")]).cards).toHaveLength(1);
  });

  it.each<[string, Step[]]>([
    ["a client", sends("x", "write-request")],
    [
      "a removed node",
      [...sends("x", "heartbeat-reply").slice(0, 4), ...sends("x", "request-vote")],
    ],
    ["behind a bridge", [{ ...THREE, origin: { madeBy: "bridge", kind: "etcd" } }, ...sends("x")]],
  ])("is no voter: %s", (_, steps) => {
    expect(shown([...CALM, ...steps]).header).toContain("3 of 3 voters up");
  });
});

it("a leader that was reported unknown leads until another seems to", () => {
  expect(shown([...CALM, UNKNOWN, ...sends("a")]).header).toMatch(/^a leads/);
  expect(shown([...CALM, UNKNOWN, ...sends("c")]).header).toMatch(/^Leader not known/);

  expect(shown([...CALM, UNKNOWN, 10, become("b", "leader")])).toMatchObject({
    header: "b leads; 2 of 3 reachable, 1 not known",
    cards: [
      "Leader changed: a was no longer known to lead. Then b led. " +
        "How long there was none is not known.",
    ],
  });

  expect(shown([...CALM, UNKNOWN, ...sends("a"), become("b", "leader")]).header).toMatch(
    /^Two leaders/,
  );
});

it("a leader that stops answering is missed for a time that is not known", () => {
  const lost = [...CALM, become("a", "unreachable"), 1];
  expect(shown([...lost, become("b", "leader")])).toMatchObject({
    cards: [
      "Leader changed: a, the leader, stopped answering. Then b led. " +
        "How long there was none is not known.",
    ],
    lastNote: `${toldWin("b", { shownBy: "change" })} after a stopped answering`,
    ledPart: undefined,
  });

  expect(shown([...lost, become("a", "leader")]).cards).toEqual([]);
  expect(shown([...lost, become("a", "inactive"), 1_500, become("b", "leader")]).cards).toEqual([
    `No leader for 1.5 s or longer: a, the leader, stopped answering. ${toldWin("b")}.`,
  ]);
});

it("a leader without a majority does not count as time with a leader", () => {
  const steps = [...CALM, become("b", "inactive"), become("c", "inactive"), ...sends("a")];
  expect(shown(steps).ledPart).toBe(0.5);
});

it("a leader that removes itself leads until it steps down", () => {
  const { header, cards } = shown([...CALM, become("a", "leader|learner"), 1_000]);
  expect(header).toMatch(/^a leads; 2 of 2 voters up/);
  expect(cards).toEqual([]);
});

it("a learner that gets a vote counts in the cards as in the header", () => {
  const steps = [
    state("leader", "follower", "follower|learner"),
    ...sends("a"),
    become("c", "follower"),
    1_000,
  ];
  const { header, cards } = shown([...steps, become("b", "inactive"), 1_000]);
  expect(header).toMatch(/^a leads; 2 of 3 voters up/);
  expect(cards).toEqual([expect.stringContaining("2 of 3")]);
});

it("without roles there are no figures, and no beginning", () => {
  expect(shown([UNKNOWN, 9_000]).isUnknown).toBe(true);
  expect(shown([UNKNOWN, 9_000]).header).toMatch(/^Leader not known/);
  expect(shown([UNKNOWN, 9_000, state("", "", "")]).cards[0]).toContain(
    "How it began was not seen.",
  );
});

it("terms are called higher or newest only if they are", () => {
  const led = [become("a", "leader", 3), ...CALM];
  expect(shown([...led, become("a", "follower", 0)]).cards[0]).toContain(
    "stepped down. The cause is unknown.",
  );
  expect(shown([...led, become("b", "leader", 3)]).cards).toEqual([
    "Two leaders: a and b claim to lead the same term, 3. Raft allows one leader a term.",
  ]);
});

it("down, cut off and not known are told apart", () => {
  const lost = [...CALM, state("candidate|isolated", "inactive", "unreachable")];
  expect(shown(lost).header).toContain("0 of 3 connected, 1 down, 1 cut off, 1 not known");
  expect(shown(lost).cards[0]).toContain(
    "b is down, a is cut off, the state of c is not known: at most 1 of 3 voters are left.",
  );

  const { steps } = shown([
    ...lost,
    900,
    become("a", "candidate"),
    100,
    become("c", ""),
    100,
    become("a", "leader"),
  ]);

  expect(steps.at(-1)).toBe(toldStep("a", { isAgain: true }));
  expect(steps).not.toContain("what came next was not seen");
});
