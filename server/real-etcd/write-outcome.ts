/**
 * Finds out from the members' logs and stores what became of one attempt to write, even if the
 * client got no answer.
 */
import type {
  ClientRequest,
  LogPosition,
  RequestOutcome,
} from "../../src/core/stream/protocol/index.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { StoredPair } from "./member-client.ts";
import { type WriteAttempt, outcomeIn, receiptsPrefix } from "./serial-numbers.ts";

export class WriteOutcome {
  readonly attempt: WriteAttempt;
  /** The position of the write's entry, once a message has carried it. */
  entry: LogPosition | undefined;
  readonly #cluster: EtcdCluster;
  /** The outcome once it can no longer change: the receipt was found, or the entry is lost. */
  #final: RequestOutcome | undefined;
  /** The store's revision at the last search for the write's receipt. */
  #searchedRevision = 0;
  #isSearching = false;
  /** The write is known not to be among the committed entries up to this index. */
  #absentUpTo: number;

  constructor(attempt: WriteAttempt, cluster: EtcdCluster) {
    this.attempt = attempt;
    this.#cluster = cluster;
    this.#absentUpTo = cluster.entries.committed.index;
  }

  onReceipts(receipts: readonly StoredPair[]): void {
    this.#final ??= outcomeIn(receipts, this.attempt);
  }

  /** Looks for the write's receipt, if a member's store has changed since the last search. */
  async search(): Promise<void> {
    if (this.#final !== undefined || this.#isSearching) return;
    const witness = this.#cluster.members.find(
      ({ condition, isServing, stored }) =>
        condition === "up" && isServing && (stored.last?.revision ?? 0) > this.#searchedRevision,
    );
    if (witness?.client === undefined) return;
    this.#isSearching = true;
    const range = await witness.client.peek({ key: receiptsPrefix(this.attempt), isPrefix: true });
    this.#isSearching = false;
    this.#searchedRevision = range?.revision ?? witness.stored.last?.revision ?? 0;
    this.onReceipts(range?.pairs ?? []);
  }

  facts(answer: ClientRequest["answer"]): Pick<ClientRequest, "outcome" | "index" | "term"> {
    const outcome = this.#final ?? this.#outcomeInLogs(answer);
    if (outcome === "lost") this.#final = outcome;
    return { ...(outcome && { outcome }), ...this.entry };
  }

  #outcomeInLogs(answer: ClientRequest["answer"]): RequestOutcome | undefined {
    const { entries, members, seesAllMessages } = this.#cluster;
    const { entry, attempt } = this;
    if (!seesAllMessages || answer === "refused") return undefined;
    if (entry === undefined) return answer === "none" && this.#isInNoLog() ? "unlogged" : undefined;
    const fate = entries.fateOf(entry);
    const isHeld = members.some(({ state }) => entries.isInLog(entry, state.end));
    // Report the loss only when viewers can see it: once the entry's last copy is overwritten.
    if (fate === "lost" && isHeld) return "uncommitted";
    // A committed retry may have been skipped or applied twice, so wait for its receipt.
    return fate === "committed" && attempt.id !== attempt.first ? undefined : fate;
  }

  /**
   * Whether the write is certainly in no member's log. That requires having seen all new entries,
   * because a leader may hold some that it has sent to nobody.
   */
  #isInNoLog(): boolean {
    const { entries, members } = this.#cluster;
    if (!entries.hasSeenAll(this.#absentUpTo, entries.committed)) return false;
    this.#absentUpTo = entries.committed.index;
    return members.every(({ state }) => entries.hasSeenAll(this.#absentUpTo, state.end));
  }
}
