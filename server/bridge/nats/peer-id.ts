/** Derives the id of a NATS server in its Raft groups: eight letters from a hash of its name. */
import { copyString } from "../../../src/core/base/index.ts";
import { natsPeerId } from "../../../src/core/logs/index.ts";

const PEER = /^[0-9A-Za-z]{8}$/;
/** The names of routes come again with every poll. */
const known = new Map<string, string>();
const KNOWN_LIMIT = 100;
const NAME_LIMIT = 256;

/** As `getHash` in nats-server's events.go, since 2.2. Older servers leave out their own id. */
export function peerOf(name: string): string {
  const before = known.get(name);
  if (before !== undefined) return before;
  const id = natsPeerId(name);
  if (known.size < KNOWN_LIMIT && name.length <= NAME_LIMIT) known.set(copyString(name), id);
  return id;
}

/** Undefined for a value that is no id. */
export function readPeer(value: unknown): string | undefined {
  return typeof value === "string" && PEER.test(value) ? value : undefined;
}
