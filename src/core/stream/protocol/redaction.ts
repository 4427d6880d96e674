/** Redacts frames before they are stored or shared. */
import {
  type JsonObject,
  type JsonRewrite,
  hashOf,
  maskField,
  mayHoldSecret,
  parseJson,
  rewriteJson,
} from "../../base/index.ts";
import { ownEvidence } from "./own-line.ts";

export interface Redaction extends JsonRewrite {
  /** A quick check: false if this JSON text, escaped or not, has nothing to redact. */
  readonly mayApply: (json: string) => boolean;
}

/** The redaction applied to everything that Raftglass writes or sends. */
export const SECRETS: Redaction = {
  mayApply: (json) => json.includes("quote") || mayHoldSecret(json),
  // The field `past` holds whole frames as strings, so each is redacted as a frame.
  text: (key, text) => (key === "past" ? redactFrame(text) : maskField(key, text)),
  object: (key, object) => (key === "evidence" ? ownEvidence(object) : maskTogether(object)),
};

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
  const json = parseJson(wire);
  if (json === undefined) return redaction.text("", wire);
  const redacted = rewriteJson(json, redaction);
  return redacted === json ? wire : JSON.stringify(redacted);
}
