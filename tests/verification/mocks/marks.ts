/** What a mock's verdicts can be marked for. */
import type { Verdict } from "../../support/verdicts.ts";
import { TURN_MS } from "./mock.ts";

export const DOUBT = 3;
export const ALARM = 4;
/** From this time on, a faulty mock must have an alarm. */
const DUE_MS = TURN_MS + 10_000;

/** Each mark says whether a verdict earns it. */
export type Marks = Readonly<Record<string, (verdict: Verdict, isLast: boolean) => boolean>>;

/** These marks are counted, but don't fail the check. */
const TOLERATED: ReadonlySet<string> = new Set(["fooled by requests", "doubted", "left unchecked"]);

/** The mocks of the whole check that are known to fail, each with its mark. */
const KNOWN_FAILURES: Readonly<Record<string, string>> = {
  // Replies take seconds, so some come after the next call. The stream then passes for a sample of
  // the replies, and the alarm comes late.
  "twins where some stop, seed 166": "contract broken",
  "twins where all stop, seed 166": "contract broken",
  "twins where all stop, seed 263": "contract broken",
  "twins where all stop, seed 326": "contract broken",
  "twins where all stop, seed 445": "contract broken",
  // No reply is reported, and regular requests at under half the pace of the calls pass for replies.
  "twins where some never reply, seed 379": "wrongly called checked",
};

type Outcome = "passed" | "failed" | "known" | "mended";

/** What this mark, or none, means for a mock. */
export function outcomeOf(title: string, seed: number, mark: string | undefined): Outcome {
  const known = KNOWN_FAILURES[`${title}, seed ${seed}`];
  if (mark === undefined || TOLERATED.has(mark)) return known === undefined ? "passed" : "mended";
  return mark === known ? "known" : "failed";
}

export const OF_SOUND: Marks = {
  "end with an alarm": ({ code }, isLast) => isLast && code === ALARM,
  "alarmed for a while": ({ code }) => code === ALARM,
  doubted: ({ code, isCalm }) => code === DOUBT && !isCalm,
};

export const OF_FAULTY: Marks = {
  missed: ({ at, code }) => at > DUE_MS && code !== ALARM,
  "alarmed too early": ({ at, code }) => at < TURN_MS && code === ALARM,
};

/** A mock gets only the first mark that any of its verdicts earns. */
export function firstMark(
  marks: Marks,
  verdicts: readonly Verdict[],
): { readonly mark: string; readonly verdict: Verdict } | undefined {
  for (const [mark, isEarned] of Object.entries(marks)) {
    const verdict = verdicts.find((each) => isEarned(each, each === verdicts.at(-1)));
    if (verdict !== undefined) return { mark, verdict };
  }
  return undefined;
}
