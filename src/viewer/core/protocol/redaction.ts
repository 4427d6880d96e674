/** Redacts frames before they are stored or shared. */
import {
  type JsonObject,
  type JsonRewrite,
  HEADER_NAME,
  MASK,
  isSecretField,
  maskField,
  mayHoldSecret,
  rewriteJson,
} from "../base/index.ts";
import { CommandHasher } from "./command-hash.ts";
import { maskDamagedJson } from "./damaged-json.ts";
import { frameParts } from "./frame-parts.ts";
import { rewriteJsonInText, rewriteLooseStrings } from "./json-in-text.ts";
import { ownEvidence } from "./own-line.ts";
import { maskUnreadableRest } from "./unreadable-json.ts";
import { withExactUuids } from "./uuid.ts";

interface Redaction extends JsonRewrite {
  /** A quick check: false if this JSON text, escaped or not, has nothing to redact. */
  readonly mayApply: (json: string) => boolean;
}

/** JSON in a text in JSON is read to this depth, and below it masked as text, to spare the stack. */
const TEXT_DEPTH = 4;
/** Matches the usual field names, which are too short and plain to hold a secret. */
const PLAIN_NAME = /^[\w-]{0,40}$/;

type Masking = Required<Omit<JsonRewrite, "inField">>;

/** Creates the rewrite that masks any JSON. It reads JSON in texts and names to `depth` levels. */
function createMasking(depth: number): Masking {
  const inner = depth > 0 ? createMasking(depth - 1) : undefined;
  const text = (key: string, value: string): string => {
    if (inner === undefined || !value.includes('"') || !mayHoldSecret(value)) {
      return maskField(key, value);
    }

    const { text: masked, hasStrayQuotes } = rewriteJsonInText(value, inner);
    const sound = maskField(key, masked);
    if (!hasStrayQuotes) return sound;

    // This comes last: masking up to a break would hide that a secret goes on beyond it.
    const damaged = maskBreaks(sound, inner);

    // Only a text that has shown one secret is suspected of hiding more.
    const shortened = damaged === value ? value : maskUnreadableRest(damaged);
    // A new end is one more break.
    return shortened === damaged ? damaged : maskBreaks(shortened, inner);
  };

  return {
    text,
    name: (name) => (PLAIN_NAME.test(name) ? name : text("", name)),
    object: maskTogether,
  };
}

/** Masks the secrets where the JSON in a text breaks off. */
function maskBreaks(text: string, masking: Masking): string {
  return maskDamagedJson(rewriteLooseStrings(text, masking));
}

const MASKING = createMasking(TEXT_DEPTH);

/** Creates the redaction of a frame whose texts are masked by `text`. */
function createRedaction(text: Masking["text"]): Redaction {
  const inCommand: Masking = {
    ...MASKING,
    text,
    object: (key, object) => (key === "evidence" ? ownEvidence(object) : maskTogether(key, object)),
  };

  return {
    ...inCommand,
    mayApply: (json) => json.includes("quote") || mayHoldSecret(json),
    object: (key, object) =>
      key === "evidence" ? ownEvidence(object) : withMaskedCommand(maskTogether(key, object)),
    // A command is masked as a whole. Doing that for each command within it would multiply the work.
    inField: (object, name) => (name === "command" && "applied" in object ? inCommand : undefined),
  };
}

/** The redaction of a frame that holds no other frames. */
const FRAME_SECRETS = createRedaction(MASKING.text);

/** The redaction applied to everything that Raftglass writes or sends. */
export const SECRETS = createRedaction((key, text) =>
  // The field `past` holds whole frames as strings, so each is redacted as a frame.
  key === "past" ? redactFrame(text, FRAME_SECRETS) : MASKING.text(key, text),
);

/** Redacts the text of an event's `details`, which may be or hold JSON itself. */
export function redactDetails(text: string): string {
  return MASKING.text("details", text);
}

/**
 * Masks secrets that can only be recognised from the surrounding object. Those within a value are
 * left for that value's own turn.
 */
function maskTogether(name: string, object: JsonObject): JsonObject {
  const masked: Record<string, unknown> = {};
  // Container environments list variables as name/value pairs.
  if (isSecretPair(object["name"], object["value"])) masked["value"] = MASK;
  if (isSecretPair(name, object["value"])) masked["value"] = MASK;

  // A client's request names its key beside the values.
  for (const field of ["value", "latest"]) {
    if (isSecretPair(object["key"], object[field])) masked[field] = MASK;
  }

  for (const key of Object.keys(object)) {
    const field = object[key];
    if (typeof field === "number" && /pass(?:word|wd)$/i.test(key)) {
      masked[key] = maskField(key, `${field}`);
    } else if (name === "tokens" && typeof field === "string") {
      masked[key] = maskField("token", field);
    } else if (Array.isArray(field) && field.some(isSecretHeader)) {
      masked[key] = field.map((item: unknown) => (isSecretHeader(item) ? [item[0], MASK] : item));
    }
  }

  const isSame = Object.keys(masked).every((key) => masked[key] === object[key]);
  return isSame ? object : { ...object, ...masked };
}

/** As in `["Authorization", "…"]`. */
function isSecretHeader(item: unknown): item is readonly [string, string] {
  if (!Array.isArray(item) || item.length !== 2) return false;
  return isSecretPair(item[0], item[1]) && HEADER_NAME.test(String(item[0]));
}

function isSecretPair(name: unknown, value: unknown): boolean {
  return typeof name === "string" && typeof value === "string" && isSecretField(name, value);
}

/** One key serves all that this process or page masks, since frames are masked one by one. */
let hasher: CommandHasher | undefined;

/** Masks the secrets in an applied command, and adds its hash for `raftglass check` to compare. */
function withMaskedCommand(object: JsonObject): JsonObject {
  if (!("applied" in object)) return object;
  const { command } = object;
  const masked = rewriteJson(command, MASKING);
  if (masked === command) return object;

  hasher ??= new CommandHasher();
  return { ...object, command: { masked, ...hasher.hash(command) } };
}

/** Redacts one frame. Returns the original string if nothing needs redacting. */
export function redactFrame(wire: string, redaction = SECRETS): string {
  if (!redaction.mayApply(wire)) return wire;
  let redacted = "";

  // Lines that are not JSON are redacted together, because a secret may span several.
  let unread = "";
  for (const { text, json } of frameParts(wire)) {
    if (json === undefined) {
      unread += text;
      continue;
    }
    if (unread !== "") redacted += redaction.text("", unread.trimEnd()) + spaceAfter(unread);
    unread = "";
    redacted += rewriteSource(json, text, redaction);
  }

  return unread === "" ? redacted : redacted + redaction.text("", unread);
}

/** Rewrites `json`, which was parsed from `source`. Returns `source` if nothing changes. */
function rewriteSource(json: unknown, source: string, rewrite: JsonRewrite): string {
  const exact = withExactUuids(json, source);
  const rewritten = rewriteJson(exact, rewrite);
  return rewritten === exact ? source : JSON.stringify(rewritten) + spaceAfter(source);
}

function spaceAfter(text: string): string {
  return text.slice(text.trimEnd().length);
}
