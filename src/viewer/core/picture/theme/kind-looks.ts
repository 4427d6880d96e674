/**
 * Decides which look, a colour and a shape, each kind of message in a stream has. All views ask
 * here. The answer depends only on the order in which the kinds first appeared, so a kind keeps its
 * look everywhere and at any instant.
 */
import { memoizeWeak } from "../../base/index.ts";
import type { EventLog } from "../../event-log/index.ts";
import { isReply, usualKindOf, requestKindOf, withoutUnread } from "../../protocol/index.ts";
import {
  GRANTED_VOTE,
  OTHER_KIND,
  CUSTOM_LOOKS,
  REFUSED_VOTE,
  voteOfKind,
} from "./message-kind.ts";

/**
 * Returns the name of the look for an event's `details`. `kindStyle` turns that name into colour
 * and shape.
 */
export type LookOf = (details: string) => string;

/**
 * Returns the look of a kind that Raftglass knows, in any of its spellings; undefined for other
 * kinds.
 */
function knownLook(details: string): string | undefined {
  const vote = voteOfKind(details);
  if (vote !== undefined) return vote === "granted" ? GRANTED_VOTE : REFUSED_VOTE;
  return usualKindOf(withoutUnread(details));
}

/**
 * Returns the `LookOf` for an event log's kinds. The first few unknown kinds each get one of
 * `CUSTOM_LOOKS`, which their replies share. All later ones look alike.
 */
export const looksOf = memoizeWeak((kinds: EventLog["kinds"]): LookOf => {
  const looks = new Map<string, string>();
  const words: string[] = [];

  const ownLook = (details: string): string => {
    const look = CUSTOM_LOOKS[words.indexOf(requestKindOf(details))] ?? OTHER_KIND;
    return isReply(details) ? `${look}-reply` : look;
  };

  return (details) => {
    for (let kind = looks.size; kind < kinds.size; kind++) {
      const text = kinds.textOf(kind);
      const known = knownLook(text);
      const word = requestKindOf(text);
      const isNew = known === undefined && word.trim() !== "" && !words.includes(word);
      if (isNew && words.length < CUSTOM_LOOKS.length) words.push(word);
      looks.set(text, known ?? ownLook(text));
    }
    return looks.get(details) ?? knownLook(details) ?? ownLook(details);
  };
});
