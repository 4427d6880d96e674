/** What `status`, `history` and `check` say of a stream, as claims that can be compared. */
import { RecordingCheck } from "#server/commands/check.ts";
import type { CheckResult } from "#classroom/core/check/index.ts";
import { entryOf } from "#viewer/core/base/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { type Verdict, verdictsOf } from "../../support/verdicts.ts";
import { originalName } from "./changes.ts";
import { type Stream, entriesOf } from "./stream.ts";

/** Two answers count as the same if one comes this much earlier or later than the other. */
export const SHIFT_MS = 2_000;
/** A busy stream has too many events for a verdict after each. */
const EVENTS_MS = 50;

export class Answers {
  readonly stream: Stream;
  readonly start: number | undefined;
  #seconds: readonly Verdict[] | undefined;
  /** By second: the verdicts within the shift of it, after nearly every frame. */
  readonly #moments = new Map<number, readonly Verdict[]>();
  #accusations: readonly CheckResult[] | undefined;

  constructor(stream: Stream, start: number | undefined) {
    this.stream = stream;
    this.start = start;
  }

  /** The verdict of each second. */
  get seconds(): readonly Verdict[] {
    this.#seconds ??= verdictsOf(entriesOf(this.stream, this.start));
    return this.#seconds;
  }

  /** The verdicts within the shift. After its last message, a recording's verdict stays. */
  around(at: number): readonly Verdict[] {
    const { seconds } = this;
    const index = Math.min(seconds.length - 1, (at - (seconds[0]?.at ?? 0)) / 1_000);
    const reach = SHIFT_MS / 1_000;
    return seconds.slice(Math.max(0, index - reach), Math.max(0, index + reach + 1));
  }

  /** Whether any verdict within the shift fits, even one that held only between two seconds. */
  hasAround(at: number, fits: (verdict: Verdict) => boolean): boolean {
    if (this.around(at).some(fits)) return true;
    return this.#momentsAround(at).some(fits);
  }

  /** For how long the verdicts around a second fit without a break; Infinity beyond the shift. */
  spanAround(second: number, fits: (verdict: Verdict) => boolean): number {
    const moments = this.#momentsAround(second);
    const before = moments.findLastIndex((each) => each.at <= second && !fits(each));
    const begin = before < 0 ? undefined : moments[before + 1]?.at;
    const end = moments.find((each) => each.at > second && !fits(each))?.at;
    return (end ?? Infinity) - (begin ?? -Infinity);
  }

  #momentsAround(second: number): readonly Verdict[] {
    return entryOf(this.#moments, second, () => this.#readAround(second));
  }

  #readAround(second: number): readonly Verdict[] {
    const times: number[] = [];
    for (const { at, messages } of this.stream) {
      if (Math.abs(at - second) > SHIFT_MS) continue;
      const isReport = messages.some(({ type }) => type !== "event");
      if (isReport || at - (times.at(-1) ?? -Infinity) >= EVENTS_MS) times.push(at);
    }
    return verdictsOf(entriesOf(this.stream, this.start), times);
  }

  /** The elections that `history` lists, with their winners and votes. */
  get elections(): readonly string[] {
    return (this.seconds.at(-1)?.report.elections ?? []).flatMap(({ term, winner, votes }) => {
      if (winner === undefined) return [];
      const election = `${originalName(winner)} won term ${term ?? "?"}`;
      const voters = votes.filter((vote) => vote.granted && vote.for === winner);
      return [election, ...voters.map(({ from }) => `${election} with ${originalName(from)}`)];
    });
  }

  /** What `check` calls wrong. */
  get accusations(): readonly CheckResult[] {
    if (this.#accusations !== undefined) return this.#accusations;
    const check = new RecordingCheck();
    for (const entry of entriesOf(this.stream, this.start)) check.add(entry);
    this.#accusations = check.finish().findings.filter(({ level }) => level === "wrong");
    return this.#accusations;
  }
}

/** Each claim of a verdict may shift by itself. */
export function claimsOf({ code, isCalm, state, leaders, problems }: Verdict): readonly string[] {
  return [
    `state ${isCalm ? "healthy" : state}`,
    `exit code ${code}`,
    ...leaders.map((name) => `leader ${originalName(name)}`),
    ...problems.flatMap(problemClaims),
  ];
}

export function problemClaims({ kind, members }: Problem): readonly string[] {
  if (members.length === 0) return [`problem ${kind}`];
  return members.map((name) => `problem ${kind} of ${originalName(name)}`);
}

/** Whether the problem says that nothing is committed, and not only that commits are slow. */
export function isStall({ kind, effect }: Problem): boolean {
  return kind === "no-commit" && effect === "no-writes";
}
