/**
 * Turns ongoing problems into what the graph shows of them: a line under members' names, and
 * failing links.
 */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import { worstFirst } from "../../stream/analysis/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { PicturedProblems } from "#viewer/core/picture/scene/index.ts";
import { composeFailingLinks } from "./failing-links.ts";
import { explainsAbsence, problemLabel } from "./problem-look.ts";

/**
 * Returns what the graph shows of a list of problems, or undefined for an empty list. The result is
 * cached for each list.
 */
export const picturedProblems = memoizeWeak(pictureProblems);

function pictureProblems(ongoing: readonly Problem[]): PicturedProblems | undefined {
  if (ongoing.length === 0) return undefined;
  const problems = worstFirst(ongoing);

  // A split gets no failing links. The line between its sides stands for the many that would cross
  // it.
  const links = problems.flatMap((each) =>
    each.sides && each.members.length > 1 ? [] : each.links,
  );

  // List the worst problem last, so that it wins in the map if a member has several.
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
