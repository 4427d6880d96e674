/** The judges of writes, refusals and restarts find claims to check, and reject them when falsified. */
import { expect, it } from "vitest";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { refusalFaults, restartFaults } from "./judge-reasons.ts";
import { type WriteClaim, isWriteAsTold, writeClaims } from "./judge-writes.ts";
import { type Lecture, drawLecture } from "./lecture.ts";
import { play } from "./play.ts";
import { ViewedPage } from "./surfaces.ts";

function watch(
  faults: Lecture["faults"],
  spells: Lecture["spells"],
  lengthMs: number,
  source: Lecture["source"] = "pfsd",
) {
  // An even seed has the paper's rules, by which a restart loses the commit index.
  const lecture = { ...drawLecture(2), source, faults, spells, lengthMs } as const;
  const played = play({ ...lecture, lateAt: lengthMs, reloadAt: lengthMs });
  const viewed = new ViewedPage(played.viewers[0]!.stream);
  const writes = new Map<string, WriteClaim>();
  for (let at = 500; at < lengthMs; at += 500) {
    viewed.show(at);
    for (const claim of writeClaims(viewed.page.live, at)) {
      writes.set(`${claim.index} ${claim.term}`, claim);
    }
  }

  const { absences, elections } = sessionHistory(viewed.page.live);
  const refusals = elections
    .flatMap((election) => viewed.replayOf(election)?.steps ?? [])
    .flatMap((step) => step.refusals ?? []);
  return { played, writes: [...writes.values()], absences, refusals };
}

it("tells the writes of a quiet, sound cluster as they happened, and nothing else", () => {
  const { played, writes, absences } = watch([], [{ from: 0, writesPerSecond: 0.2 }], 30_000);
  expect(writes.length).toBeGreaterThan(2);
  expect(absences).toEqual([]);

  for (const claim of writes) {
    const lies = [{ fate: "lost" }, { leader: "nobody" }, { tookMs: 900 }, { at: 0 }] as const;
    expect(isWriteAsTold(claim, played.writes!)).toBe(true);
    for (const lie of lies) expect(isWriteAsTold({ ...claim, ...lie }, played.writes!)).toBe(false);
  }
});

it("tells no single write of a cluster under load", () => {
  expect(watch([], [{ from: 0, writesPerSecond: 1 }], 20_000).writes).toEqual([]);
});

it("tells a restart and a lost write as they happened", () => {
  const { played, writes, absences } = watch(
    [
      { kind: "kill", target: "follower", from: 8_000, until: 18_000, choice: 3 },
      { kind: "isolate", target: "leader", from: 28_000, until: 44_000, choice: 0 },
    ],
    [{ from: 0, writesPerSecond: 0.2 }],
    56_000,
    "demo",
  );

  const lost = writes.filter(({ fate }) => fate === "lost");
  expect(lost.map((claim) => isWriteAsTold(claim, played.writes!))).toEqual([true]);
  expect(isWriteAsTold({ ...lost[0]!, fate: "committed" }, played.writes!)).toBe(false);

  const restarts = absences.filter(({ restart }) => restart);
  expect(restarts).toHaveLength(1);
  expect([...restartFaults(absences, played)]).toEqual([]);
  const cutOff = played.truth.faults[1]!.members[0]!;
  for (const lie of [{ uuid: cutOff }, { restart: { term: 99 } }]) {
    expect([...restartFaults([{ ...restarts[0]!, ...lie }], played)]).toHaveLength(1);
  }
});

it("gives the true reasons for refusals", () => {
  const { faults, spells, lengthMs } = drawLecture(1);
  const { played, refusals } = watch(faults, spells, lengthMs);
  expect(refusals.length).toBeGreaterThan(0);
  expect([...refusalFaults(refusals, played.truth)]).toEqual([]);

  const lies = refusals.map((each) => ({ ...each, reason: "voted", chosen: "nobody" }) as const);
  expect([...refusalFaults(lies, played.truth)]).toHaveLength(lies.length);
});
