/** What lines say was so with a member, and from when to when: a full disk, a wrong address. */
import { groupBy } from "../../../base/index.ts";
import { KINDS, type ProblemKind, changeBetween, changeBy } from "../../../diagnosis/index.ts";
import { silenceTells, stretchAt } from "../../place/coverage.ts";
import { isHint } from "../../read/signs/sign.ts";
import { NOTICE_MS, QUIET_MS, RETRY_MS } from "../../read/times.ts";
import { fadingMs, overAt } from "./condition-ends.ts";
import { linesOf } from "./condition-lines.ts";
import type { BlamedSign, Condition } from "../log-history.ts";
import type { Lookup } from "../lookup.ts";

/** If it comes back within this time, it was not over. */
const RELAPSE = { rejoined: RETRY_MS, moment: NOTICE_MS, said: QUIET_MS, quiet: QUIET_MS };

export function conditionsIn(lookup: Lookup): readonly Condition[] {
  return (Object.keys(KINDS) as ProblemKind[]).flatMap((kind) =>
    [...groupBy(linesOf(kind, lookup), ({ member }) => member).values()].flatMap((own) =>
      spansOf(kind, own, lookup),
    ),
  );
}

function spansOf(
  kind: ProblemKind,
  all: readonly BlamedSign[],
  lookup: Lookup,
): readonly Condition[] {
  const spans: Condition[] = [];
  const relapseMs = RELAPSE[KINDS[kind].ends];
  let [first, lasts] = [0, false];
  for (const [index, line] of all.entries()) {
    const { isOver, isLasting, isFatal } = line.sign;
    lasts ||= isLasting === true || isFatal === true;
    const nextAt = all[index + 1]?.at ?? Infinity;
    if (!isOver && nextAt <= line.at + relapseMs) continue;
    const until = isOver ? line.at : overAt(kind, line, lasts, lookup);
    // Where no leader shows, a pause between two complaints is no sign that the member had joined.
    const isPause =
      until === line.lastAt && KINDS[kind].ends === "rejoined" && lookup.reigns.length === 0;
    if (!isOver && nextAt < Infinity && (isPause || nextAt <= until + relapseMs)) continue;
    const [head, ...rest] = all.slice(first, isOver ? index : index + 1);
    if (head !== undefined) spans.push(...spanOf(kind, [head, ...rest], until, lookup));
    [first, lasts] = [index + 1, false];
  }
  return spans;
}

function spanOf(
  kind: ProblemKind,
  lines: Condition["lines"],
  until: number,
  lookup: Lookup,
): readonly Condition[] {
  const signs = lines.map(({ sign }) => sign).filter(({ basis }) => basis !== "supporting");
  if (signs.length === 0) return [];
  // Whatever the cause, a process that has exited has exited.
  const isStated = signs.some((sign) => sign.basis === undefined || (isHint(sign) && sign.isFatal));
  const [{ member, by, at, sign }, last] = [lines[0], lines.at(-1) ?? lines[0]];
  // A slow write is logged when it ends.
  const earliest = (kind === "slow-disk" ? lines : []).reduce(
    (first, line) => Math.min(first, line.at - (line.sign.forMs ?? 0)),
    at,
  );
  const from = Math.max(earliest, lookup.begin);
  const log = lookup.history.coverage.get(by);
  // The start that the log shows may not be the first that has failed.
  const isFirst =
    !(kind === "not-joined" && (sign.needsNoLeader || sign.detail === "alone")) &&
    (stretchAt(log, at)?.beginsWithStart === true ||
      silenceTells(log, from - (lookup.reigns.length > 0 ? NOTICE_MS : QUIET_MS), at));
  const isEvent = !KINDS[kind].repeats && (isStated || KINDS[kind].ends !== "said");
  const isExact =
    signs.some(({ isFatal }) => isFatal) || (from === earliest && (isEvent || isFirst));
  const began = sign.isUndated
    ? changeBetween(at > lookup.begin ? at : -Infinity, Infinity)
    : changeBy(from, isExact);
  const basis = isStated ? "stated" : signs.every(isHint) ? "hinted" : "inferred";
  const fadesAt = last.lastAt + fadingMs(kind, last);
  return [{ kind, member, from, began, until, lastAt: last.lastAt, fadesAt, basis, lines }];
}
