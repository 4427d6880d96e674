/** What a stream's indexes show outright, read without any of the product's bookkeeping. */
import { reportsIn } from "#workbench/core/stream/merge/exporter-stream.ts";
import {
  type EventMessage,
  type NodeReport,
  isLeaderKind,
  parseNodeState,
} from "#viewer/core/protocol/index.ts";
import { SHIFT_MS } from "./answers.ts";
import type { Stream } from "./stream.ts";

interface Rise {
  readonly at: number;
  readonly index: number;
}

export class Indexes {
  /** Each new highest commit index. `isSeen`: its witness had a lower one just before. */
  readonly #commits: (Rise & { readonly isSeen: boolean })[] = [];
  /** By uuid: the committed entries that the member has sent. No leader can take those back. */
  readonly #sent = new Map<string, Rise[]>();
  readonly #witnessedAt = new Map<string, number>();
  readonly #leaderOfTerm = new Map<number | undefined, string>();

  constructor(stream: Stream) {
    for (const { at, messages } of stream) {
      for (const message of messages) {
        if (message.type === "event") this.#addEvent(message, at);
        for (const report of reportsIn(message)) this.#addReport(report, at);
      }
    }
  }

  /** Infinity before the first commit index. */
  committedAt(at: number): number {
    return this.#commits.findLast((rise) => rise.at <= at)?.index ?? Infinity;
  }

  roseBetween(from: number, until: number): boolean {
    return this.#commits.some(({ at, isSeen }) => isSeen && at > from && at <= until);
  }

  sentBy(uuid: string, at: number): number {
    return this.#sent.get(uuid)?.findLast((rise) => rise.at <= at)?.index ?? 0;
  }

  #addEvent({ source, details, payload }: EventMessage, at: number): void {
    const index = payload?.["leaderCommit"];
    if (typeof index !== "number" || !isLeaderKind(details)) return;
    this.#addCommit(source, index, at);
    this.#addSent(source, index, at);
  }

  #addReport({ uuid, state = "", raft = {} }: NodeReport, at: number): void {
    const { term, commitIndex, lastLogIndex = 0, lastLogTerm } = raft;
    if (term !== undefined && parseNodeState(state).role === "leader") {
      this.#leaderOfTerm.set(term, uuid);
    }
    if (commitIndex === undefined) return;
    this.#addCommit(uuid, commitIndex, at);
    // A log that ends in a term has come from that term's leader.
    const sender = this.#leaderOfTerm.get(lastLogTerm);
    if (sender !== undefined) this.#addSent(sender, Math.min(commitIndex, lastLogIndex), at);
  }

  #addCommit(witness: string, index: number, at: number): void {
    const isSeen = at - (this.#witnessedAt.get(witness) ?? -Infinity) <= SHIFT_MS;
    if (index > (this.#commits.at(-1)?.index ?? 0)) this.#commits.push({ at, index, isSeen });
    this.#witnessedAt.set(witness, at);
  }

  #addSent(uuid: string, index: number, at: number): void {
    const rises = this.#sent.get(uuid) ?? [];
    if (index > (rises.at(-1)?.index ?? 0)) rises.push({ at, index });
    this.#sent.set(uuid, rises);
  }
}
