/** What the silence of an exporter, or of one member, does and doesn't say. */
import { describe, expect, it } from "vitest";
import { shownIn } from "#tests/support/app/exporter-runs.ts";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { type Message, type StateMessage, encode } from "#viewer/core/protocol/index.ts";
import { originOf } from "#tests/support/core/origins.ts";
import { toldWin } from "#tests/support/core/wins.ts";

/** A number is a pause in milliseconds. */
type Step = Message | number;

const state = (kind: string, ...states: string[]): StateMessage => ({
  type: "state",
  origin: originOf(kind),
  nodes: states.map((text, index) => ({
    uuid: "abcde".charAt(index),
    state: text,
    raft: { term: 1 },
  })),
});
const become = (uuid: string, text: string, term?: number): Message => ({
  type: "nodechange",
  action: "update",
  node: { uuid, state: text, ...(term !== undefined && { raft: { term } }) },
});
const send = (source: string, target: string, details: string): Message => ({
  type: "event",
  source,
  target,
  details,
});
const repeat = (times: number, ...steps: Step[]): Step[] =>
  Array.from({ length: times }, () => steps).flat();
const calls = (...followers: string[]): Step[] =>
  followers.flatMap((uuid) => [send("a", uuid, "heartbeat"), send(uuid, "a", "heartbeat-reply")]);

function shown(...steps: Step[]) {
  const page = fakePage();
  let at = 0;
  for (const step of steps) {
    at += typeof step === "number" ? step : 1;
    if (typeof step === "number") {
      page.advance(at);
    } else {
      page.advance(at, encode(step));
    }
  }

  return shownIn(page);
}

const FIVE = state("pfsd", "leader", "current|follower", "follower", "follower", "follower");

it.each([
  [20, 50, "write-request", /^Connected/],
  [30, 1_000, "write", /^Connected/],
  [5, 1_000, "heartbeat", /^Connected/],
  [12, 1_000, "heartbeat", /^No data . 40 s ago/],
  [15, 1_000, "append-entries", /^No data . 40 s ago/],
  [120, 100, "AppendEntries", /^No data . 40 s ago/],
])("40 s after %d messages, one each %d ms, of the kind %s: %s", (times, pause, kind, says) => {
  expect(shown(FIVE, ...repeat(times, pause, send("a", "b", kind)), 40_000).header).toMatch(says);
});

it.each([
  ["my-raft", "offline", "2 of 3 reachable"],
  ["pfsd", "unasked", "2 of 3 reachable"],
  ["pfsd", "running|busy", "3 of 3 voters up"],
  ["etcd", "refused, but a hears from it", "3 of 3 voters up"],
])("from %s, a node that is “%s” makes %s", (kind, words, says) => {
  expect(shown(state(kind, "leader", "follower", words)).header).toContain(says);
});

describe("of five members", () => {
  const lose = (...uuids: string[]): Step[] => uuids.map((uuid) => become(uuid, "unreachable"));

  it("a leader is replaced before the exporter notices that it froze", () => {
    const election = [become("c", "candidate", 2), become("c", "leader", 2)];
    const { cards } = shown(
      FIVE,
      ...repeat(9, 100, ...calls("b")),
      1_200,
      ...election,
      900,
      ...lose("a"),
    );

    expect(cards.map(({ text }) => text)).toEqual([
      `No leader for 1.2 s: a, the leader, fell silent. ${toldWin("c", { hasAsked: true })}.`,
    ]);
  });

  it("a leader that is reported unknown loses its role once a majority has left its term", () => {
    const steps = [FIVE, become("a", "unknown"), become("c", "candidate", 2), become("d", "", 2)];
    expect(shown(...steps).header).toContain("a leads");
    expect(shown(...steps, become("e", "", 2)).header).toContain("No leader");
  });

  it("the time in which a member without an exporter leads is no outage", () => {
    const five = state("pfsd", "leader", "current|follower", "follower", "follower", "unknown");
    const hidden = [five, ...lose("a"), ...repeat(30, 1_000, send("e", "b", "heartbeat"))];
    const { cards } = shown(...hidden, become("c", "candidate", 3), become("c", "leader", 3));
    expect(cards.map(({ text }) => text).join()).toMatch(/^Leader changed/);
  });

  it("a frozen follower doesn't hide that the leader was killed", () => {
    expect(shown(FIVE, ...lose("e"), become("a", "inactive"), 1_000).header).toContain("No leader");
  });

  it.each<[string, Step[]]>([
    ["only the exporter has lost the leader", [...lose("a"), become("b", "current|candidate", 2)]],
    [
      "two candidates are cut off",
      [
        ...lose("a"),
        become("b", "current|candidate", 2),
        become("c", "candidate", 2),
        ...lose("d", "e"),
      ],
    ],
    [
      "the other side's followers return before their leader",
      [...lose("c", "d", "e"), 9_000, become("c", "follower", 2), become("a", "follower", 2)],
    ],
  ])("no outage is claimed if %s", (_, steps) => {
    const { header, cards } = shown(FIVE, ...steps, 1_000);
    expect(header).toMatch(/Leader not known|Election under way/);
    expect(
      cards.filter(
        ({ text }) => !text.includes(" unreachable: frozen, down, or cut off from the exporter."),
      ),
    ).toEqual([]);
  });
});

