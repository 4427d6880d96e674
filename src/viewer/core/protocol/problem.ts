/**
 * Parses the problems that a source reports. Each carries its own text, so the page can show kinds
 * that it doesn't know. `core/problems` writes them; see docs/reference/export-extensions.md.
 */
import * as v from "valibot";
import type { JsonObject } from "../base/index.ts";
import { FINITE, IF_TRUE, ifValid, sparseObject, validItems, validate } from "../base/schemas.ts";
import { LIST_LIMIT, PLACE_FIELDS, UUIDS } from "./explanation.ts";
import { UUID } from "./uuid.ts";

/**
 * What a problem does to the cluster while it lasts, the worst first. `no-vote`: its members do not
 * count towards a majority. `risk`: everything still works.
 */
export const EFFECTS = ["split", "no-leader", "no-writes", "no-vote", "risk"] as const;
export type Effect = (typeof EFFECTS)[number];

const LINK_FAULTS = [
  "refused",
  "timed out",
  "no route",
  "unknown host",
  "closed",
  "certificate rejected",
  "other cluster",
  "not a member",
] as const;
export type LinkFault = (typeof LINK_FAULTS)[number];

const TEXT_LIMIT = 4_000;
const SHORT_TEXT = v.pipe(
  v.string(),
  v.transform((text) => text.slice(0, TEXT_LIMIT)),
);
const MEMBER = v.pipe(UUID, SHORT_TEXT);

const FAILING_LINK = sparseObject({
  from: MEMBER,
  to: MEMBER,
  /** Why the connection fails, if the source says so. */
  fault: ifValid(v.picklist(LINK_FAULTS)),
});
/** `from` is running but can't reach `to`, which refuses or doesn't answer. Both are uuids. */
export type FailingLink = v.InferOutput<typeof FAILING_LINK>;

const SIDE = v.pipe(UUIDS, v.minLength(1));
/** The uuids on each side of a partition. The unaffected side comes last. */
export type Sides = readonly (readonly string[])[];

const QUOTE_FIELDS = {
  /** The program's own line, without its wrapper and with secrets masked. */
  text: v.fallback(SHORT_TEXT, ""),
  /**
   * A short form of `text`: the message and its most important field, verbatim, with “…” for
   * omissions. Absent if it would be no shorter.
   */
  quote: ifValid(SHORT_TEXT),
  /** Context such as “its last line” or “150 times in 2 logs”, or the member a bridge queried. */
  note: ifValid(SHORT_TEXT),
  at: ifValid(FINITE),
};
const LOG_QUOTE = sparseObject({ ...PLACE_FIELDS, ...QUOTE_FIELDS });
const API_QUOTE = sparseObject(QUOTE_FIELDS);
/**
 * A log line that supports a problem. A bridge quotes a field of the system's API instead, and
 * gives no file or line.
 */
export type Evidence = v.InferOutput<typeof API_QUOTE> & Partial<v.InferOutput<typeof LOG_QUOTE>>;

const NEXT_STEP = sparseObject({
  check: v.fallback(SHORT_TEXT, ""),
  /** A shell command for the check. It changes nothing, and is safe to paste. */
  command: ifValid(SHORT_TEXT),
  /** A link to the procedure in the system's own documentation. */
  url: ifValid(SHORT_TEXT),
});
export type NextStep = v.InferOutput<typeof NEXT_STEP>;

const LAST_SIGN = sparseObject({
  member: MEMBER,
  at: FINITE,
  /** The other member that heard from `member`, if the sign of life is second-hand. */
  seenBy: ifValid(MEMBER),
});
/** When a member last gave a sign of life. */
export type LastSign = v.InferOutput<typeof LAST_SIGN>;

