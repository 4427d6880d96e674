/** One trial of a law: changes an input, and finds the false claims that its answer gains. */
import { type Build, ask } from "../answers.ts";
import { filesOf, lotOf } from "../corpus.ts";
import { type Cut, judgeEndsAndMembers, judgeTimeline } from "../judge-timeline.ts";
import type { Mark } from "../marks.ts";
import { CHANGES, type Changed, type Draw } from "./changes.ts";
import { isExcused } from "./excuses.ts";

interface Outcome {
  readonly changed: Changed;
  /** The new false claims, including the excused ones. */
  readonly added: readonly Mark[];
  readonly excused: readonly Mark[];
}

/** The arguments that repeat a trial. They also seed its change. */
export function nameOfTrial(law: string, seed: string, input: string): string {
  return `${law} --seed ${seed} --only ${input}`;
}

/** Undefined if the law finds nothing to change. */
export async function runTrial(
  build: Build,
  law: string,
  trial: string,
  cut: Cut,
): Promise<Outcome | undefined> {
  const changed = CHANGES[law]!(cut.lines, drawFor(trial));
  if (changed === undefined) return undefined;

  const claims = await addedClaims(build, cut, changed.lines);
  const added = claims.filter(([question]) => changed.questions?.includes(question) ?? true);
  return { changed, added, excused: added.filter((mark) => isExcused(mark, cut, changed)) };
}

function drawFor(trial: string): Draw {
  let drawn = 0;
  return (count) => {
    drawn += 1;
    return lotOf(`${trial} ${drawn}`) % count;
  };
}

/** A question that the unchanged input already gets wrong is the scoreboard's to count. */
async function addedClaims(build: Build, cut: Cut, lines: Cut["lines"]): Promise<readonly Mark[]> {
  const after = await falseClaims(build, { ...cut, lines });
  const before = after.length === 0 ? [] : await falseClaims(build, cut);
  return after.filter(([question]) => before.every(([known]) => known !== question));
}

async function falseClaims(build: Build, cut: Cut): Promise<readonly Mark[]> {
  const { said } = await ask(build, filesOf(cut.lines));
  const marks = [...judgeTimeline(cut, said), ...judgeEndsAndMembers(cut, said)];
  return marks.filter(([, verdict]) => verdict === "false");
}
