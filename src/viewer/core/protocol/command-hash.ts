/**
 * Hashes applied commands, so that `check` can compare those whose text is masked or left out. The
 * key is random and never stored, so nobody can test a guess at a command.
 */
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, randomBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { isObject, rewriteJson } from "../base/index.ts";

/** What stands for a command in a recording. */
export interface HashedCommand {
  /** The command with `***` for its secrets. Absent in what is made for others. */
  readonly masked?: unknown;
  readonly hash: string;
  /** Names the hash's key. If a hash was hashed again, the first key follows the second. */
  readonly hashedBy: string;
}

const HASH = /^[\da-f]{16}$/;
const KEY_NAMES = /^(?:[\da-f]{8}){1,2}$/;

export class CommandHasher {
  readonly #key = randomBytes(32);
  readonly #name = bytesToHex(randomBytes(4));

  hash(command: unknown): HashedCommand {
    // `rewriteJson` limits the depth, so `JSON.stringify` can't overflow the stack.
    const text = JSON.stringify(rewriteJson(command, { text: (_, each) => each }));
    const hash = bytesToHex(hmac(sha256, this.#key, utf8ToBytes(text)).subarray(0, 8));
    return { hash, hashedBy: this.#name + (isHashed(command) ? command.hashedBy : "") };
  }
}

export function isHashed(command: unknown): command is HashedCommand {
  if (!isObject(command)) return false;
  const { hash, hashedBy } = command;
  const hasHash = typeof hash === "string" && HASH.test(hash);
  return hasHash && typeof hashedBy === "string" && KEY_NAMES.test(hashedBy);
}

/**
 * Names the keys that a command was hashed with. Two commands can be compared only if the keys of
 * one begin with those of the other. For example, a masked command differs from every plain one,
 * since that has no secret, and a number differs from every other command, since it is never hashed.
 */
export function keysOfCommand(command: unknown): string {
  if (typeof command === "number") return "";
  if (!isHashed(command)) return "text ";
  return "masked" in command ? `text ${command.hashedBy}` : command.hashedBy;
}
