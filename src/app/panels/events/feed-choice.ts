/** The filter of the events panel, and its values as options of a `select`. */
import { type FeedChoice, SELECTED_NODE } from "../../store/index.ts";

/** Kinds and uuids can be any text: their first letter tells them from the other options. */
export function showToOption(show: FeedChoice["show"]): string {
  return typeof show === "object" ? `k${show.kind}` : show === "notes" ? "n" : "a";
}

export function showFromOption(value: string): FeedChoice["show"] {
  if (value.startsWith("k")) return { kind: value.slice(1) };
  return value === "n" ? "notes" : "all";
}

export function nodeToOption(node: FeedChoice["node"]): string {
  return node === undefined ? "a" : node === SELECTED_NODE ? "s" : `u${node}`;
}

export function nodeFromOption(value: string): FeedChoice["node"] {
  if (value.startsWith("u")) return value.slice(1);
  return value === "s" ? SELECTED_NODE : undefined;
}
