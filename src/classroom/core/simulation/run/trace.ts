/** Hashes everything that happens in a run. Runs with equal hashes were equal in every fact. */

import { isObject } from "#viewer/core/base/index.ts";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { lastIndex, lastTerm } from "../../raft/index.ts";
import type { WorldFact, FactListener } from "../world/fact.ts";

interface Trace {
  /** The listener to pass to `advance`, `worldAfter` or `replay`. */
  readonly onFact: FactListener;
  /** SHA-256 of all facts so far, as 64 hexadecimal digits. */
  readonly hash: () => string;
}

/** How many characters are collected before hashing. A call for each fact would be slower. */
const PIECE_LENGTH = 16_384;

export function createTrace(): Trace {
  const hash = sha256.create();
  let piece = "";

  const take = (): void => {
    hash.update(utf8ToBytes(piece));
    piece = "";
  };

  return {
    onFact(fact) {
      // Skip "request" facts: they restate others, and released hashes were made without them.
      if (fact.type === "request") return;
      piece += `${lineOf(fact)}\n`;
      if (piece.length > PIECE_LENGTH) take();
    },
    hash() {
      take();
      return bytesToHex(hash.clone().digest());
    },
  };
}

/** A fact as one line of text. */
function lineOf(fact: WorldFact): string {
  if (fact.type !== "stepped") return canonicalJson(fact);
  const { at, type, host, input, output } = fact;
  // Messages are left out here: each has its own line when it is sent.
  const { write, committed, reads, refusal } = output;
  const { role, term, vote, leader, commitIndex, applied, electionTimeout, log } = output.node;
  const logEnd = { lastIndex: lastIndex(log), lastTerm: lastTerm(log) };
  const node = { role, term, vote, leader, commitIndex, applied, electionTimeout, ...logEnd };
  return canonicalJson({ at, type, host, input, node, write, committed, reads, refusal });
}

/** JSON with sorted keys, so that equal values give equal text. Undefined fields are left out. */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map((item) => canonicalJson(item)).join(",")}]`;
  if (!isObject(value)) return JSON.stringify(value) ?? "null";
  const fields = Object.keys(value)
    .filter((key) => value[key] !== undefined)
    .toSorted()
    .map((key) => `${JSON.stringify(key)}:${canonicalJson(value[key])}`);
  return `{${fields.join(",")}}`;
}
