/** What daemons' own exporters show when a leader is lost. They behave like one written for libraft. */
import { expect, it } from "vitest";
import { duration } from "#viewer/core/base/index.ts";
import { sourceFreshness } from "#workbench/core/stream/failure-detector/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { verdictAt } from "../support/verdicts.ts";
import { merged } from "../verification/laws/merge.ts";
import { type Line, entriesOf } from "../verification/laws/stream.ts";

const ALL = ["a", "b", "c", "d", "e"];

/** The streams of five daemons, of which a leads at first. */
function daemons() {
  const stateIn = (own: string, uuid: string, state: string): string =>
    own === uuid ? `current|${state}` : state;

  const lines = ALL.map((own): Line[] => {
    const nodes = ALL.map((uuid) => ({
      uuid,
      state: stateIn(own, uuid, uuid === "a" ? "leader" : "follower"),
    }));
    return [{ at: 0, messages: [{ type: "state", nodes }] }];
  });

  const add = (at: number, own: string, message: Message): void => {
    lines[ALL.indexOf(own)]!.push({ at, messages: [message] });
  };

  const report = (at: number, own: string, uuid: string, state: string): void =>
    add(at, own, {
      type: "nodechange",
      action: "update",
      node: { uuid, state: stateIn(own, uuid, state) },
    });

  const call = (at: number, source: string, details: string, reached: readonly string[]): void => {
    for (const target of ALL.filter((uuid) => uuid !== source)) {
      const request: Message = { type: "event", source, target, details };
      add(at, source, request);
      if (!reached.includes(target)) continue;

      const reply: Message = {
        type: "event",
        source: target,
        target: source,
        details: `${details}-result`,
      };

      add(at + 1, target, request);
      add(at + 2, target, reply);
      add(at + 3, source, reply);
    }
  };

  const beat = (from: number, until: number, leader: string, reached: readonly string[]): void => {
    for (let at = from + 10; at < until; at += 300) call(at, leader, "append-entries", reached);
  };

  const elect = (at: number, old: string, winner: string, voters: readonly string[]): void => {
    report(at, winner, winner, "candidate");
    call(at, winner, "request-vote", voters);
    for (const own of voters) {
      report(at + 1, own, old, "follower");
      report(at + 8, own, winner, "leader");
    }
  };

  const streams = (): Line[][] => lines.map((each) => each.toSorted((x, y) => x.at - y.at));
  return { report, call, beat, elect, streams };
}

/** a is cut off and steps down, and b is elected, each at the given time. */
function cutOff(cutAt: number, downAt: number, wonAt: number): Line[][] {
  const { report, call, beat, elect, streams } = daemons();
  const rest = ALL.slice(1);
  const missedAt = Math.max(cutAt, wonAt);
  beat(0, Math.min(cutAt, downAt), "a", ALL);
  beat(cutAt, downAt, "a", []);
  report(downAt, "a", "a", "follower");
  elect(wonAt, "a", "b", wonAt < cutAt ? ALL : rest);
  beat(wonAt, cutAt, "b", ALL);
  beat(missedAt, 44_000, "b", rest);
  report(missedAt + 3_000, "b", "a", "inactive");
  report(28_000, "a", "b", "follower");
  report(28_000, "a", "a", "candidate");
  for (let at = 28_000; at <= 44_000; at += 4_000) call(at, "a", "request-vote", []);

  return streams();
}

function reasonsIn(streams: readonly Line[][]): string {
  const { report, sentence } = verdictAt(entriesOf(merged(streams), undefined))!;
  expect(sentence).toContain("cut off");
  return report.elections.map(({ reason }) => reason).join(" ");
}

it.each([
  [22_000, 23_000],
  [24_500, 25_500],
  [24_000, 22_500],
])("a cut explains that a leader steps down at %i, and another wins at %i", (downAt, wonAt) => {
  const reasons = reasonsIn(cutOff(20_000, downAt, wonAt));
  expect(reasons).toMatch(/cut off|lost contact with the majority/);
  expect(reasons).not.toContain("unknown");
});

it("a cut just after the election explains nothing", () => {
  expect(reasonsIn(cutOff(24_000, 22_000, 23_000))).toContain(
    "stepped down. The cause is unknown.",
  );
});

it.each([
  ["leader", 19_000, 4_000, "quiet"],
  // It may be waiting for its next round, or be frozen while the others elect a leader.
  ["candidate", 28_000, 4_000, "quiet"],
  ["candidate", 28_000, 60_000, "silent"],
])("the stream of a %s at %i, after a pause of %i ms, is %s", (_role, until, pause, expected) => {
  const [stream = []] = cutOff(20_000, 22_000, 23_000);
  const { cluster } = verdictAt(entriesOf(stream, undefined), until)!.report;
  expect(sourceFreshness(duration(pause), duration(300), cluster)).toBe(expected);
});

it("a follower that can't see why leaders change doesn't rule out crashes and cuts", () => {
  const { beat, elect, streams } = daemons();
  for (let round = 0; round < 8; round++) {
    const old = ALL[round % 2]!;
    const from = 20_000 * round;
    beat(from, from + 17_000, old, ALL);
    elect(
      from + 20_000,
      old,
      old === "a" ? "b" : "a",
      ALL.filter((uuid) => uuid !== old),
    );
  }

  const { problems } = verdictAt(entriesOf(streams()[4]!, undefined))!;
  expect(problems.find(({ kind }) => kind === "churn")?.sentence).toContain(
    "only if a crash, a cut or a handover was seen",
  );
});
