/**
 * Parses the explanations that a source attaches to its messages, such as why a leader changed
 * according to the logs.
 */
import * as v from "valibot";
import type { JsonObject } from "../base/index.ts";
import {
  FINITE,
  IF_TRUE,
  TEXT,
  ifValid,
  sparseObject,
  validItems,
  validate,
} from "../base/schemas.ts";
import { UUID } from "./uuid.ts";

/** The most items that are read of a list in an explanation or a problem. */
export const LIST_LIMIT = 100;
export const UUIDS = validItems(UUID, LIST_LIMIT);

/** The fields that name a line of a log file. */
export const PLACE_FIELDS = {
  file: v.string(),
  line: FINITE,
  /** The file is a series of JSON objects without line breaks, and `line` counts objects. */
  isObject: IF_TRUE,
};

const WARNING = sparseObject({
  ...PLACE_FIELDS,
  text: TEXT,
  level: ifValid(v.picklist(["warning", "error", "fatal"])),
  count: v.fallback(FINITE, 1),
});

const COUNT = v.fallback(v.pipe(FINITE, v.transform(Math.floor)), 0);
const TRIES = v.pipe(
  sparseObject({ all: COUNT, failed: COUNT }),
  v.check(({ all, failed }) => failed >= 0 && failed <= all),
);

const EXPLANATION = sparseObject({
  /** A later explanation with the same id replaces this one, or retracts it if it has no type. */
  id: v.string(),
  type: v.picklist(["election", "started", "restarted", "lost-contact", "added", "removed"]),
  /** When it happened, as a Unix time in milliseconds on the same clock as the message's `ts`. */
  at: FINITE,
  /** When the cluster had a leader again, or the member returned. */
  until: ifValid(FINITE),
  /** The winner was only heard of at `at`, and may have been elected long before. */
  firstSeen: IF_TRUE,
  term: ifValid(FINITE),
  /** The affected member, or the winner of an election. */
  node: ifValid(UUID),
  /** The previous leader. */
  before: ifValid(UUID),
  /** The cause, as a sentence. Absent in explanations about a member. */
  reason: ifValid(v.string()),
  /**
   * The attempts to elect a leader, up to the next explained election, and how many had no winner.
   */
  tries: ifValid(TRIES),
  candidates: UUIDS,
  /** Who voted for the winner. */
  voters: UUIDS,
  confidence: v.fallback(v.picklist(["proven", "probable", "unknown"]), "unknown"),
  evidence: validItems(sparseObject(PLACE_FIELDS), LIST_LIMIT),
  /** If the cause is unknown: the most frequent warnings near it, each with its first line. */
  warnings: ifValid(v.pipe(validItems(WARNING, LIST_LIMIT), v.minLength(1))),
});

export type Explanation = v.InferOutput<typeof EXPLANATION>;

/** Parses one explanation. Returns undefined if a required field is missing. */
export function readExplanation(json: JsonObject): Explanation | undefined {
  const explanation = validate(EXPLANATION, json);
  if (explanation?.until === undefined || explanation.until >= explanation.at) return explanation;
  const { until: _tooEarly, ...withoutEnd } = explanation;
  return withoutEnd;
}
