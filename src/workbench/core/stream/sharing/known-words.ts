/** Lists the words that may be shared wherever they stand, because they are Raft's or plain English. */
import { RAFT_WORDS } from "#viewer/core/protocol/index.ts";

const KNOWN_WORDS: ReadonlySet<string> = new Set([
  ...RAFT_WORDS,
  ...[
    "append vote votes voted ballot election elect elected snapshot install write read ping pong",
    "pre match conflict hint follower learner member members lead leads transfer call instance",
    "reply response resp res result answer ack nack ok yes no not none null nil true false success",
    "grant granted deny denied refuse refused reject rejected accept accepted fail failed failure",
    "error err timeout lost done dropped missed derived status reason outcome idle alive keep",
    "respond timed out expired overdue stale ignored unreachable undelivered heart beat keepalive",
    "a an the of on with i am me my you your are have has it be will want please here there still",
    "ask asks send sends got received now new",
  ].flatMap((line) => line.split(" ")),
]);

/** Matches a word, or a part of `prevLogIndex`. */
const PART = /[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g;
const ONLY_LETTERS = /^[A-Za-z][A-Za-z_-]{0,63}$/;

/** Whether a word or a field's name consists of known words, as `prevLogIndex` does. */
export function isKnownWord(word: string): boolean {
  if (!ONLY_LETTERS.test(word)) return false;
  return (word.match(PART) ?? []).every((part) => KNOWN_WORDS.has(part.toLowerCase()));
}
