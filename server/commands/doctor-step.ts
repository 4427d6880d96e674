/** The result of one step of `raftglass doctor`, and the lines that print it. */

export interface DoctorStep {
  readonly step:
    | "name"
    | "port"
    | "certificate"
    | "handshake"
    | "first frame"
    | "dialect"
    | "fields"
    | "ping"
    | "second client"
    | "page"
    | "no origin";
  /** `noted` marks an oddity that Raftglass can handle, and `bad` one that it can't. */
  readonly verdict: "good" | "noted" | "bad";
  /** What the step found, as a sentence. */
  readonly found: string;
  /** What the user should do, as a sentence. */
  readonly advice?: string;
}

/** The length of the longest name of a step. */
const STEP_WIDTH = 13;

export function formatStep({ verdict, step, found, advice }: DoctorStep): readonly string[] {
  const line = `${verdict.padEnd(5)}  ${step.padEnd(STEP_WIDTH)}  ${found}`;
  return advice === undefined ? [line] : [line, `${" ".repeat(5 + 2 + STEP_WIDTH)}  → ${advice}`];
}
