/** Converts the filters of the events panel to and from the values of `select` options. */
import { type FeedChoice, SELECTED_NODE } from "../../store/index.ts";

/**
 * Encodes what to show as an option's value: "a" for all, "n" for notes, or "k" and a kind. The
 * prefix is needed because a kind, like a uuid below, can be any text.
 */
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
