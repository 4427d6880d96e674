/** Finds whether a member list really lacks a server. */
import { firstFrom } from "../fact-index.ts";
import type { TimedSign } from "../log-history.ts";
import type { Lookup } from "../lookup.ts";
import { CLOCK_ERROR_MS, NOTICE_MS } from "../../read/times.ts";

/** A host's name, or "any address", may stand for one of the list. */
const NUMERIC = /^[1-9][\d.]+:\d+$/;

/** A writer knows the others only once it has read its log, and until its Raft stops. */
export function knowsNobody({ by, peer, at, lastAt }: TimedSign, lookup: Lookup): boolean {
  if (lastAt - lookup.last(`start ${by}`, at) < NOTICE_MS / 2) return true;
  const all = lookup.history.signs;
  return all
    .slice(firstFrom(all, at - CLOCK_ERROR_MS), firstFrom(all, at + CLOCK_ERROR_MS))
    .some(
      (each) => each.by === by && each.sign.detail === "closes" && (each.peer ?? peer) === peer,
    );
}

/** It has started at an address that its own list lacks. */
export function isUnlisted({ sign, by, at }: TimedSign, lookup: Lookup): boolean {
  const listed = sign.unlessAt?.split(" ") ?? [];
  const later = lookup.history.facts.filter((each) => each.owner.name === by && each.at >= at);
  const named = later.find(({ fact }) => fact.type === "named" && fact.isSole);
  if (named?.fact.type !== "named" || named.at > at + NOTICE_MS) return false;
  const { name } = named.fact;
  const isComparable = [name, ...listed].every((each) => NUMERIC.test(each));
  // A leader may have sent it a newer list, and behind address translation it works as it is.
  const takesPart = later.some(
    ({ fact }) =>
      (fact.type === "members" && fact.also?.includes(name)) ||
      (fact.type === "follows" && (fact.leader ?? fact.lost) !== undefined) ||
      (fact.type === "role" && fact.role === "leader"),
  );
  return isComparable && !listed.includes(name) && !takesPart;
}
