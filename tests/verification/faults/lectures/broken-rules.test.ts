/** Plants broken rules in a simulated lecture on pfsd, and holds their cards against its truth. */
import { expect, it } from "vitest";
import { RuleFinder } from "#classroom/app/own-raft/rule-finder.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Violation } from "#workbench/core/history/detect/violation.ts";
import type { Line } from "../../laws/stream.ts";
import { claimsOfIncident } from "./claims.ts";
import { judgeClaim } from "./judge-claims.ts";
import { drawLecture } from "./lecture.ts";
import { play } from "./play.ts";
import { ViewedPage } from "./surfaces.ts";

const END = 50_000;
const played = play({
  ...drawLecture(1),
  source: "pfsd",
  faults: [
    { kind: "freeze", target: "leader", from: 5_000, until: 20_000, choice: 0 },
    { kind: "kill", target: "leader", from: 30_000, until: 45_000, choice: 0 },
  ],
  lengthMs: END,
});
const { truth } = played;
const { stream } = played.viewers[0]!;

function winAfter(since: number) {
  return truth.events.find(({ type, at }) => type === "won" && at > since)!;
}

function violationsIn(lines: readonly Line[]) {
  const found: Violation[] = [];
  const finder = new RuleFinder(found, []);
  for (const { at, messages } of lines) {
    for (const message of messages) finder.add(message, instant(at));
  }
  return found;
}

it("finds no broken rule in the sound cluster", () => {
  expect(violationsIn(stream)).toEqual([]);
});

it("calls a second leader's heartbeat pfsd's known fault only if the replaced leader sent it", () => {
  const { members: frozen, from, until } = truth.faults[0]!;
  const { member: target, term } = winAfter(from);
  const before = stream.filter(({ at }) => at < until);
  const others = truth.moments[0]!.voters.filter((each) => each !== target);

  const excused = others.filter((source) => {
    const heartbeat = {
      type: "event",
      source,
      target,
      details: "heartbeat",
      payload: { term },
    } as const;
    const found = violationsIn([...before, { at: until, messages: [heartbeat] }]);
    return found.find(({ kind }) => kind === "two-leaders")!.sentence.includes("known fault");
  });

  expect(excused).toEqual(frozen);
});

it.each(truth.faults)("ends failed elections at the true win after the $kind", ({ from }) => {
  const viewed = new ViewedPage(stream);
  const failed = { kind: "endless-elections", level: "wrong", at: from, nodes: [], proof: [] };
  Object.assign(viewed.page.live, { brokenRules: [failed] });

  const claims = viewed
    .cardsAt(END)
    .flatMap(({ incidents }) => incidents)
    .filter(({ type }) => type === "broken-rule")
    .flatMap(claimsOfIncident);

  const { member, term } = winAfter(from);
  expect(claims).toMatchObject([{ type: "won", members: [member], term }]);
  expect(
    judgeClaim(claims[0]!, { ...played, now: END, watchedAt: () => undefined }),
  ).toBeUndefined();
});
