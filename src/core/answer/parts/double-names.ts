/** Finds when the lines leave it open whether two of their names are one member's. */
import { listOf, plural } from "../../base/index.ts";
import { type LogHistory, isAddress, possibleWriters } from "../../logs/index.ts";

export function doubleNameNotes(logs: LogHistory): readonly string[] {
  const writers = [...new Set([...possibleWriters(logs).values()].flat())].toSorted();
  if (writers.length > 0) {
    if (!logs.members.some(({ name }) => possibleWriters(logs).has(name)))
      return [`Raftglass doesn't know the id or address of ${listOf(writers)}. ${TWICE}`];
    const which = plural(
      writers.length,
      "entry of the member list is",
      "entries of the member list are",
    );
    return [`Raftglass can't tell which ${which} ${listOf(writers)}. ${TWICE}`];
  }
  if (logs.habits.knowsMembersBy !== "addresses") return [];
  const others = logs.members.filter(({ files }) => files.length === 0);
  const hasBoth =
    others.some(({ names }) => names.every(isAddress)) &&
    others.some(({ names }) => !names.some(isAddress));
  if (hasBoth) return [`Raftglass can't tell which id belongs to which address. ${TWICE}`];
  // One writer may know another only by an address which that one never logs.
  const own = logs.members.filter(({ files }) => files.length > 0);
  const unplaced = own.filter(({ names }) => !names.some(isAddress)).map(({ name }) => name);
  const mayBeListed = own.length > 1 && others.some(({ names }) => names.some(isAddress));
  return mayBeListed && unplaced.length > 0
    ? [`Raftglass doesn't know the address of ${listOf(unplaced)}. ${TWICE}`]
    : [];
}

const TWICE = "One member may be shown under two names.";
