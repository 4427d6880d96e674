/** Parses the status that a source derived from log lines, beyond what its messages show. */
import { displayText, isObject } from "../../base/index.ts";
import type { LastSign } from "./problem.ts";
import { finite, own, optionalText } from "./read-field.ts";

/** The worst first. */
export const STATES = [
  "split",
  "no-leader",
  "no-writes",
  "degraded",
  "unknown",
  "healthy",
] as const;
export type ClusterState = (typeof STATES)[number];

/** The status is valid until a node changes. Its times are Unix times. */
export interface ReportedHealth {
  readonly state: ClusterState;
  readonly sentence: string;
  /** Absent in older recordings. */
  readonly leaders?: readonly string[] | undefined;
  readonly since?: number | undefined;
  readonly at?: number | undefined;
  readonly lastSigns: readonly LastSign[];
  /** Present if the status covers many Raft groups. The nodes' roles show only one of them. */
  readonly headline?: string | undefined;
  /** What else is wrong with such a cluster. */
  readonly trouble?: string | undefined;
}

const LIMITS = { members: 100, letters: 1_000 } as const;

export function readStatus(json: unknown): ReportedHealth | undefined {
  if (!isObject(json)) return undefined;
  const [sentence, headline, trouble] = ["sentence", "headline", "trouble"].map((key) =>
    safe(own(json, key)),
  );
  const state = STATES.find((each) => each === own(json, "state"));
  if (state === undefined || sentence === undefined) return undefined;
  const since = finite(own(json, "since"));
  const at = finite(own(json, "at"));
  const leaders = itemsOf(own(json, "leaders"))?.flatMap((name) => safe(name) ?? []);
  const lastSigns = (itemsOf(own(json, "lastSigns")) ?? []).filter(isObject).flatMap((sign) => {
    const member = safe(own(sign, "member"));
    const seenBy = safe(own(sign, "seenBy"));
    const time = finite(own(sign, "at"));
    return member && time !== undefined ? { member, at: time, ...(seenBy && { seenBy }) } : [];
  });
  return {
    state,
    sentence,
    lastSigns,
    ...(leaders && { leaders }),
    ...(since !== undefined && { since }),
    ...(at !== undefined && { at }),
    ...(headline && { headline }),
    ...(trouble && { trouble }),
  };
}

function safe(value: unknown): string | undefined {
  const text = optionalText(value);
  return text && displayText(text, LIMITS.letters);
}

function itemsOf(value: unknown): readonly unknown[] | undefined {
  return Array.isArray(value) ? value.slice(0, LIMITS.members) : undefined;
}