it("a process that prints nothing while the others replicate is not known to be up", () => {
  const three = state("Raft program", "leader", "follower", "follower");
  const frozen = [three, ...calls("b", "c"), ...repeat(7, 1_000, ...calls("b"))];
  expect(shown(...frozen).header).toContain("2 of 3 reachable");
  expect(shown(...frozen, three).header).toContain("2 of 3 reachable");
  expect(shown(...frozen, ...calls("c")).header).toContain("3 of 3 voters up");
  const withoutReplies = repeat(9, 1_000, send("a", "b", "heartbeat"));
  expect(shown(three, ...withoutReplies).header).toContain("3 of 3 voters up");
});

const electionOfC = (term?: number): Step[] => [
  become("c", "candidate", term),
  send("c", "a", "request-vote"),
  send("c", "b", "request-vote"),
  send("b", "c", "vote-granted"),
  become("c", "leader", term),
];
const changeAfter = (loss: string) => ({
  text:
    `Leader changed: ${loss}. ${toldWin("c", { hasAsked: true })}. ` +
    "How long there was no leader is not known.",
  votes: "2 vote requests, 1 granted",
});

it.each(["down", "unknown"])("an election without terms is told after the leader is %s", (word) => {
  const three: Message = {
    type: "state",
    nodes: [
      { uuid: "a", state: "leader" },
      { uuid: "b", state: "current" },
      { uuid: "c", state: "" },
    ],
  };

  expect(shown(three, become("a", word), 1_000, ...electionOfC()).cards).toMatchObject([
    changeAfter("a was no longer known to lead"),
  ]);
});

describe("from an exporter that lists its peers", () => {
  const withB = (text: string): Message => ({
    ...state("", "leader", text, "current|follower"),
    origin: { kind: "hashicorp/raft", exporters: [] },
  });

  it.each(["follower", "inactive", "running"])("unknown replaces %s", (before) => {
    expect(shown(withB(before), become("b", "unknown")).header).toContain(
      "2 of 3 reachable, 1 not known",
    );
  });

  it("an election has its votes, though a peer lacks the exporter", () => {
    const { cards } = shown(withB("unknown"), become("a", "inactive"), 900, ...electionOfC(2));
    expect(cards).toMatchObject([changeAfter("a, the leader, went down")]);
  });

  it("the time after the leader's exporter has closed is no outage", () => {
    const closed = [withB("follower"), ...repeat(9, 100, ...calls("c")), become("a", "unknown")];
    const wait = repeat(25, 1_000, become("b", "follower"));
    expect(shown(...closed, ...wait).header).toContain("Leader not known");
    expect(shown(...closed, ...wait, ...electionOfC(2)).cards).toMatchObject([
      changeAfter("a was no longer known to lead"),
    ]);
  });

  it("a member that joins or leaves gets a card", () => {
    const leaves: Message = { type: "nodechange", action: "delete", node: { uuid: "b" } };
    const { cards } = shown(withB("follower"), become("d", "unknown"), become("d", ""), leaves);
    expect(cards.map(({ text }) => text)).toEqual([
      "d added: d joined the cluster.",
      "b removed: b left the cluster.",
    ]);
  });
});

describe("a program that prints its lines", () => {
  const members = state("Raft program", "follower", "follower", "follower");
  const heartbeats = repeat(9, 400, ...calls("b", "c"));

  it.each<[string, Step[], string]>([
    [
      "terms",
      [become("a", "leader"), ...heartbeats, 1_500, ...electionOfC()],
      "No leader for 1.5 s",
    ],
    ["messages", [become("a", "leader", 2), 5_000, become("c", "leader", 3)], "Leader changed"],
  ])("has one leader after replacing a frozen one, also without %s", (_, steps, title) => {
    const { header, cards } = shown(members, ...steps);
    expect(header).toMatch(/c leads .* 2 of 3 reachable/);
    expect(cards.at(-1)?.text).toContain(title);
  });

  it("has two leaders if they claim one term", () => {
    const steps = [become("a", "leader", 2), 5_000, become("c", "leader", 2)];
    expect(shown(members, ...steps).header).toContain("Two leaders");
  });

  it("may be idle if it prints only roles", () => {
    const roles = repeat(5, 100, become("a", "leader", 2));
    expect(shown(state("Raft logs"), members, ...roles, 45_000).header).toMatch(
      /^Connected . a leads .* roles as of 45 s ago/,
    );
  });

  it("is not called healthy once all heartbeats have stopped", () => {
    const { header } = shown(members, become("a", "leader", 2), ...heartbeats, 45_000);
    expect(header).toMatch(/^No data . 45 s ago . Last known: a led/);
  });
});
