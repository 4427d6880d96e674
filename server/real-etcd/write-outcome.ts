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
import { SeenReceipts, type Verdict, type WriteAttempt, receiptsPrefix } from "./serial-numbers.ts";

export class WriteOutcome {
  readonly attempt: WriteAttempt;
  /** The position of the write's entry, once a message has carried it. */
  entry: LogPosition | undefined;
  readonly #cluster: EtcdCluster;
  /** Shared by all attempts at the write. */
  readonly #receipts: SeenReceipts;
  /** The outcome once it can no longer change: the receipt was found, or the entry is lost. */
  #final: Verdict | undefined;
  /** The store's revision at the last search for the write's receipt. */
  #searchedRevision = 0;
  #isSearching = false;
  /** The write is known not to be among the committed entries up to this index. */
  #absentUpTo: number;

  /** `earlier` is the attempt that this one retries. */
  constructor(attempt: WriteAttempt, cluster: EtcdCluster, earlier?: WriteOutcome) {
    this.#receipts = earlier ? earlier.#receipts : new SeenReceipts();
    this.attempt = attempt;
    this.#cluster = cluster;
    this.#absentUpTo = cluster.entries.committed.index;
  }

  onReceipts(receipts: readonly StoredPair[]): void {
    this.#receipts.add(receipts);
    this.#final ??= this.#receipts.verdictOn(this.attempt);
  }

  /** Looks for the write's receipt, if a member's store has changed since the last search. */
  async search(): Promise<void> {
    if (this.#final !== undefined || this.#isSearching) return;
    const upToDate = this.#cluster.members.find(
      ({ condition, isServing, stored }) =>
        condition === "up" && isServing && (stored.last?.revision ?? 0) > this.#searchedRevision,
    );
    if (upToDate?.client === undefined) return;

    this.#isSearching = true;
    const range = await upToDate.client.peek({ key: receiptsPrefix(this.attempt), isPrefix: true });
    this.#isSearching = false;
    this.#searchedRevision = range?.revision ?? upToDate.stored.last?.revision ?? 0;
    this.onReceipts(range?.pairs ?? []);
  }

  facts(answer: ClientRequest["answer"]): Verdict & Partial<LogPosition> {
    if (this.#final !== undefined) return { ...this.#final, ...this.entry };
    const outcome = this.#outcomeInLogs(answer);
    if (outcome === "lost") this.#final = { outcome };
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
