/** The sentences about writes that were committed, at once or late, or lost. */
import { capital, displayText, duration, formatDuration, listOf } from "#viewer/core/base/index.ts";
import { letterOf } from "./entry-names.ts";
import type { EntryId } from "./logs.ts";
import type { SettledWrites, WriteFacts } from "./view.ts";

type Name = EntryId & Partial<Pick<WriteFacts, "kind" | "label" | "ordinal">>;

const VALUE_LENGTH = 24;

/**
 * Such as "b passed a write to a: entry 10 (K), committed in 16 ms." `facts` are those of the first
 * entry. Only a request shows on which member a write was made.
 */
export function describeCommit(
  { index, last }: SettledWrites,
  facts: WriteFacts,
  nameOf: (uuid: string) => string,
) {
  if (last > index) {
    return { lead: `${capital(rangeOf(index, last))} were written,`, rest: "and are committed." };
  }

  const ms = commitMs(facts);
  const fate = ms ? `committed in ${formatDuration(duration(ms))}.` : "and it is committed.";
  return describeTaking(facts, nameOf, fate);
}

/** Says who took a write, and ends with its `fate`. */
export function describeTaking(facts: WriteFacts, nameOf: (uuid: string) => string, fate: string) {
  const { request, leader } = facts;
  const entry = entryWithValue(facts);
  const taker = leader === undefined ? undefined : nameOf(leader);
  return request
    ? {
        lead: `${nameOf(request.member)} passed a write to ${taker ?? "the leader"}:`,
        rest: `${entry}, ${fate}`,
      }
    : { lead: `${taker ?? "The leader"} took a write as ${entry},`, rest: fate };
}

/**
 * The time from a write's first message to the reply that gave it a majority. A polled report says
 * too little of the time, and so do stamps that are out of order.
 */
export function commitMs({
  request,
  sends: [sent],
  majority,
  committed,
}: WriteFacts): number | undefined {
  if (!sent || !majority?.call || committed?.withEntry) return undefined;

  const began = (request ?? sent).ts;
  const sentAt = sent.ts;
  const done = majority.ts;
  if (began === undefined || sentAt === undefined || done === undefined) return undefined;
  return began <= sentAt && sentAt <= done ? Math.round(done - began) : undefined;
}

/** Such as "a had appended it. Entry 11 (U) of term 17 was committed instead." */
export function describeReplacement(
  { index, last }: SettledWrites,
  { leader }: WriteFacts,
  rival: WriteFacts | undefined,
  nameOf: (uuid: string) => string,
): string {
  const author = leader && `${nameOf(leader)} had appended ${last > index ? "them" : "it"}.`;
  const other = rival && `${entryWithValue(rival)} of term ${rival.term}`;
  return [author, other && `${capital(other)} was committed instead.`].filter(Boolean).join(" ");
}

function entryWithValue(name: Name): string {
  const value = valueOf(name);
  return `entry ${name.index}${value && ` (${value})`}`;
}

function rangeOf(first: number, last: number): string {
  return `entries ${first} ${last - first > 1 ? "to" : "and"} ${last}`;
}

/**
 * Such as "A write was lost: entry 7 of term 2 was never committed…". The entries' values are given
 * only if `names` has one for each.
 */
export function describeLoss(writes: SettledWrites, names: readonly Name[]) {
  const { subject, entries, was, hasWrite, isNamed } = wordsFor(writes, names);
  const lesson = `, so Raft never reported ${was === "was" ? "it" : "them"} as saved`;
  const title = `${subject} ${was} lost`;
  const rest = `${entries} ${was} never committed${hasWrite ? lesson : ""}.`;
  return {
    title,
    lead: `${title}:`,
    rest,
    gist: `${title} before being committed.`,
    // A label is the user's own text, and keeps its case.
    sentence: isNamed ? rest : capital(rest),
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
  const place = `${length === 1 ? `entry ${index}` : rangeOf(index, last)} of term ${term}`;
  const values = names.map(valueOf);
  const isNamed = names.length === length && !values.includes("") && names.some(isWrite);

  return {
    subject: subjectOf(names),
    entries: isNamed ? `${listOf(values)} (${place})` : place,
    was: length === 1 ? "was" : "were",
    isNamed,
    hasWrite: names.some(isWrite),
  };
}

function valueOf(name: Name): string {
  const { kind, label = "" } = name;
  if (kind === "no-op") return "a no-op";
  return letterOf(name, name) ?? displayText(label.trim(), VALUE_LENGTH);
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
