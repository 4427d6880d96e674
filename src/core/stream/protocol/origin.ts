/** Reads the `origin` of a stream: the system that its data comes from. */
import { copyString, isObject } from "../../base/index.ts";
import type { Origin } from "./message.ts";
import { own, textOf } from "./read-field.ts";

/** The kind of origin of the lines that a Raft program printed: it prints each change. */
export const PRINTED_LINES = "printed lines";

/** The page keeps it for as long as the source is open. */
const LENGTH_LIMIT = 256;

/** Reads the optional origin of a state; undefined without a kind. */
export function originOf(json: unknown): Origin | undefined {
  if (!isObject(json)) return undefined;
  const field = (name: string): string | undefined => {
    const text = textOf(own(json, name));
    if (text === undefined || text.length <= LENGTH_LIMIT) return text;
    return copyString(text.slice(0, LENGTH_LIMIT));
  };
  const [kind, name, version, warning] = ["kind", "name", "version", "warning"].map(field);
  if (kind === undefined) return undefined;
  return {
    kind,
    ...(name !== undefined && { name }),
    ...(version !== undefined && { version }),
    ...(warning !== undefined && { warning }),
  };
}
