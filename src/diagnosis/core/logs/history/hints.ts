/** Decides which signs are strong enough to draw conclusions from. */
import { mapSome, only } from "../../../../core/base/index.ts";
import { KINDS, type ProblemKind } from "../../../../core/problems/index.ts";
import type { Coverage } from "../place/coverage.ts";
import { type Sign, isHint } from "../read/signs/sign.ts";
import { QUIET_MS } from "../read/times.ts";
import { type TimedSign, plainSign } from "../read/records/sign-record.ts";
import { around } from "./fact-index.ts";

/**
 * Rule 8: a hint counts only where nothing stronger explains the trouble, and a symptom only where
 * nothing else tells of any.
 */
export function tellingSigns(
  signs: readonly TimedSign[],
  showsLeader: boolean,
  coverage: ReadonlyMap<string, Coverage>,
): readonly TimedSign[] {
  const all = only(withoutClosingNoise(signs), ({ sign }) => !(sign.needsNoLeader && showsLeader));
  if (!all.some(({ sign }) => isHint(sign))) return all;
  const wouldTell = showsLeader && wouldStateTrouble(coverage);
  const troubles = all.map(({ sign }) => sign).filter(isTrouble);
  const hasMore = troubles.some(({ basis }) => basis !== "symptom");
  // That a member has stopped, or has no leader, is what needs explaining.
  const causes = troubles.filter(
    (sign) => !isHint(sign) && sign.kind !== "no-majority" && sign.detail !== "shutdown",
  );
  const stated = new Set(causes.map(({ kind }) => kind));
  // A rejected certificate may be why a peer is out of reach.
  const isOutOfReach = stated.delete("unreachable");
  const isNeeded = ({ basis, kind }: Sign): boolean =>
    basis === "symptom" ? !hasMore : stated.size === 0 && (!isOutOfReach || kind === "certificate");
  return mapSome(all, (timed): TimedSign | undefined => {
    const { sign } = timed;
    if (!isHint(sign) || (!wouldTell && isNeeded(sign))) return timed;
    // The other end of a rejection, or a measurement, still adds to a stronger line.
    const adds = KINDS[sign.kind as ProblemKind].fault !== undefined || sign.forMs !== undefined;
    if (!adds || !stated.has(sign.kind)) return undefined;
    return { ...plainSign(timed), sign: { ...sign, basis: "supporting" } };
  });
}

/** Logs that show a start, or some minutes, would have more than a hint of any trouble. */
export function wouldStateTrouble(coverage: ReadonlyMap<string, Coverage>): boolean {
  const all = [...coverage.values()].flatMap(({ timeRanges }) => timeRanges);
  return all.some(({ from, to, beginsWithStart }) => beginsWithStart || to - from > QUIET_MS);
}

function isTrouble({ kind, basis, isOver }: Sign): boolean {
  return kind in KINDS && basis !== "supporting" && !isOver;
}

/** A member that closes its connections, as at a shutdown, doesn't know its peers for a moment. */
function withoutClosingNoise(signs: readonly TimedSign[]): readonly TimedSign[] {
  const closings = signs.filter(({ sign }) => sign.detail === "closes");
  const isClosing = (by: string, at: number): boolean =>
    around(closings, at).some((each) => each.by === by);
  return only(
    signs,
    ({ sign, by, at, lastAt }) =>
      !(sign.detail === "or behind" && isClosing(by, at) && isClosing(by, lastAt)),
  );
}
