/** Takes out of frames and their parts what must not be passed on. */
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
  /** False if this JSON text, escaped or not, certainly has nothing to take out. */
  readonly mayApply: (json: string) => boolean;
}

/** For all that Raftglass writes or sends. */
export const SECRETS: Redaction = {
  mayApply: (json) => json.includes("quote") || mayHoldSecret(json),
  // An exporter's past is a list of whole frames.
  text: (key, text) => (key === "past" ? redactFrame(text) : maskField(key, text)),
  object: (key, object) => (key === "evidence" ? ownEvidence(object) : maskTogether(object)),
};

/** Masks what can't be judged one text at a time. */
function maskTogether(object: JsonObject): JsonObject {
  const { name, value, command } = object;
  const masked: Record<string, unknown> = {};
  // As in the environment of a container.
  if (typeof name === "string" && typeof value === "string")
    masked["value"] = maskField(name, value);
  for (const [key, field] of Object.entries(object))
    if (typeof field === "number" && /pass(?:word|wd)$/i.test(key))
      masked[key] = maskField(key, `${field}`);
  if (command !== undefined && "applied" in object) masked["command"] = maskCommand(command);
  const isSame = Object.entries(masked).every(([key, field]) => field === object[key]);
  return isSame ? object : { ...object, ...masked };
}

/**
 * `check` compares the commands that nodes apply. One byte of a hash keeps nearly all different
 * ones apart, and is too little to find the secret by.
 */
function maskCommand(command: unknown): unknown {
  const masked = rewriteJson(command, { text: SECRETS.text });
  if (masked === command) return command;
  // This copy is cut at a depth that can be written out.
  const whole = JSON.stringify(rewriteJson(command, { text: (_, text) => text }));
  return { masked, hash: hashOf(whole) & 0xff };
}

/** The very same text, unless something had to be taken out. */
export function redactFrame(wire: string, redaction = SECRETS): string {
  if (!redaction.mayApply(wire)) return wire;
  const json = parseJson(wire);
  if (json === undefined) return redaction.text("", wire);
  const redacted = rewriteJson(json, redaction);
  return redacted === json ? wire : JSON.stringify(redacted);
}
