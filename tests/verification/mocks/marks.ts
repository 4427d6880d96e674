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
export const TOLERATED: ReadonlySet<string> = new Set([
  "fooled by requests",
  "doubted",
  "left unchecked",
]);

export const OF_SOUND: Marks = {
  "end with an alarm": ({ code }, isLast) => isLast && code === ALARM,
  "alarmed for a while": ({ code }) => code === ALARM,
  doubted: ({ code }) => code === DOUBT,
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
