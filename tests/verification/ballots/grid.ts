/** Turns a scene of the grid into a trial of the ballot table. */
import type { TrueMoment } from "../faults/lectures/true-past.ts";
import { type Habits, MINOR, OTHER_MINOR, drawHabits, losesLeader } from "../grid/habits.ts";
import { randomOf } from "../grid/random.ts";
import { buildScene } from "../grid/scene.ts";
import { Script } from "../grid/script.ts";
import { messagesIn } from "../laws/stream.ts";
import { MOMENT_MS, Rounds, type Trial } from "./truth.ts";

const SCENES = 24;

/** Scenes in which the leader is lost, each with minor habits of its own. */
export function drawScenes(seed: number): readonly Habits[] {
  const random = randomOf(`ballots ${seed}`);
  const oneOf = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;

  return Array.from({ length: SCENES }, (_, index) => {
    const lists = Object.entries<readonly unknown[]>(index % 2 === 0 ? MINOR : OTHER_MINOR);
    const minor = Object.fromEntries(lists.map(([habit, all]) => [habit, [oneOf(all)]]));
    // Without votes there is no table.
    const { drawn } = drawHabits({ ...MINOR, ...minor, votes: ["reported"] }, 1, seed);
    return oneOf(drawn.filter(losesLeader));
  });
}

/** n0 leads term 1, and each candidacy begins a term. */
export function sceneTrial(habits: Habits, seed: number): Trial {
  const { frames, sent, faultAt, wonAt, wokeAt, endAt } = buildScene(habits, seed);
  const { members, stopped, campaigns, cameAt } = new Script(habits, seed);
  const freezes = habits.story === "leader freezes";

  const rounds = new Rounds();
  const until = freezes ? wokeAt + 10 : losesLeader(habits) ? faultAt : Infinity;
  rounds.of(1).win = { member: "n0", at: -Infinity, until };
  for (const [index, { at, candidate, voters }] of campaigns.entries()) {
    const votes = voters.map((voter) => ({ at: at - cameAt, voter, candidate, isCounted: true }));
    rounds.of(index + 2).votes.push(...votes);
  }
  if (wonAt < Infinity) rounds.of(2).win = { member: "n1", at: wonAt, until: Infinity };

  const momentAt = (at: number): TrueMoment => {
    const away = at >= faultAt && at < wokeAt ? stopped : [];
    const { listed = {} } = sent.findLast((each) => each.at <= at) ?? {};
    const none = new Map<string, number>();
    return {
      at,
      voters: members,
      running: members.filter((each) => !away.includes(each)),
      frozen: freezes ? away : [],
      cuts: new Set(),
      claimants: [
        ...(at < until && !away.includes("n0") ? ["n0"] : []),
        at >= wonAt ? ["n1"] : [],
      ].flat(),
      // Some exporters list a dead leader as one for ever, and have no heartbeats to miss.
      lingering: members.filter((each) => listed[each] === "leader"),
      terms: new Map(members.map((each) => [each, at >= wonAt && each !== "n0" ? 2 : 1])),
      commits: none,
      logEnds: none,
    };
  };

  const length = Math.ceil((endAt + cameAt) / MOMENT_MS) + 1;
  return {
    stream: frames.map(({ at, text }) => ({ at, messages: messagesIn(text) })),
    rounds,
    preVotes: new Rounds(),
    moments: Array.from({ length }, (_, index) => momentAt(index * MOMENT_MS - cameAt)),
    handovers: [],
    delayMs: habits.beat + 1_000,
    isDownVague: true,
  };
}
