/** Creates the errors for what can't be decoded, each with an excerpt of what was sent. */
import { copyString, entryOf, fail } from "../base/index.ts";

/** Why a frame, or one message in a batch, was refused. */
export type RefusalReason =
  | "not-text"
  | "left-out"
  | "too-long"
  | "not-json"
  | "not-a-message"
  | "unknown-type"
  | "unknown-action"
  | "wrong-shape"
  | "empty-uuid"
  | "batch-too-long"
  | "too-many-nodes"
  | "too-many-names"
  | "two-roles"
  | "shared-uuid";

/** A frame or message that could not be decoded: counted and listed, never thrown. */
export interface DecodeError {
  readonly reason: RefusalReason;
  /** Says what is wrong, and where. */
  readonly sentence: string;
  /** The beginning of the original text. */
  readonly excerpt: string;
}

export const EXCERPT_LENGTH = 2_000;

interface Refused {
  readonly ok: false;
  readonly error: DecodeError;
}

/** Creates an error with an excerpt of `raw`, the frame's text or one parsed message of a batch. */
export function refused(reason: RefusalReason, sentence: string, raw: unknown): Refused {
  return fail({ reason, sentence: copyString(sentence), excerpt: excerptOf(raw) });
}

function excerptOf(raw: unknown): string {
  if (typeof raw === "string") return copyString(raw.slice(0, EXCERPT_LENGTH));
  try {
    return copyString((JSON.stringify(raw) ?? "").slice(0, EXCERPT_LENGTH));
  } catch {
    // JSON.parse accepts any depth; JSON.stringify runs out of stack.
    return "(nested too deep to be shown)";
  }
}

/** Creates a refusal of one part of a frame; `raw` is that part. */
export type Refuse = (reason: RefusalReason, sentence: () => string, raw: unknown) => Refused;

/** The most refusals of one frame that have a sentence and an excerpt. */
const DETAILED_LIMIT = 50;

/**
 * Creates refusals for one frame, which can hold 100,000 bad messages. All are counted by reason;
 * only the first `DETAILED_LIMIT` have a sentence and an excerpt. `wire` is absent inside a batch:
 * there each excerpt is the message's own text.
 */
export function refuserOf(wire: string | undefined): Refuse {
  let detailed = 0;
  let shared: Map<RefusalReason, Refused> | undefined;

  return (reason, sentence, raw) => {
    if (detailed < DETAILED_LIMIT) {
      detailed += 1;
      return refused(reason, sentence(), wire ?? raw);
    }
    shared ??= new Map();
    return entryOf(shared, reason, () => refusalWithoutDetail(reason));
  };
}

function refusalWithoutDetail(reason: RefusalReason): Refused {
  const sentence = `Only the first ${DETAILED_LIMIT} refusals of a batch are listed.`;
  return Object.freeze(fail(Object.freeze({ reason, sentence, excerpt: "" })));
}
