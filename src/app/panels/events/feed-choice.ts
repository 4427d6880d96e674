/** The filter of the events panel, and its values as options of a `select`. */
import type { FeedFilter } from "./feed-index.ts";

/** Follows the selection in the picture. */
export const SELECTED_NODE = Symbol("the selected node");

export interface FeedChoice {
  readonly show: FeedFilter["show"];
  readonly node: string | typeof SELECTED_NODE | undefined;
}

export const FIRST_CHOICE: FeedChoice = { show: "all", node: undefined };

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
