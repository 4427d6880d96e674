/**
 * Parses the problems that a source reports. Each carries its own text, so the page can show kinds
 * that it doesn't know. `core/problems` writes them; docs/reference/export-api.md has the format.
 */
import { type JsonObject, isObject } from "../../base/index.ts";
import { type ExplainedPlace, listIn, readPlace, uuidsIn } from "./explanation.ts";
import { finite, ownField, optionalText } from "./read-field.ts";
import { uuidOf } from "./uuid.ts";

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

/** `from` is running but can't reach `to`, which refuses or doesn't answer. Both are uuids. */
export interface FailingLink {
  readonly from: string;
  readonly to: string;
  /** Why the connection fails, if the source says so. */
  readonly fault?: LinkFault;
}

/** The uuids on each side of a partition. The unaffected side comes last. */
export type Sides = readonly (readonly string[])[];

/**
 * A log line that supports a problem. A bridge quotes a field of the system's API instead, and
 * gives no file or line.
 */
export interface Evidence extends Partial<ExplainedPlace> {
  /** The program's own line, without its wrapper and with secrets masked. */
  readonly text: string;
  /**
   * A short form of `text`: the message and its most important field, verbatim, with “…” for
   * omissions. Absent if it would be no shorter.
   */
  readonly quote?: string;
  readonly at?: number;
  /** Context such as “its last line” or “150 times in 2 logs”, or the member a bridge queried. */
  readonly note?: string;
}

export interface NextStep {
  readonly check: string;
  /** A shell command for the check. It changes nothing, and is safe to paste. */
  readonly command?: string;
  /** A link to the procedure in the system's own documentation. */
  readonly url?: string;
}

/** When a member last gave a sign of life. */
export interface LastSign {
  readonly member: string;
  readonly at: number;
  /** The other member that heard from `member`, if the sign of life is second-hand. */
  readonly seenBy?: string;
}

export interface Problem {
  /** A later problem with the same id replaces this one, or retracts it if it has no kind. */
  readonly id: string;
  readonly kind: string;
  readonly effect: Effect;
  /** The uuids of the affected members, not those that report it. Empty for the whole cluster. */
  readonly members: readonly string[];
  /**
   * When the problem began, as a Unix time in milliseconds on the same clock as the message's `ts`.
   */
  readonly from: number;
  /** Set if the problem may have begun before `from`. */
  readonly beganUnseen?: true;
  /** When the problem ended. Absent while it lasts. */
  readonly until?: number;
  readonly count: number;
  readonly confidence: "proven" | "probable";
  /** The heading of the problem's card: “No majority”, “etcd-3 can't join”. */
  readonly title: string;
  /** A clause for the header: “etcd-1's disk is full”. */
  readonly brief: string;
  /** Shown under a member's name and in the timeline: “crashed: disk full”. */
  readonly label: string;
  readonly sentence: string;
  readonly next: NextStep;
  /** The lines that show the problem, at most two. */
  readonly evidence: readonly Evidence[];
  readonly links: readonly FailingLink[];
  readonly sides?: Sides;
  /** The last sign of life of each affected member that has gone silent. */
  readonly lastSigns: readonly LastSign[];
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

const TEXT_LIMIT = 4_000;

/** Parses one problem. Returns undefined if a required field is missing. */
export function readProblem(json: JsonObject): Problem | undefined {
  const { id, kind, sentence, title, brief, label } = textsOf(json, TEXTS);
  const from = finite(ownField(json, "from"));
  const until = finite(ownField(json, "until"));
  if (id === undefined || kind === undefined || sentence === undefined || from === undefined)
    return undefined;
  const next = ownField(json, "next");
  const objects = (key: string): JsonObject[] => listIn(ownField(json, key)).filter(isObject);
  const sides = listIn(ownField(json, "sides"))
    .map((side) => uuidsIn(side))
    .filter((side) => side.length > 0);
  return {
    id,
    kind,
    effect: EFFECTS.find((known) => known === ownField(json, "effect")) ?? "risk",
    members: uuidsIn(ownField(json, "members")),
    from,
    ...(ownField(json, "beganUnseen") === true && { beganUnseen: true }),
    ...(until !== undefined && { until: Math.max(from, until) }),
    count: finite(ownField(json, "count")) ?? 1,
    confidence: ownField(json, "confidence") === "proven" ? "proven" : "probable",
    title: title ?? kind,
    brief: brief ?? title ?? kind,
    label: label ?? kind,
    sentence,
    next: { check: "", ...(isObject(next) && textsOf(next, ["check", "command", "url"])) },
    evidence: objects("evidence").map((each) => {
      const at = finite(ownField(each, "at"));
      const texts = textsOf(each, ["text", "quote", "note"]);
      return { ...readPlace(each)[0], text: "", ...texts, ...(at !== undefined && { at }) };
    }),
    links: objects("links").flatMap((each) => {
      const { from, to } = textsOf(each, ["from", "to"], uuidOf);
      const fault = LINK_FAULTS.find((known) => known === ownField(each, "fault"));
      return from === undefined || to === undefined ? [] : { from, to, ...(fault && { fault }) };
    }),
    ...(sides.length > 1 && { sides }),
    lastSigns: objects("lastSigns").flatMap((each) => {
      const { member, ...seen } = textsOf(each, ["member", "seenBy"], uuidOf);
      const at = finite(ownField(each, "at"));
      return member === undefined || at === undefined ? [] : { member, at, ...seen };
    }),
  };
}

const TEXTS = ["id", "kind", "sentence", "title", "brief", "label"] as const;

function textsOf<Key extends string>(
  json: JsonObject,
  keys: readonly Key[],
  read = optionalText,
): Partial<Record<Key, string>> {
  const texts: Partial<Record<Key, string>> = {};
  for (const key of keys) {
    const text = read(ownField(json, key));
    if (text !== undefined) texts[key] = text.slice(0, TEXT_LIMIT);
  }
  return texts;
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
