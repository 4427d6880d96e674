/** Judges an answer by what is known of its input. */
import { type Answer, type Said, type SaidProblem, isEffect, lasts } from "./answers.ts";
import { type Mark, QUESTIONS, type Question, type Grade } from "./marks.ts";

/** A problem is `KIND` or `KIND:MEMBER`, and `a|b` is either. */
export interface CaseTruth {
  readonly state?: string;
  /** Who leads at the end. */
  readonly leads?: readonly string[];
  /** `TERM:NAME,…`: all leaders, or the last ones. */
  readonly leaders?: string;
  readonly lastLeaders?: string;
  /** The time of day by which the leader of each term has stopped leading. */
  readonly endsBy?: Readonly<Record<string, string>>;
  /** The first cause. */
  readonly first?: string;
  /** `CAUSE:CULPRIT` of the last election. */
  readonly election?: string;
  /** Some of the problems. */
  readonly problems?: readonly string[];
  /** All problems that last, and all that have ended, but for those that `may` be told too. */
  readonly ongoing?: readonly string[];
  readonly ended?: readonly string[];
  readonly may?: readonly string[];
  readonly members?: number;
  /** Patterns for the text. Each of `never` stands for a false claim about its question. */
  readonly says?: string;
  readonly never?: Readonly<Partial<Record<Question, string>>>;
}

export function* judgeCase(truth: CaseTruth, { said, text }: Answer): Generator<Mark> {
  const { state, sentence } = said.status;
  if (truth.state !== undefined) {
    const verdict = verdictOf(state === "unknown" ? undefined : state, truth.state);
    yield ["state", verdict, `${state}, for ${truth.state}: ${sentence}`];
  }

  yield* ofLeaders(truth, said);
  yield* ofCause(truth, said);
  yield* ofProblems(truth, said);

  if (truth.members !== undefined) {
    const count = said.members.length === 0 ? undefined : String(said.members.length);
    yield ["counts", verdictOf(count, String(truth.members)), `${count} members`];
  }

  if (truth.says !== undefined) {
    yield ["details", new RegExp(truth.says, "i").test(text) ? "right" : "unsaid", truth.says];
  }

  for (const question of QUESTIONS) {
    const pattern = truth.never?.[question];
    const claim = pattern === undefined ? null : new RegExp(pattern, "i").exec(text);
    if (claim !== null) yield [question, "false", `says "${claim[0].slice(0, 160)}"`];
  }
}

function verdictOf(said: string | undefined, either: string): Grade {
  if (said === undefined) return "unsaid";
  return either.split("|").includes(said) ? "right" : "false";
}

function ofList(said: readonly string[], real: readonly string[]): Mark {
  const isPart = said.every((each) => real.includes(each));
  const verdict = said.join() === real.join() ? "right" : isPart ? "unsaid" : "false";
  return ["leader", verdict, `${said.join() || "nobody"}, for ${real.join() || "nobody"}`];
}

function* ofLeaders(truth: CaseTruth, { leaders }: Said): Generator<Mark> {
  const leaderships = leaders.map(({ term, name }) => `${term ?? "?"}:${name}`);
  const leading = leaders.filter(lasts).map(({ name }) => name);
  const last = truth.lastLeaders?.split(",");
  if (truth.leads !== undefined) yield ofList(leading.toSorted(), truth.leads);
  if (truth.leaders !== undefined) yield ofList(leaderships, truth.leaders.split(","));
  if (last !== undefined) yield ofList(leaderships.slice(-last.length), last);

  for (const { term, until, untilLatest = until } of leaders) {
    const end = untilLatest?.slice(11, 19) ?? "the end";
    const latest = truth.endsBy?.[String(term)];
    if (latest !== undefined && end > latest) yield ["leader", "false", `term ${term} to ${end}`];
  }
}

function partsOf(problem: string): readonly [kinds: string, members: string] {
  const [kinds = "", ...members] = problem.split(":");
  return [kinds, members.join(":")];
}

function fits({ kind, members }: Pick<SaidProblem, "kind" | "members">, real: string): boolean {
  const [kinds, names] = partsOf(real);
  const isNamed = names === "" || names.split("|").some((name) => members.includes(name));
  return isNamed && kinds.split("|").includes(kind);
}

function* ofCause(truth: CaseTruth, { problems, elections }: Said): Generator<Mark> {
  if (truth.first !== undefined) {
    const [kinds, names] = partsOf(truth.first);
    const isAside = (each: SaidProblem) =>
      isEffect(each) || truth.may?.some((one) => fits(each, one));
    const first = problems.find((each) => !isAside(each) || fits(each, kinds));
    const statement = `${first?.kind ?? "nothing"}, for ${truth.first}: ${first?.sentence ?? ""}`;
    const blamed = first?.members.find((name) => names.split("|").includes(name));
    yield ["cause", verdictOf(first?.kind, kinds), statement];
    if (names !== "") yield ["culprit", verdictOf(blamed ?? first?.members[0], names), statement];
  }

  if (truth.election !== undefined) {
    const [causes, names] = partsOf(truth.election);
    const { cause, culprit, reason = "no election" } = elections.at(-1) ?? {};
    yield ["cause", verdictOf(cause, causes), `for ${causes}: ${reason}`];
    if (names !== "") yield ["culprit", verdictOf(culprit, names), `for ${names}: ${reason}`];
  }
}

function* ofProblems(truth: CaseTruth, { problems }: Said): Generator<Mark> {
  const lists = [
    ["problems", problems],
    ["ongoing", problems.filter(lasts)],
    ["ended", problems.filter((each) => !lasts(each))],
  ] as const;
  for (const [list, told] of lists) {
    const real = truth[list];
    for (const one of real ?? []) {
      const isTold = told.some((each) => fits(each, one) && each.evidence.length > 0);
      yield ["details", isTold ? "right" : "unsaid", `${list}: ${one}`];
    }

    if (real === undefined || list === "problems") continue;
    const allowed = [...real, ...(truth.may ?? [])];
    for (const { kind, members, sentence } of told) {
      const isTrue = (name: string) => allowed.some((one) => fits({ kind, members: [name] }, one));
      if (!(members.length > 0 ? members : [""]).every(isTrue)) {
        yield ["details", "false", `${list} ${kind}: ${sentence}`];
      }
    }
  }
}
