/**
 * Finds out what became of one attempt to write, even if the client got no answer. There are two
 * kinds of evidence:
 * - The attempt's *receipt*, a key that its transaction stores (see `serial-numbers.ts`). It proves
 *   that the attempt was committed, and tells whether it was applied or skipped.
 * - Until a receipt is found, the members' Raft logs, as far as their messages have shown them.
 *
 * For example, a leader appends the write as entry 8 of term 2, and is then cut off. The write is
 * `uncommitted`. The others commit another entry 8, in term 3. Once the old leader has rejoined and
 * overwritten its copy, the write is `lost`.
 */
import type { ClientRequest, LogPosition, RequestOutcome } from "#viewer/core/protocol/index.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { StoredPair } from "./member-client.ts";
import { SeenReceipts, type Verdict, type WriteAttempt, receiptsPrefix } from "./serial-numbers.ts";

export class WriteOutcome {
  readonly attempt: WriteAttempt;
  /** The position of the attempt's log entry. The client sets it once a message has carried it. */
  entry: LogPosition | undefined;

  readonly #cluster: EtcdCluster;
  /** Shared by all attempts at the write. */
  readonly #receipts: SeenReceipts;
  /** The outcome once it can no longer change: the receipt was found, or the entry is lost. */
  #finalVerdict: Verdict | undefined;
  /** The store's revision at the last search for the write's receipt. */
  #searchedRevision = 0;
  #isSearching = false;
  /** The write is known not to be among the committed entries up to this index. */
  #absentUpTo: number;

  /** `earlier` is the attempt that this one retries. */
  constructor(attempt: WriteAttempt, cluster: EtcdCluster, earlier?: WriteOutcome) {
    this.attempt = attempt;
    this.#cluster = cluster;
    this.#receipts = earlier ? earlier.#receipts : new SeenReceipts();
    this.#absentUpTo = cluster.entries.committed.index;
  }

  /** Takes the receipts that a response or a search has found. */
  onReceipts(receipts: readonly StoredPair[]): void {
    this.#receipts.add(receipts);
    this.#finalVerdict ??= this.#receipts.verdictOn(this.attempt);
  }

  /** Looks for the write's receipt, if a member's store has changed since the last search. */
  async searchForReceipt(): Promise<void> {
    if (this.#finalVerdict !== undefined || this.#isSearching) return;

    const member = this.#cluster.members.find(
      ({ condition, isServing, stored }) =>
        condition === "up" && isServing && (stored.last?.revision ?? 0) > this.#searchedRevision,
    );
    if (member?.client === undefined) return;

    this.#isSearching = true;
    const range = await member.client.peek({ key: receiptsPrefix(this.attempt), isPrefix: true });
    this.#isSearching = false;

    this.#searchedRevision = range?.revision ?? member.stored.last?.revision ?? 0;
    this.onReceipts(range?.pairs ?? []);
  }

  /**
   * Works out the fields to add to the attempt's `ClientRequest`: its outcome, and the index and
   * term of its entry. What is unknown is left out. `answer` is what the client was told.
   */
  workOutFacts(answer: ClientRequest["answer"]): Verdict & Partial<LogPosition> {
    if (this.#finalVerdict !== undefined) return { ...this.#finalVerdict, ...this.entry };

    const outcome = this.#inferFromLogs(answer);
    // A lost attempt will never get a receipt, so the search can end.
    if (outcome === "lost") this.#finalVerdict = { outcome };
    return { ...(outcome && { outcome }), ...this.entry };
  }

  /** The outcome by the members' logs alone. Undefined if they don't tell. */
  #inferFromLogs(answer: ClientRequest["answer"]): RequestOutcome | undefined {
    // A refused write had no effect, so it has no outcome.
    if (!this.#cluster.seesAllMessages || answer === "refused") return undefined;
    if (this.entry !== undefined) return this.#inferFromEntry(this.entry);

    // No message has carried the write. That is worth reporting only once the client has given up.
    const hasGivenUp = answer === "none";
    return hasGivenUp && this.#isInNoLog() ? "unlogged" : undefined;
  }

  #inferFromEntry(entry: LogPosition): RequestOutcome | undefined {
    const { entries, members } = this.#cluster;
    const fate = entries.fateOf(entry);

    // Report the loss only when viewers can see it: once the entry's last copy is overwritten.
    const isInSomeLog = members.some(({ state }) => entries.isInLog(entry, state.end));
    if (fate === "lost" && isInSomeLog) return "uncommitted";

    // A committed retry may have been skipped or applied twice, so wait for its receipt.
    const isRetry = this.attempt.id !== this.attempt.first;
    if (fate === "committed" && isRetry) return undefined;

    return fate;
  }

  /**
   * Whether the write is certainly in no member's log, given that no message has carried it. That
   * requires having seen all new entries, because a leader may hold some that it hasn't sent yet.
   *
   * For example, entry 10 was the last committed one when the write was sent, and a member's log
   * now ends at 13. If messages have shown only 11 and 12, the write may be entry 13.
   */
  #isInNoLog(): boolean {
    const { entries, members } = this.#cluster;

    // Committed entries never change, so each needs to be checked only once.
    if (!entries.hasSeenAll(this.#absentUpTo, entries.committed)) return false;
    this.#absentUpTo = entries.committed.index;

    // Beyond those, each member's log may have entries of its own.
    return members.every(({ state }) => entries.hasSeenAll(this.#absentUpTo, state.end));
  }
}
