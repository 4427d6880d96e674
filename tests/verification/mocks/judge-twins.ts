/** Holds the answers of `status` on a twin against its truth, and against the contract of replies. */
import { type Verdict, verdictsOf } from "../../support/verdicts.ts";
import { ALARM, DOUBT, type Marks } from "./marks.ts";
import type { Twin } from "./twins.ts";

/** The verdicts at each second, or at each heartbeat if those are rarer. */
export function verdictsOfTwin({ recording, habits }: Twin): readonly Verdict[] {
  const stepMs = Math.max(1_000, habits.periodMs);
  const times = Array.from({ length: 100 }, (_, index) => (index + 1) * stepMs);
  return verdictsOf(recording, times);
}

/** The marks that fail the check come first. */
export function marksOfTwin({ habits, voters, silent, silentFrom }: Twin): Marks {
  const { naming, reports, periodMs } = habits;
  const keepsContract = naming === "documented" && reports === "all";
  const isMajority = (members: readonly string[]): boolean => 2 * members.length > voters;
  const silentAt = (at: number): readonly string[] => (at >= silentFrom ? silent : []);

  // By then five replies have come, and three calls have been missed over 5 s since the last.
  const learntAt = 7 * periodMs;
  const dueAt = Math.max(learntAt, silentFrom + Math.max(5_000, 2 * periodMs) + 3 * periodMs);
  const isDue = (at: number): boolean => silent.length > 0 && at > dueAt;
  const isUnchecked = ({ report }: Verdict, part: "majority" | "replies"): boolean =>
    report.uncheckedParts?.includes(part) === true;

  const isWronglyChecked = (verdict: Verdict): boolean =>
    verdict.isCalm &&
    isDue(verdict.at) &&
    !isUnchecked(verdict, isMajority(silent) ? "majority" : "replies");

  // The manual's exception: a silent follower goes on sending about one request for each call.
  const mimicsReplies =
    habits.isDeaf && habits.forwarders !== "none" && Math.abs(habits.requestEvery - 1) < 0.2;

  return {
    "false alarm": (verdict) => {
      const truth = silentAt(verdict.at);
      if (verdict.code === ALARM && truth.length === 0) return true;
      if (verdict.state === "no-writes" && !isMajority(truth)) return true;
      return blamedIn(verdict).some((name) => !truth.includes(name));
    },
    "contract broken": (verdict) => {
      if (!keepsContract || !isDue(verdict.at)) return false;
      const named = new Set([
        ...blamedIn(verdict),
        ...(silentFrom === 0 ? doubtedIn(verdict) : []),
      ]);
      if (verdict.code === ALARM && isMajority(silent)) return verdict.state !== "no-writes";
      return silent.some((name) => !named.has(name));
    },
    "wrong doubt": (verdict) => {
      if (verdict.code !== DOUBT || verdict.isCalm) return false;
      const named = doubtedIn(verdict);
      const count = `${named.length} of ${voters} voters, a majority`;
      if (
        isMajority(named)
          ? !verdict.sentence.includes(count)
          : verdict.sentence.includes("majority")
      ) {
        return true;
      }

      return keepsContract && named.some((name) => !silentAt(verdict.at).includes(name));
    },
    unproven: (verdict) => verdict.code === 0 && isUnchecked(verdict, "majority"),
    "wrongly called checked": (verdict) => !mimicsReplies && isWronglyChecked(verdict),
    "wrongly called unchecked": (verdict) => {
      const isShown = keepsContract && silent.length === 0 && verdict.at > learntAt;
      return isShown && (isUnchecked(verdict, "majority") || isUnchecked(verdict, "replies"));
    },
    "fooled by requests": isWronglyChecked,
    doubted: (verdict) => doubtedIn(verdict).some((name) => !silentAt(verdict.at).includes(name)),
    "left unchecked": ({ isCalm }, isLast) => isLast && silent.length > 0 && isCalm,
  };
}

function blamedIn({ problems }: Verdict): readonly string[] {
  return problems.flatMap(({ kind, members }) => (kind === "unreachable" ? members : []));
}

/** The followers that the sentence of a doubt names. */
function doubtedIn({ code, isCalm, sentence }: Verdict): readonly string[] {
  return code === DOUBT && !isCalm ? (sentence.match(/\bn[1-9]\b/g) ?? []) : [];
}
