/**
 * Reduces a node's `state` to its documented words. A remark keeps its place, since a state without
 * one would be read as a follower's: `down` becomes `α…`.
 */
import { type Origin, originTraits, parseNodeState } from "#viewer/core/protocol/index.ts";
import { DROPPED } from "./placeholders.ts";
import type { SharingContext } from "./shared-details.ts";
import { UnderstoodWords } from "./understood-words.ts";

/** The remarks that readers draw conclusions from. */
const KNOWN_REMARK = /^(?:starting|frozen|paused|inferred|no member)$/i;

export function shareState(
  state: string,
  origin: Origin | undefined,
  { members, placeholders, cutNames }: SharingContext,
): string {
  const { isBridge, isLogs, isDemo } = originTraits(origin);
  const words = new UnderstoodWords("", (text) => members.has(text), placeholders);

  const shareWord = (word: string): string => {
    const [remark] = parseNodeState(word).otherWords;
    if (remark === undefined || KNOWN_REMARK.test(remark)) return word;

    // These sources write their remarks themselves, and put a server's own words after a colon.
    const isOurs = isBridge || isLogs || isDemo;
    if (isOurs) return remark.replace(/: .*/s, `: ${DROPPED}`);

    const shared = words.ofText(remark);
    if (shared !== remark) cutNames.add(remark);
    return shared;
  };

  return state.split("|").map(shareWord).join("|");
}
