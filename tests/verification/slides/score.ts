/** Counts and prints the replays that break a law, and names the file of the committed counts. */
import type { Total } from "../faults/score-file.ts";
import type { Fault, Verdict } from "./judge.ts";

/** `screen` and `member` count the replays that break such a law. `member` includes `moment`. */
export type Tally = Readonly<Record<"replays" | "slides" | "screen" | "member", number>>;

export const COMMITTED_SCORE = {
  file: new URL("score.json", import.meta.url),
  totals: (["replays", "screen", "member"] as const).map((name): Total<Tally> => ({
    name,
    isMoreBetter: name === "replays",
    of: (tallies) => tallies.reduce((sum, tally) => sum + tally[name], 0),
  })),
};

/** A replay that looks the same in several trials counts once, for the first. */
export function distinct(verdicts: readonly Verdict[]): readonly Verdict[] {
  return [...Map.groupBy(verdicts, ({ key }) => key).values()].map(([first]) => first!);
}

export function tallyOf(verdicts: readonly Verdict[]): Tally {
  const isOfStates = ({ law }: Fault): boolean => law === "member" || law === "moment";
  return {
    replays: verdicts.length,
    slides: verdicts.reduce((sum, { slides }) => sum + slides, 0),
    screen: verdicts.filter(({ faults }) => !faults.every(isOfStates)).length,
    member: verdicts.filter(({ faults }) => faults.some(isOfStates)).length,
  };
}

/** Prints examples of each kind of fault, and the slides of those whose law begins with `show`. */
export function printFaults(
  verdicts: readonly Verdict[],
  examples: number,
  show: string | undefined,
): void {
  const found = verdicts.flatMap((verdict) => verdict.faults.map((each) => ({ ...each, verdict })));
  const kinds = Map.groupBy(found, ({ law, verdict }) => `${law}/${verdict.kind}`);

  for (const [kind, faults] of [...kinds].toSorted(([a], [b]) => a.localeCompare(b))) {
    const replays = new Set(faults.map(({ verdict }) => verdict));
    const stops = [...replays].filter(({ isStop }) => isStop).length;
    console.log(`  ${kind}: ${replays.size} replays, of which the clicker opens ${stops}`);

    const alike = Map.groupBy(faults, ({ text, sentence }) =>
      `${text} ${sentence}`.replaceAll(/\d+/g, ""),
    );
    for (const [first, ...rest] of [...alike.values()].slice(0, examples)) {
      const { verdict, slide, text, sentence, story } = first!;
      console.log(`      ${verdict.where}, slide ${slide + 1}: ${text} (${rest.length + 1}×)`);
      console.log(show !== undefined && kind.startsWith(show) ? story : `        “${sentence}”`);
    }
  }
}
