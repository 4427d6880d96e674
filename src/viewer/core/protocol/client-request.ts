/**
 * Reads the requests that clients have made of a member. A request keeps two facts apart: what its
 * client was told, which is final, and what happened in the cluster, which may change later.
 */
import { copyString, isObject, maskField } from "../base/index.ts";

/** A `read` asks the majority first. A `local-read` is answered from the member's own state. */
const KINDS = ["write", "read", "local-read"] as const;

/** A `refused` request had no effect. `none`: the client gave up, and can't know what happened. */
const ANSWERS = ["ok", "refused", "none"] as const;

const OUTCOMES = [
  // The write is in a log, but is not committed.
  "uncommitted",
  "committed",
  // The write was in a log, but can no longer be committed.
  "lost",
  // The write has reached no log so far.
  "unlogged",
  // The write was committed and applied, although another attempt had been applied before it.
  "repeated",
  // The write was committed but not applied, because its serial number had been seen before.
  "skipped",
  // The read returned the newest committed value, or an older one.
  "current",
  "stale",
] as const;

/** What kept the member from answering. */
const OBSTACLES = ["down", "frozen", "no-leader", "no-majority", "starting"] as const;

export type RequestOutcome = (typeof OUTCOMES)[number];
export type RequestObstacle = (typeof OBSTACLES)[number];

export interface ClientRequest {
  /** Unique in the cluster. A later request has a higher number. */
  readonly id: number;
  readonly kind: (typeof KINDS)[number];
  readonly key: string;
  /** The value to write, or the one that a read returned. A read without it found no value. */
  readonly value?: string;
  /** The id of the first attempt, if this write is a retry. */
  readonly retryOf?: number;
  /** The serial number of this attempt. The demos report it once a write has been retried. */
  readonly serial?: number;
  /** A `repeated` write had been applied under the same number, which the members had forgotten. */
  readonly forgotten?: true;
  /** What the client was told. Absent while it waits. */
  readonly answer?: (typeof ANSWERS)[number];
  readonly obstacle?: RequestObstacle;
  /** The error that the member sent to the client, in its own words. */
  readonly error?: string;
  /** What happened. Absent if the source doesn't know. */
  readonly outcome?: RequestOutcome;
  /** The index and term of a write's entry. */
  readonly index?: number;
  readonly term?: number;
  /** The committed value that a stale read has missed. */
  readonly latest?: string;
  /** Nobody waits to hear of it, as with a script's writes. It gets a row, but no sentence. */
  readonly background?: true;
}

/** The most requests of one member that are kept: the last ones of its list. */
export const REQUESTS_LIMIT = 8;
/** The most characters of a key or value that are kept. */
export const VALUE_LIMIT = 100;

/**
 * Reads a node's `requests`. Requests and fields of the wrong shape are ignored. This has no schema,
 * because it runs for each report of such a node, and a value's masking depends on its key.
 */
export function clientRequests(list: readonly unknown[]): readonly ClientRequest[] {
  const requests = list.slice(-REQUESTS_LIMIT).flatMap((json) => clientRequest(json) ?? []);
  return [...new Map(requests.map((request) => [request.id, request])).values()];
}

function clientRequest(json: unknown): ClientRequest | undefined {
  if (!isObject(json)) return undefined;
  const id = wholeNumber(json["id"]);
  const kind = oneOf(KINDS, json["kind"]);
  const key = storedText(json["key"]);
  if (id === undefined || kind === undefined || key === undefined) return undefined;

  const optional = {
    value: storedText(json["value"], key),
    retryOf: wholeNumber(json["retryOf"]),
    serial: wholeNumber(json["serial"]),
    forgotten: oneOf([true], json["forgotten"]),
    answer: oneOf(ANSWERS, json["answer"]),
    obstacle: oneOf(OBSTACLES, json["obstacle"]),
    error: storedText(json["error"], key) || undefined,
    outcome: oneOf(OUTCOMES, json["outcome"]),
    index: wholeNumber(json["index"]),
    term: wholeNumber(json["term"]),
    latest: storedText(json["latest"], key),
    background: oneOf([true], json["background"]),
  };

  // Without these fields, a request would pass for one that still waits, or that found no value.
  for (const name of ["answer", "value"] as const) {
    if (json[name] != null && optional[name] === undefined) return undefined;
  }

  const given = Object.entries(optional).filter(([, value]) => value !== undefined);
  return { id, kind, key, ...Object.fromEntries(given) };
}

/** Reads a key or a value, shortens it, and masks it if it or its `key` suggests a secret. */
export function storedText(json: unknown, key = ""): string | undefined {
  if (typeof json !== "string") return undefined;
  const text = maskField(key, json);
  return text.length <= VALUE_LIMIT ? text : copyString(`${text.slice(0, VALUE_LIMIT - 1)}…`);
}

function wholeNumber(json: unknown): number | undefined {
  return typeof json === "number" && Number.isSafeInteger(json) && json >= 0 ? json : undefined;
}

function oneOf<Word>(words: readonly Word[], json: unknown): Word | undefined {
  return words.find((word) => word === json);
}
