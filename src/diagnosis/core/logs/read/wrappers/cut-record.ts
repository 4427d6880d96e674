/** Finds the message in a wrapper's record that is cut off or damaged, and so can't be parsed. */
import { MESSAGE_KEYS } from "./records.ts";

const FIELD = /(?:^\{|",|^\S*,) ?"[\w@.-]+" ?(?::|=>)/;
const MESSAGE = new RegExp(
  String.raw`"(?:${MESSAGE_KEYS.join("|")})" ?(?::|=>) ?"((?:[^"\\]|\\.)*)`,
);
const BEGINS_AS_RECORD = /^(?:data: |\[)?\{ ?"|^[^"{]*", ?"[\w@.-]+" ?:/;

/** Extracts the message from a damaged JSON record. Any other text is returned unchanged. */
export function withoutRecord(message: string): string {
  if (!message.includes('"') || !BEGINS_AS_RECORD.test(message)) return message;
  const inner = MESSAGE.exec(message)?.[1]?.replaceAll(/\\(["\\])/g, "$1");
  return inner ?? (message.slice(0, Math.max(0, message.search(FIELD))) || "(a damaged record)");
}
