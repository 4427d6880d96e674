/**
 * Decides who is a member when exporters list different ones. A member that is cut off keeps its
 * old list, even if it has been removed since. So the list of the exporter that hears the newest
 * log counts, whichever exporter is watched.
 *
 * For example, c is cut off, and the leader a removes it. c's exporter still lists a, b and c, but
 * a's log is newer, so the members are a and b.
 */
import { originTraits } from "#viewer/core/protocol/index.ts";
import { type ExporterStream, roleOf } from "./exporter-stream.ts";

/**
 * How recent a member list is, as numbers that are compared from left to right. Greater is newer.
 */
type Recency = readonly number[];

/** Caches `recencyOf`, which reads every member, until the stream reports a member again. */
const recencyCache = new WeakMap<ExporterStream, { revision: number; recency: Recency }>();

/** The stream with the newest complete list of members; among equals, the first. */
export function newestListAmong(streams: readonly ExporterStream[]): ExporterStream | undefined {
  const complete = streams.filter(({ isPartial }) => !isPartial);
  return complete.toSorted((a, b) => compare(recencyOf(b), recencyOf(a)))[0];
}

/**
 * The members that are shown. A minority can't change them, so its list counts only if it knows as
 * much as the exporters that gave the present one. Otherwise a lone survivor with a short log would
 * seem to undo the last change.
 */
export class MemberList {
  #members: ReadonlySet<string> | undefined;
  /** How recent that list is. */
  #recency: Recency = [];

  /** Returns the members, or undefined if none of these streams has a complete list. */
  update(streams: readonly ExporterStream[]): ReadonlySet<string> | undefined {
    const newest = newestListAmong(streams);
    if (newest === undefined) return undefined;
    const recency = recencyOf(newest);
    if (recency === this.#recency) return this.#members;
    const isOlder = compare(recency, this.#recency) < 0;
    if (isOlder && newest.isInMinority) return this.#members;
    this.#members = new Set(newest.nodes.keys());
    this.#recency = recency;
    return this.#members;
  }
}

/** The URLs of the exporters whose own node is no member of the cluster, as after its removal. */
export function outsidersAmong(streams: readonly ExporterStream[]): readonly string[] {
  const list = newestListAmong(streams);
  if (list === undefined || !originTraits(list.origin).hasMemberReports) return [];
  return streams.filter((stream) => isOutsider(stream, list)).map(({ url }) => url);
}

/** Whether the exporter's own member is known to be missing from this list of members. */
export function isOutsider(stream: ExporterStream, list: ExporterStream): boolean {
  if (stream.own !== undefined) return !list.nodes.has(stream.own);
  // An exporter whose member was removed before we connected marks no node as `current`, and lists
  // an exporter for every member, but not itself.
  const peers = stream.origin?.exporters ?? [];
  const listsItself = peers.some((url) => addressOf(url) === addressOf(stream.url));
  return !stream.isPartial && !listsItself && peers.length >= stream.nodes.size;
}

/**
 * The host, port and path of a URL. The path is included because exporters behind one proxy differ
 * only in it.
 */
export function addressOf(url: string): string {
  return url.replace(/^\w+:\/\/|\?.*/g, "").replace(/\/$/, "");
}

function recencyOf(stream: ExporterStream): Recency {
  const known = recencyCache.get(stream);
  if (known?.revision === stream.revision) return known.recency;
  const ownLeads = roleOf(stream.nodes.get(stream.own ?? "")) === "leader";
  // Without terms or indexes, a majority knows more than a minority, and a leader than a follower.
  const recency = [...newestLogOf(stream), Number(!stream.isInMinority), Number(ownLeads)];
  recencyCache.set(stream, { revision: stream.revision, recency });
  return recency;
}

/**
 * The term and index at which the newest log ends that the exporter hears of. A leader has every
 * entry of its term. A candidate's term says nothing, since it rises while the member is cut off.
 */
function newestLogOf({ nodes }: ExporterStream): Recency {
  let newest: Recency = [0, 0];
  for (const node of nodes.values()) {
    const role = roleOf(node);
    if (role === undefined) continue;
    const { term, lastLogTerm = 0, lastLogIndex = 0 } = node.raft ?? {};
    const end = role === "leader" ? [term ?? lastLogTerm, Infinity] : [lastLogTerm, lastLogIndex];
    if (compare(end, newest) > 0) newest = end;
  }
  return newest;
}

function compare(a: Recency, b: Recency): number {
  const firstDifference = a.findIndex((value, index) => value !== b[index]);
  return firstDifference < 0 ? 0 : Math.sign((a[firstDifference] ?? 0) - (b[firstDifference] ?? 0));
}
