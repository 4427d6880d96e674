/** Tells which part each kind of message plays in an election or a write. */
import type { EventLog } from "../../event-log/index.ts";
import {
  electionKindOf,
  preVoteKindOf,
  readsAsReply,
  usualKindOf,
  withoutUnread,
} from "../../protocol/index.ts";

export type Part =
  | "vote-request"
  | "vote"
  | "pre-vote-request"
  | "pre-vote"
  | "transfer"
  | "write-request"
  | "entries"
  | "heartbeat"
  | "heartbeat-reply"
  | "other-reply"
  | "other";

/** An event of the log that has a packet. Its nodes go by their uuids. */
export interface Packet {
  readonly seq: number;
  readonly at: number;
  readonly source: string;
  readonly target: string;
  readonly kind: number;
  readonly part: Part;
  readonly isLost: boolean;
  readonly isRefusal: boolean;
}

const OF_VOTES = { request: "vote-request", reply: "vote", transfer: "transfer" } as const;
const OF_PRE_VOTES = { request: "pre-vote-request", reply: "pre-vote" } as const;
const OF_WRITES: Readonly<Record<string, Part>> = {
  write: "write-request",
  "write-request": "write-request",
  "append-entries": "entries",
  heartbeat: "heartbeat",
  "heartbeat-reply": "heartbeat-reply",
};

export class Parts {
  /** The source has a name for heartbeats, so its `append-entries` carry entries. */
  namesHeartbeats = false;
  readonly #kinds: EventLog["kinds"];
  readonly #byKind: Part[] = [];

  constructor(kinds: EventLog["kinds"]) {
    this.#kinds = kinds;
  }

  of(kind: number): Part {
    while (this.#byKind.length < this.#kinds.size) {
      const part = findPart(this.#kinds.textOf(this.#byKind.length));
      this.#byKind.push(part);
      this.namesHeartbeats ||= part === "heartbeat";
    }
    return this.#byKind[kind] ?? "other";
  }
}

function findPart(details: string): Part {
  const preVote = preVoteKindOf(details);
  if (preVote !== undefined) return OF_PRE_VOTES[preVote];

  const vote = electionKindOf(details);
  if (vote !== undefined) return OF_VOTES[vote];

  const part = OF_WRITES[usualKindOf(withoutUnread(details)) ?? ""];
  return part ?? (readsAsReply(details) ? "other-reply" : "other");
}
