/** What the graph shows of the problems that last: a line under names, and failing links. */
import { memoizeWeak } from "../../base/index.ts";
import { worstFirst } from "../../stream/analysis/index.ts";
import type { Problem } from "../../stream/protocol/index.ts";
import type { PicturedProblems } from "../scene/index.ts";
import { composeFailingLinks } from "./failing-links.ts";
import { explainsAbsence, problemLabel } from "./problem-look.ts";

/** The same object for the same list; undefined for an empty one. */
export const picturedProblems = memoizeWeak(pictureProblems);

function pictureProblems(lasting: readonly Problem[]): PicturedProblems | undefined {
  if (lasting.length === 0) return undefined;
  const problems = worstFirst(lasting);
  // The line between two sides stands for the many links that would cross it.
  const links = problems.flatMap((each) =>
    each.sides && each.members.length > 1 ? [] : each.links,
  );
  // If a member has several entries, the map keeps the last.
  const lines = problems.toReversed().flatMap((problem) => {
    const explainsDown = problem.effect === "no-vote";
    const line = { text: problemLabel(problem), explainsDown, hasCause: explainsAbsence(problem) };
    return problem.members.map((uuid) => [uuid, line] as const);
  });
  return {
    lines: new Map(lines),
    composeLinks: (scene, picture) => composeFailingLinks(links, scene, picture),
  };
}
