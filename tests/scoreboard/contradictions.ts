/** The last lines of logs, as people paste them, may say less than the whole, but nothing else. */
import { timeOf } from "../support/server/true-outages.ts";
import { type Said, isExact, lasts } from "./answers.ts";
import { APART_MS } from "./judge-timeline.ts";

const fails = ({ status }: Said): boolean => status.state.startsWith("no-");

export function* contradictions(part: Said, whole: Said): Generator<string> {
  const { state, since, sentence } = part.status;
  const at = timeOf(part.status.at, 0);
  const endsAlike = timeOf(whole.status.at, 0) - at < 1_000;
  if (endsAlike && state !== "unknown" && whole.status.state !== "unknown") {
    const lacksMember = whole.problems.some((each) => lasts(each) && each.members.length > 0);
    if (fails(part) !== fails(whole) || (state === "healthy" && lacksMember)) {
      yield `"${sentence}", but all lines give "${whole.status.sentence}"`;
    }
  }

  const isLater = timeOf(since, 0) > timeOf(whole.status.since, Infinity) + APART_MS;
  if (state === "no-leader" && fails(whole) && isLater && isExact(sentence)) {
    yield `"${sentence}", but it began at ${whole.status.since}`;
  }

  // Each answer lists the leaders of one group, which need not be the same.
  for (const { name, from, until } of part.group === whole.group ? part.leaders : []) {
    const same = whole.leaders.findLast((each) => Date.parse(each.from) <= Date.parse(from) + 500);
    const end = same?.mayHaveLedOn ? undefined : (same?.untilLatest ?? same?.until);
    if (timeOf(until, at) > timeOf(end, Infinity) + APART_MS) yield `${name} leads after ${end}`;
  }

  for (const problem of part.problems.filter((each) => isExact(each.sentence))) {
    // A crash is an event, and no less true if there was one before.
    if (problem.sentence.includes("crashed at")) continue;
    const from = timeOf(problem.from, 0);

    const begun = whole.problems
      .filter(({ kind, until }) => kind === problem.kind && from <= timeOf(until, at))
      .map((each) => timeOf(each.from, 0))
      .filter((then) => then <= from + APART_MS);
    if (begun.length > 0 && begun.every((then) => then < from - APART_MS)) {
      yield `"${problem.sentence}", but it began earlier`;
    }
  }
}
