/** Shortens long names of members, so that they leave room for the rest of a sentence. */
import type { Answer } from "#diagnosis/core/answer/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import { type LogMember, isAddress, isWildcardAddress } from "#diagnosis/core/logs/index.ts";

const LONG = 32;
const KEPT = 20;
/** Matches a whole word, so that a name inside an address or a path is left alone. */
const WORD = /[\w@./:-]*\w/g;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** Matches a UUID that is a word by itself, or else a whole quotation, which is then left alone. */
const NAMED_ID = /"[^"]*"|(?<![\w=/-])[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}(?![\w/-])/gi;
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

  // Two ids at one address, as after a replacement, must stay apart.
  const sharing = Map.groupBy(addresses, ([, address]) => address);
  return new Map([...sharing.values()].flatMap((own) => (own.length === 1 ? own : [])));
}

/**
 * The answer with members' addresses in place of their UUIDs, as `status` prints them too. Quoted
 * lines and commands stay as they are, and a note gives each id.
 */
export function withAddresses(answer: Answer, members: readonly LogMember[]): Answer {
  const { status, problems, unexplained, history, leaders, notes } = answer;
  const addresses = addressesOfIds(members, problems);
  if (addresses.size === 0) return answer;
  const say = (text: string): string => text.replaceAll(NAMED_ID, (id) => addresses.get(id) ?? id);

  return {
    ...answer,
    status: { ...status, sentence: say(status.sentence), leaders: status.leaders.map(say) },
    problems: problems.map((problem) => ({
      ...problem,
      sentence: say(problem.sentence),
      next: { ...problem.next, check: say(problem.next.check) },
    })),
    unexplained: unexplained && {
      ...unexplained,
      ...(unexplained.sentence && { sentence: say(unexplained.sentence) }),
      check: say(unexplained.check),
    },
    members: answer.members.map((member) => ({
      ...member,
      name: say(member.name),
      state: say(member.state),
      lastSign: say(member.lastSign),
    })),
    history: {
      ...history,
      paragraphs: history.paragraphs.map((it) => ({ ...it, sentences: it.sentences.map(say) })),
    },
    leaders: Array.from(leaders, say),
    notes: [
      ...notes.map(say),
      ...Array.from(addresses, ([id, address]) => `${address} has the id ${id}.`),
    ],
  };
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
