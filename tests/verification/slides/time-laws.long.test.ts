/** No slide knows its future or another replay's past, and the laws notice one that does. */
import { expect, it } from "vitest";
import { findFaults } from "./judge.ts";
import { pressAll } from "./presses.ts";
import { slidesOf } from "./read-screen.ts";
import type { Member, Slide } from "./screen.ts";

/** The slides of the last replay of each kind. */
function play(...presses: readonly string[]) {
  const { watcher } = pressAll(1, presses);
  const offers = [...watcher.offers()];
  return (kind: string) =>
    slidesOf(watcher.page, offers.findLast((offer) => offer.kind === kind)!.replay);
}

const withMembers = (slide: Slide, change: (member: Member) => Partial<Member>): Slide => ({
  ...slide,
  members: slide.members.map((member) => ({ ...member, ...change(member) })),
});
const lawsBrokenBy = (...slides: readonly Slide[]) => findFaults(slides).map(({ law }) => law);

const afterSplit = play("crash", "restart", "split");
const election = afterSplit("election");
const [cause, race, request] = election as [Slide, Slide, Slide];
const win = election.at(-1)!;

it("lets the timers of a race run on", () => {
  const timers = (slide: Slide) => slide.members.flatMap(({ timer }) => timer ?? []);
  expect(race.sentence).toContain("runs out first");
  expect(timers(request).length).toBeGreaterThan(1);
  expect(findFaults(election)).toEqual([]);

  const refilled = withMembers(request, ({ timer }) => ({ timer: timer && 1 }));
  expect(lawsBrokenBy(race, refilled)).toContain("refill");
});

it("opens an election without the votes of the one before", () => {
  expect(cause.sentence).toContain("cut off");
  expect(cause.members.flatMap(({ votedFor }) => votedFor ?? [])).toEqual([]);

  const leader = cause.members.find(({ role }) => role === "leader")!;
  expect(lawsBrokenBy(withMembers(cause, () => ({ votedFor: leader.name })))).toContain("vote");
});

it("tells a screen reader who voted only with the win", () => {
  expect(election.slice(0, -1).flatMap(({ spoken }) => spoken)).toEqual([]);
  expect(win.spoken).toEqual([expect.stringMatching(/^node-\d and node-\d voted for node-\d\.$/)]);

  const winner = win.members.find(({ ring }) => ring)!;
  expect(lawsBrokenBy({ ...request, spoken: win.spoken })).toContain("spoken");
  expect(lawsBrokenBy({ ...request, spoken: [`${winner.name} leads`] })).toContain("spoken");
});

it("draws entries on their way only once they are sent", () => {
  const slides = afterSplit("return");
  const [lacks, sends] = slides as [Slide, Slide];
  const isComing = ({ members }: Slide) =>
    members.some(({ cells }) => cells.some(({ state }) => state === "coming"));
  expect([lacks, sends].map(isComing)).toEqual([false, true]);
  expect(findFaults(slides)).toEqual([]);

  expect(lawsBrokenBy({ ...lacks, members: sends.members })).toContain("coming");
});

it("calls no write lost before its leader has it", () => {
  const { watcher } = pressAll(2, ["split", "^write"], true);
  const { replay } = [...watcher.offers()].find(
    (offer) => offer.replay.type === "write" && offer.replay.entry.index === 4,
  )!;
  const slides = slidesOf(watcher.page, replay);
  const [appends, sends] = slides as [Slide, Slide];
  const fateIn = ({ table }: Slide) => table.find(({ value }) => value === "3")?.happened;
  expect([appends, sends].map(fateIn)).toEqual(["uncommitted", "uncommitted"]);
  expect(findFaults(slides)).toEqual([]);

  const table = appends.table.map((row) =>
    row.value === "3" ? { ...row, happened: "lost" } : row,
  );
  expect(lawsBrokenBy({ ...appends, table })).toContain("fate");
  expect(lawsBrokenBy({ ...appends, table }, sends).filter((law) => law === "fate")).toHaveLength(
    2,
  );
});
