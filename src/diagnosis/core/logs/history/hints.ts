/** Decides which signs are strong enough to draw conclusions from. */
import { mapSome, only } from "#viewer/core/base/index.ts";
import { KINDS, type ProblemKind } from "#workbench/core/problems/index.ts";
import type { Coverage } from "../place/coverage.ts";
import { type Sign, isHint } from "../read/sign.ts";
import { QUIET_MS } from "../read/times.ts";
import { type TimedSign, plainSign } from "../read/records/sign-record.ts";
import { around } from "./fact-index.ts";

/**
 * Drops the weak signs that aren't needed (rule 8). A hint is kept only if nothing stronger
 * explains the trouble, and a symptom only if nothing else shows any trouble.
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

  // A shutdown or a lost majority isn't a cause: it is what needs explaining.
  const causes = troubles.filter(
    (sign) => !isHint(sign) && sign.kind !== "no-majority" && sign.detail !== "shutdown",
  );
  const stated = new Set(causes.map(({ kind }) => kind));

  // An unreachable peer doesn't rule out a hint about a certificate, which may be the reason.
  const isOutOfReach = stated.delete("unreachable");
  const isNeeded = ({ basis, kind }: Sign): boolean =>
    basis === "symptom" ? !hasMore : stated.size === 0 && (!isOutOfReach || kind === "certificate");

  return mapSome(all, (timed): TimedSign | undefined => {
    const { sign } = timed;
    if (!isHint(sign) || (!wouldTell && isNeeded(sign))) return timed;
    // Keep a hint as support for a stronger sign if it has a duration or a rejection's other side.
    const adds = KINDS[sign.kind as ProblemKind].fault !== undefined || sign.forMs !== undefined;
    if (!adds || !stated.has(sign.kind)) return undefined;
    return { ...plainSign(timed), sign: { ...sign, basis: "supporting" } };
  });
}

/**
 * Whether a log is complete enough to state any real trouble: it has a start, or several minutes.
 */
export function wouldStateTrouble(coverage: ReadonlyMap<string, Coverage>): boolean {
  const all = [...coverage.values()].flatMap(({ timeRanges }) => timeRanges);
  return all.some(({ from, to, beginsWithStart }) => beginsWithStart || to - from > QUIET_MS);
}

function isTrouble({ kind, basis, isOver }: Sign): boolean {
  return kind in KINDS && basis !== "supporting" && !isOver;
}

/** Drops the "unknown peer" errors that a member briefly logs while it closes its connections. */
function withoutClosingNoise(signs: readonly TimedSign[]): readonly TimedSign[] {
  const closings = signs.filter(({ sign }) => sign.detail === "closes");
  const isClosing = ({ by, source }: TimedSign, at: number): boolean =>
    around(closings, at).some((each) => each.by === by || each.source === source);

  return only(
    signs,
    (timed) =>
      !(
        timed.sign.detail === "or behind" &&
        isClosing(timed, timed.at) &&
        isClosing(timed, timed.lastAt)
      ),
  );
}
