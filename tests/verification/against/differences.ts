/** Says how two answers to one input differ, and gives each difference a kind. */
import type { Answer } from "./answer.ts";
import { type Mistake, type Part, type Truth, mistakesIn } from "./mistakes.ts";

interface Difference {
  /** What changed and in which direction, without names or times. */
  readonly kind: string;
  readonly part: Part;
  readonly detail: string;
}

type Item = Readonly<Record<string, string | number | readonly string[] | undefined>>;

/**
 * Where the truth shows that a part of the answer became wrong or right, that one difference stands
 * for all in that part.
 */
export function differencesOf(before: Answer, after: Answer, truth?: Truth): readonly Difference[] {
  const plain = plainDifferences(before, after);
  if (truth === undefined) return plain;

  const old = mistakesIn(before, truth);
  const now = mistakesIn(after, truth);

  const differenceOf = ({ kind, part, about }: Mistake, prefix: string): Difference => ({
    kind: `${prefix}${kind}`,
    part,
    detail: about || `${verdictText(before)} → ${verdictText(after)}`,
  });

  const judged = [
    ...without(now, old).map((mistake) => differenceOf(mistake, "new: ")),
    ...without(old, now).map((mistake) => differenceOf(mistake, "corrected: ")),
  ];

  return [...judged, ...plain.filter(({ part }) => !judged.some((each) => each.part === part))];
}

function verdictText({ exits, state }: Answer): string {
  return `${exits["status"]} (${state})`;
}

function without<T>(items: readonly T[], others: readonly T[]): readonly T[] {
  const left = others.map((other) => JSON.stringify(other));
  return items.filter((item) => {
    const index = left.indexOf(JSON.stringify(item));
    if (index >= 0) left.splice(index, 1);
    return index < 0;
  });
}

function plainDifferences(before: Answer, after: Answer): readonly Difference[] {
  const ofWord = (name: string, old: unknown, now: unknown): readonly Difference[] =>
    old === now
      ? []
      : [{ kind: `${name} ${String(old)} → ${String(now)}`, part: "verdict", detail: "" }];

  const kinds = new Set([...before.problems, ...after.problems].map(({ kind }) => kind));
  return [
    ...Object.entries(after.exits).flatMap(([command, code]) =>
      ofWord(`exit code of ${command}`, before.exits[command], code),
    ),
    ...ofWord("state", before.state, after.state),
    ...ofFields("status", "leaders", { leaders: before.leaders }, { leaders: after.leaders }),
    ...ofLists("leadership", "leaders", "name", before.leaderships, after.leaderships),
    ...ofLists("election", "elections", "winner", before.elections, after.elections),
    ...[...kinds].flatMap((kind) => {
      const problemsIn = ({ problems }: Answer): readonly Item[] =>
        problems.filter((problem) => problem.kind === kind);
      return ofLists(
        `problem ${kind}`,
        "verdict",
        "members",
        problemsIn(before),
        problemsIn(after),
      );
    }),
  ];
}

/** Items that have changed are paired in their order, if they agree in the field `key`. */
function ofLists(
  name: string,
  part: Part,
  key: string,
  before: readonly Item[],
  after: readonly Item[],
): readonly Difference[] {
  const added = [...without(after, before)];
  const changes = without(before, after).flatMap((old) => {
    const index = added.findIndex((item) => String(item[key]) === String(old[key]));
    if (index < 0) return { kind: `${name} dropped`, part, detail: JSON.stringify(old) };
    return ofFields(name, part, old, added.splice(index, 1)[0]!);
  });

  return [
    ...changes,
    ...added.map((item) => ({ kind: `${name} added`, part, detail: JSON.stringify(item) })),
  ];
}

function ofFields(name: string, part: Part, before: Item, after: Item): readonly Difference[] {
  return Object.keys({ ...before, ...after }).flatMap((field) => {
    const old = JSON.stringify(before[field]) ?? "none";
    const now = JSON.stringify(after[field]) ?? "none";
    if (old === now) return [];
    return {
      kind: `${name}: ${field} ${directionOf(field, before[field], after[field])}`,
      part: field === "candidates" || field === "votes" ? field : part,
      detail: `${old} → ${now}`,
    };
  });
}

function directionOf(field: string, old: Item[string], now: Item[string]): string {
  if (old === undefined) return "added";
  if (now === undefined) return "dropped";
  if (typeof old === "object" && typeof now === "object") {
    if (without(old, now).length === 0) return "added";
    return without(now, old).length === 0 ? "dropped" : "replaced";
  }
  if (["at", "from", "until"].includes(field)) return shiftOf(msOf(now) - msOf(old));
  if (typeof old === "number") return Number(now) < old ? "lower" : "higher";
  return field === "culprit" ? "replaced" : `${String(old)} → ${String(now)}`;
}

function msOf(time: Item[string]): number {
  return typeof time === "number" ? time : Date.parse(`2000-${String(time)}`);
}

function shiftOf(ms: number): string {
  return `${Math.abs(ms) < 1_000 ? "under a second " : ""}${ms < 0 ? "earlier" : "later"}`;
}
