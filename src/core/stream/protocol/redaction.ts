/** Redacts frames before they are stored or shared. */
import {
  type JsonObject,
  type JsonRewrite,
  hashOf,
  maskField,
  maskSecrets,
  mayHoldSecret,
  rewriteJson,
} from "../../base/index.ts";
import { frameParts } from "./frame-parts.ts";
import { ownEvidence } from "./own-line.ts";
import { withExactUuids } from "./uuid.ts";

export interface Redaction extends JsonRewrite {
  /** A quick check: false if this JSON text, escaped or not, has nothing to redact. */
  readonly mayApply: (json: string) => boolean;
}

/** The redaction applied to everything that Raftglass writes or sends. */
export const SECRETS: Redaction = {
  mayApply: (json) => json.includes("quote") || mayHoldSecret(json),
  text(key, text) {
    // The field `past` holds whole frames as strings, so each is redacted as a frame.
    if (key === "past") return redactFrame(text);
    return key === "details" ? redactDetails(text) : maskField(key, text);
  },
  object: (key, object) => (key === "evidence" ? ownEvidence(object) : maskTogether(object)),
};

/** Redacts the text of an event's `details`, which may be JSON itself. */
export function redactDetails(text: string): string {
  if (!/^[[{]/.test(text)) return maskSecrets(text);
  // JSON within this JSON is masked as text, so that hostile nesting can't exhaust the stack.
  return maskSecrets(redactFrame(text, { ...SECRETS, text: maskField }));
}

/** Masks secrets that can only be recognised from the surrounding object. */
function maskTogether(object: JsonObject): JsonObject {
  const { name, value, command } = object;
  const masked: Record<string, unknown> = {};
  // Container environments list variables as name/value pairs.
  if (typeof name === "string" && typeof value === "string")
    masked["value"] = maskField(name, value);
  // A client's request names its key beside the values.
  for (const field of ["value", "latest"]) {
    const text = masked[field] ?? object[field];
    if (typeof object["key"] === "string" && typeof text === "string")
      masked[field] = maskField(object["key"], text);
  }
  for (const [key, field] of Object.entries(object))
    if (typeof field === "number" && /pass(?:word|wd)$/i.test(key))
      masked[key] = maskField(key, `${field}`);
  if (command !== undefined && "applied" in object) masked["command"] = maskCommand(command);
  const isSame = Object.entries(masked).every(([key, field]) => field === object[key]);
  return isSame ? object : { ...object, ...masked };
}

/**
 * Masks the secrets in an applied command, and adds one byte of its hash. With that byte,
 * `raftglass check` can still tell nearly all different commands apart, but nobody can recover the
 * secret.
 */
function maskCommand(command: unknown): unknown {
  const masked = rewriteJson(command, { text: SECRETS.text });
  if (masked === command) return command;
  // `rewriteJson` limits the depth, so `JSON.stringify` can't overflow the stack.
  const whole = JSON.stringify(rewriteJson(command, { text: (_, text) => text }));
  return { masked, hash: hashOf(whole) & 0xff };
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
    const exact = withExactUuids(json, text);
    const rewritten = rewriteJson(exact, redaction);
    redacted += rewritten === exact ? text : JSON.stringify(rewritten) + spaceAfter(text);
  }
  return unread === "" ? redacted : redacted + redaction.text("", unread);
}

function spaceAfter(text: string): string {
  return text.slice(text.trimEnd().length);
}
