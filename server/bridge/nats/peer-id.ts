/** Derives the id of a NATS server in its Raft groups: eight letters from a hash of its name. */
import { createHash } from "node:crypto";
import { copyString } from "../../../src/core/base/index.ts";

const LETTERS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
const LENGTH = 8;
const PEER = /^[0-9A-Za-z]{8}$/;
/** The names of routes come again with every poll. */
const known = new Map<string, string>();
const KNOWN_LIMIT = 100;
const NAME_LIMIT = 256;

/** As `getHash` in nats-server's events.go, since 2.2. Older servers leave out their own id. */
export function peerOf(name: string): string {
  const before = known.get(name);
  if (before !== undefined) return before;
  const sum = createHash("sha256").update(name).digest();
  const id = [...sum.subarray(0, LENGTH)].map((byte) => LETTERS[byte % LETTERS.length]).join("");
  if (known.size < KNOWN_LIMIT && name.length <= NAME_LIMIT) known.set(copyString(name), id);
  return id;
}

/** Undefined for a value that is no id. */
export function readPeer(value: unknown): string | undefined {
  return typeof value === "string" && PEER.test(value) ? value : undefined;
}
