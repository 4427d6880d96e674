/** Parses `origin.status`, the verdict on the cluster that a source has derived from log lines. */
import { displayText, isObject } from "../base/index.ts";
import type { LastSign } from "./problem.ts";
import { finite, ownField, optionalText } from "./read-field.ts";
import { readUuid } from "./uuid.ts";

/** The states that a cluster can be in, the worst first. */
export const STATES = [
  "split",
  "no-leader",
  "no-writes",
  "degraded",
  "unknown",
  "healthy",
] as const;
export type ClusterState = (typeof STATES)[number];

/**
 * A source's own verdict on the cluster. It is valid until a node changes. Times are Unix times.
 */
export interface ReportedHealth {
  readonly state: ClusterState;
  readonly sentence: string;
  /** The members that lead. Absent in older recordings. */
  readonly leaders?: readonly string[] | undefined;
  readonly since?: number | undefined;
  readonly at?: number | undefined;
  readonly lastSigns: readonly LastSign[];
  /**
   * The header's text for a cluster of many Raft groups, of which the nodes' roles show only one.
   * Absent for other clusters.
   */
  readonly headline?: string | undefined;
  /** For a cluster of many Raft groups: what is wrong, beyond what `headline` says. */
  readonly trouble?: string | undefined;
}

const LIMITS = { members: 100, letters: 1_000 } as const;

export function readStatus(json: unknown): ReportedHealth | undefined {
  if (!isObject(json)) return undefined;
  const [sentence, headline, trouble] = ["sentence", "headline", "trouble"].map((key) =>
    safe(ownField(json, key)),
  );
  const state = STATES.find((each) => each === ownField(json, "state"));
  if (state === undefined || sentence === undefined) return undefined;

  const since = finite(ownField(json, "since"));
  const at = finite(ownField(json, "at"));
  const leaders = itemsOf(ownField(json, "leaders"))?.flatMap((name) => safe(readUuid(name)) ?? []);

  const lastSigns = (itemsOf(ownField(json, "lastSigns")) ?? [])
    .filter(isObject)
    .flatMap((sign) => {
      const member = safe(readUuid(ownField(sign, "member")));
      const seenBy = safe(readUuid(ownField(sign, "seenBy")));
      const time = finite(ownField(sign, "at"));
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
