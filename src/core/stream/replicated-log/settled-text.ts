/** The sentences about writes that were lost, or committed late. */
import { displayText, listOf } from "../../base/index.ts";
import type { SettledWrites, WriteFacts } from "./view.ts";

type Name = Partial<Pick<WriteFacts, "kind" | "label">>;

const VALUE_LENGTH = 24;

/**
 * Such as "A write was lost: entry 7 of term 2 was never committed…". The entries' values are given
 * only if `names` has one for each.
 */
export function describeLoss(writes: SettledWrites, names: readonly Name[]) {
  const { subject, entries, was, hasWrite } = wordsFor(writes, names);
  const lesson = `, so Raft never reported ${was === "was" ? "it" : "them"} as saved`;
  return {
    lead: `${subject} ${was} lost:`,
    rest: `${entries} ${was} never committed${hasWrite ? lesson : ""}.`,
    gist: `${subject} ${was} lost before being committed.`,
  };
}

/** `waitedMs` is how long the writes were seen to lack a majority. */
export function describeLateCommit(
  writes: SettledWrites,
  names: readonly Name[],
  waitedMs: number,
) {
  const { subject, entries, was } = wordsFor(writes, names);
  return {
    lead: `${subject} ${was} committed after all:`,
    rest: `${entries} waited at least ${Math.floor(waitedMs / 1_000)} s for a majority.`,
    gist: `${subject} ${was} committed after all.`,
  };
}

function wordsFor({ index, last, term }: SettledWrites, names: readonly Name[]) {
  const length = last + 1 - index;
  const range = `entries ${index} ${length > 2 ? "to" : "and"} ${last}`;
  const place = `${length === 1 ? `entry ${index}` : range} of term ${term}`;
  const values = names.map(valueOf);
  const isNamed = names.length === length && !values.includes("") && names.some(isWrite);

  return {
    subject: subjectOf(names),
    entries: isNamed ? `${listOf(values)} (${place})` : place,
    was: length === 1 ? "was" : "were",
    hasWrite: names.some(isWrite),
  };
}

function valueOf({ kind, label = "" }: Name): string {
  return kind === "no-op" ? "a no-op" : displayText(label.trim(), VALUE_LENGTH);
}

function isWrite({ kind = "write" }: Name): boolean {
  return kind === "write";
}

function subjectOf(names: readonly Name[]): string {
  if (names.length > 1) return names.every(isWrite) ? "Writes" : "Entries";
  if (names.every(isWrite)) return "A write";
  // Call a no-op by its name, or a viewer who has just written would think that write was lost.
  return names[0]?.kind === "no-op" ? "A leader’s no-op" : "An entry";
}
