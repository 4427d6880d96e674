/** A delay of the reader that made a recording. The frames after it are older than their times. */
import { type Instant, instant } from "#viewer/core/base/index.ts";

export interface Delay {
  /**
   * `stall`: it read nothing until `at`. `busy`: the same, but too briefly for a gap. `behind`: it
   * reads late from now on, until `caught-up`.
   */
  readonly kind: "stall" | "busy" | "behind" | "caught-up";
  readonly since: Instant;
  readonly at: Instant;
}

const DELAY = /^(stall|busy|behind|caught-up) (\d{1,15})$/;

/** The text of a delay's line: its kind, and how many milliseconds before the line it began. */
export function delayText({ kind, since, at }: Delay): string {
  return `${kind} ${Math.max(0, Math.round(at - since))}`;
}

/** Reads the text of the line at `at`. An excerpt may begin within a delay. */
export function readDelay(text: string, at: Instant): Delay | undefined {
  const [, kind, ms] = DELAY.exec(text) ?? [];
  if (kind === undefined) return undefined;
  return { kind: kind as Delay["kind"], since: instant(Math.max(0, at - Number(ms))), at };
}