const PROBLEM = sparseObject({
  /** A later problem with the same id replaces this one, or retracts it if it has no kind. */
  id: SHORT_TEXT,
  kind: SHORT_TEXT,
  effect: v.fallback(v.picklist(EFFECTS), "risk"),
  /** The uuids of the affected members, not those that report it. Empty for the whole cluster. */
  members: UUIDS,
  /**
   * When the problem began, as a Unix time in milliseconds on the same clock as the message's `ts`.
   */
  from: FINITE,
  /** Set if the problem may have begun before `from`. */
  beganUnseen: IF_TRUE,
  /** When the problem ended. Absent while it lasts. */
  until: ifValid(FINITE),
  count: v.fallback(FINITE, 1),
  confidence: v.fallback(v.picklist(["proven", "probable"]), "probable"),
  title: ifValid(SHORT_TEXT),
  brief: ifValid(SHORT_TEXT),
  label: ifValid(SHORT_TEXT),
  sentence: SHORT_TEXT,
  next: v.fallback(NEXT_STEP, { check: "" }),
  /** The lines that show the problem, at most two. */
  evidence: validItems<Evidence>(v.union([LOG_QUOTE, API_QUOTE]), LIST_LIMIT),
  links: validItems(FAILING_LINK, LIST_LIMIT),
  sides: ifValid(v.pipe(validItems(SIDE, LIST_LIMIT), v.minLength(2))),
  /** The last sign of life of each affected member that has gone silent. */
  lastSigns: validItems(LAST_SIGN, LIST_LIMIT),
});

export interface Problem extends v.InferOutput<typeof PROBLEM> {
  /** The heading of the problem's card: “No majority”, “etcd-3 can't join”. */
  readonly title: string;
  /** A clause for the header: “etcd-1's disk is full”. */
  readonly brief: string;
  /** Shown under a member's name and in the timeline: “crashed: disk full”. */
  readonly label: string;
}

/** A problem whose times have been converted from Unix time to instants. */
export interface ReportedProblem extends Problem {
  /** The problem still lasted at `until`, when the connection was lost. Its real end is unknown. */
  readonly cutOff?: true;
  /** The problem may have ended before `until`. */
  readonly endedUnseen?: true;
  /** Raftglass found it in the messages; the source did not report it. */
  readonly isObserved?: true;
}

/** Parses one problem. Returns undefined if a required field is missing. */
export function readProblem(json: JsonObject): Problem | undefined {
  const problem = validate(PROBLEM, json);
  if (problem === undefined) return undefined;

  const { kind, from, until, title, brief, label } = problem;
  return {
    ...problem,
    ...(until !== undefined && { until: Math.max(from, until) }),
    title: title ?? kind,
    brief: brief ?? title ?? kind,
    label: label ?? kind,
  };
}

/** The same problem on a clock that is `byMs` ahead. */
export function shiftProblem(problem: Problem, byMs: number): Problem {
  const { from, until, evidence, lastSigns } = problem;
  return {
    ...problem,
    from: from + byMs,
    ...(until !== undefined && { until: until + byMs }),
    evidence: evidence.map((line) =>
      line.at === undefined ? line : { ...line, at: line.at + byMs },
    ),
    lastSigns: lastSigns.map((sign) => ({ ...sign, at: sign.at + byMs })),
  };
}

export function lastsAt({ from, until = Infinity }: Problem, at: number): boolean {
  return from <= at && at < until;
}

/**
 * Whether an exporter's problem says what one of ours says. It doesn't if it ends while ours goes
 * on, or lacks our sides, so that no report can hide what we have found.
 */
export function repeats(reported: Problem, found: Problem): boolean {
  const isSameTrouble =
    reported.kind === found.kind &&
    reported.effect === found.effect &&
    reported.members.length === found.members.length &&
    reported.members.every((uuid) => found.members.includes(uuid));
  const isSameTime =
    (reported.until === undefined) === (found.until === undefined) &&
    (lastsAt(reported, found.from) || lastsAt(found, reported.from));

  return isSameTrouble && isSameTime && (reported.sides !== undefined || found.sides === undefined);
}
