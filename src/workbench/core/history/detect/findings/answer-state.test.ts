/** Who is blamed when a leader meets candidates of a later term. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { type Verdict, verdictsOf } from "#tests/support/verdicts.ts";
import { type Line, entriesOf } from "#tests/verification/laws/stream.ts";
import type { Message, NodeReport } from "#viewer/core/protocol/index.ts";

/** Real daemons. Three followers are thawed, and host-4 answers their requests for votes. */
const THAWED = gunzipSync(
  readFileSync("tests/fixtures/exporter-runs/pfsd-thawed-followers.ndjson.gz"),
).toString();

function blames({ sentence, problems }: Verdict): boolean {
  return (
    problems.some(({ kind }) => kind === "unreachable") &&
    /answer|lacks|no heartbeat reaches/i.test(sentence)
  );
}

function* everyTenth(from: number): Generator<number> {
  for (let at = from; ; at += 100) yield at;
}

it("blames no thawed follower for the silence of the leader that it deposed", () => {
  const lastSeconds = verdictsOf(THAWED, everyTenth(0)).slice(-25);
  expect(lastSeconds.filter(blames)).toHaveLength(0);
  expect(lastSeconds.at(-1)?.sentence).toContain("is in a later term");
});

it("still blames them if the leader is not seen to answer them", () => {
  const unanswered = THAWED.replaceAll("request-vote-reply", "other");
  expect(blames(verdictsOf(unanswered).at(-1)!)).toBe(true);
});

/** The calls of `a` reach `c` until second 10, and `b` until `lastCall`. From second 13, `c` stands. */
function verdictsWith(lastCall: number, from: number): readonly Verdict[] {
  const exchange = (source: string, target: string, details: string): Message[] => [
    { type: "event", source, target, details },
    { type: "event", source: target, target: source, details: `${details}-reply` },
  ];

  const lines = Array.from({ length: 30 }, (_, second): Line[] => {
    const stands = second >= 13;
    const nodes: NodeReport[] = [
      { uuid: "a", state: "current|leader", raft: { term: 1 } },
      { uuid: "b", state: "follower", raft: { term: 1 } },
      { uuid: "c", state: stands ? "candidate" : "follower", raft: { term: stands ? 2 : 1 } },
    ];

    const reports: Message[] =
      second === 0
        ? [{ type: "state", nodes, origin: { kind: "pfsd", exporters: ["a:1", "b:1", "c:1"] } }]
        : nodes.map((node) => ({ type: "nodechange", action: "update", node }));

    const called = second < 10 ? ["b", "c"] : ["b"].filter(() => second <= lastCall);
    const calls = called.flatMap((member) => exchange("a", member, "heartbeat"));

    return [
      { at: second * 1_000, messages: [...reports, ...calls] },
      { at: second * 1_000 + 300, messages: stands ? exchange("c", "a", "request-vote") : reports },
    ];
  });

  return verdictsOf(entriesOf(lines.flat(), 0), everyTenth(from));
}

it("never lets off a deaf member that asks for votes while the calls go on", () => {
  expect(new Set(verdictsWith(Infinity, 15_000).map(blames))).toEqual(new Set([true]));
});

it("never lets off a leader whose calls had ended before anybody stood", () => {
  expect(new Set(verdictsWith(9, 15_000).map(blames))).toEqual(new Set([true]));
});

it("blames nobody for calls that end at a candidacy, but only while the leader may be stepping down", () => {
  const verdicts = verdictsWith(13, 19_000);
  expect(blames(verdicts[0]!)).toBe(false);
  expect(blames(verdicts.at(-1)!)).toBe(true);
});
