/** Takes out of frames and their parts what must not be passed on. */
import {
  type JsonRewrite,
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
  object: (key, object) => (key === "evidence" ? ownEvidence(object) : object),
};

/** The very same text, unless something had to be taken out. */
export function redactFrame(wire: string, redaction = SECRETS): string {
  if (!redaction.mayApply(wire)) return wire;
  const json = parseJson(wire);
  if (json === undefined) return redaction.text("", wire);
  const redacted = rewriteJson(json, redaction);
  return redacted === json ? wire : JSON.stringify(redacted);
}
