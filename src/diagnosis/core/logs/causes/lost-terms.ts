/** Turns the starts in a lower term into findings of lost data. */
import { during, groupBy } from "#viewer/core/base/index.ts";
import { type ProblemFinding, changeBy } from "#workbench/core/problems/index.ts";
import type { Evidence } from "#viewer/core/protocol/index.ts";
import { lastEnd } from "../history/links.ts";
import type { LogHistory, StatedTerm } from "../history/log-history.ts";
import { type Lookup, unlessOngoing } from "../history/lookup.ts";
import { wordingOf } from "../read/records/wording.ts";
import { RETRY_MS } from "../read/times.ts";
import { quoted } from "./evidence.ts";

/**
 * Adds one finding for each such start, however many groups it concerns. If a line already states
 * that the member lost its data, that finding gets the terms instead.
 */
export function withLostTerms(
  found: readonly ProblemFinding[],
  { history }: Lookup,
): readonly ProblemFinding[] {
  let all = found;
  const starts = groupBy(history.termDrops, ({ member, startedAt }) => `${member} ${startedAt}`);
  for (const own of starts.values()) {
    const [{ member, group, startedAt, before, after }] = own;
    const termDrop = { before, after, group, groups: own.length };
    const near = during(found, startedAt, after.at + RETRY_MS);

    // A forced cluster may have been given other data on purpose.
    const isOwn = ({ members }: ProblemFinding): boolean => members.includes(member);
    if (near.some((each) => each.kind === "forced-cluster" && isOwn(each))) continue;

    const stated = near.find((each) => each.kind === "lost-data" && isOwn(each));
    if (stated !== undefined) {
      all = all.map((each) => (each === stated ? { ...each, termDrop } : each));
      continue;
    }

    const until = lastEnd(own.map((drop) => ({ from: startedAt, until: drop.until })));
    all = all.concat({
      kind: "lost-data",
      detail: "term",
      members: [member],
      from: after.at,
      began: changeBy(after.at),
      until: unlessOngoing(until),
      count: own.length,
      confidence: "probable",
      effect: "risk",
      termDrop,
      evidence: [before, after].map((line) => evidenceOfTerm(line, history)),
    });
  }

  return all;
}

function evidenceOfTerm(stated: StatedTerm, history: LogHistory): Evidence {
  const { file, line, at, text, said } = stated;
  if (text === undefined || said === undefined) return { file, line, at, text: "" };
  return quoted({ file, line, ...wordingOf(text, said, undefined) }, at, history);
}
