/** The result of checking a stream. */
import type { Instant } from "../base/index.ts";
import type { CheckedRule } from "../history/rules/index.ts";
import type { CheckResult } from "./findings.ts";
import type { CheckedTest } from "./tests.ts";

export interface CheckReport {
  readonly frames: number;
  readonly messages: number;
  readonly refusals: number;
  /** Members that are known at the end. */
  readonly nodes: number;
  /** By uuid, also of members that have left. */
  readonly names: ReadonlyMap<string, string>;
  /** How often a node became leader. */
  readonly leaders: number;
  /** From the first frame to the end. */
  readonly lastAt: Instant;
  readonly wrong: number;
  readonly noted: number;
  /** Sorted by time. Only the first of each kind are listed. */
  readonly findings: readonly CheckResult[];
  /** The rules of Raft, and whether the messages allowed each to be checked. */
  readonly rules: readonly CheckedRule[];
  /** The kinds of message that were not understood. */
  readonly notUnderstood: readonly string[];
  /** The stream is of a program's own Raft, and not of a system that is watched. */
  readonly isOwnRaft: boolean;
  /** The program does not count entries from 1, as the findings do. */
  readonly isRenumbered?: true;
  readonly tests: readonly CheckedTest[];
  /** What was skipped or converted when the file was read. */
  readonly notes?: readonly string[];
}
