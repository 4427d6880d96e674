/** Shortens long names of members, so that they leave room for the rest of a sentence. */
import type { Problem } from "#viewer/core/protocol/index.ts";
import { type LogMember, isAddress, isWildcardAddress } from "#diagnosis/core/logs/index.ts";

const LONG = 32;
const KEPT = 20;
/** Matches a whole word, so that a name inside an address or a path is left alone. */
const WORD = /[\w@./:-]*\w/g;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** The kinds of problem in which an id and an address may not mean the same server. */
const OF_IDENTITY = new Set(["wrong-address", "not-a-member", "removed"]);

/** The address of each member that is called by a UUID, if the logs give it exactly one. */
export function addressesOfIds(
  members: readonly LogMember[],
  problems: readonly Problem[],
): ReadonlyMap<string, string> {
  const disputed = new Set(
    problems.flatMap((each) => (OF_IDENTITY.has(each.kind) ? each.members : [])),
  );
  const addresses = new Map<string, string>();
  for (const { name, names } of members) {
    const [address, other] = names.filter((each) => isAddress(each) && !isWildcardAddress(each));
    if (UUID.test(name) && address && !other && !disputed.has(name)) addresses.set(name, address);
  }
  return addresses;
}

/** Returns a function that shortens the long names in a text. Different names stay different. */
export function nameShortener(
  names: readonly string[],
  addresses?: ReadonlyMap<string, string>,
): (text: string) => string {
  const long = [...new Set(names)].filter(({ length }) => length > LONG);
  const firstDifference = long[0]
    ?.split("")
    .findIndex((letter, at) => long.some((name) => name[at] !== letter));
  const from = Math.max(0, (firstDifference ?? 0) - KEPT / 2);

  const forms: readonly ((name: string) => string)[] = [
    (name) => `${name.slice(0, KEPT).replace(/(?<=[a-z].*)\..*/i, "")}…`,
    (name) => `${name.slice(0, KEPT / 2)}…${name.slice(-KEPT / 2)}`,
    (name) => `…${name.slice(from, from + KEPT)}…`,
  ];

  const form = forms.find((each) => new Set(long.map(each)).size === long.length);
  if (form === undefined || long.length === 0) return (text) => text;

  return (text) =>
    text.replaceAll(WORD, (word) =>
      long.includes(word) ? (addresses?.get(word) ?? form(word)) : word,
    );
}
