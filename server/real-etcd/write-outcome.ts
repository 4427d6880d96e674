/** Follows one attempt at a write through the members' logs and stores, whatever its client heard. */
import type {
  ClientRequest,
  LogPosition,
  RequestOutcome,
} from "../../src/core/stream/protocol/index.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { StoredPair } from "./member-client.ts";
import { type Attempt, outcomeIn, receiptsPrefix } from "./serial-numbers.ts";

export class WriteOutcome {
  readonly attempt: Attempt;
  /** Its entry, once a message has shown it. */
  entry: LogPosition | undefined;
  readonly #cluster: EtcdCluster;
  /** What its receipt says, or that it is lost. Neither can change. */
  #final: RequestOutcome | undefined;
  /** The revision of the store in which its receipt was last looked for. */
  #searchedRevision = 0;
  #isSearching = false;
  /** It is none of the committed entries up to this index. */
  #absentUpTo: number;

  constructor(attempt: Attempt, cluster: EtcdCluster) {
    this.attempt = attempt;
    this.#cluster = cluster;
    this.#absentUpTo = cluster.entries.committed.index;
  }

  onReceipts(receipts: readonly StoredPair[]): void {
    this.#final ??= outcomeIn(receipts, this.attempt);
  }

  /** Looks for its receipt, if a store has changed since the last time. */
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
    // The loss is told when the audience can see it: once the last copy is overwritten.
    if (fate === "lost" && isHeld) return "uncommitted";
    // Only its receipt tells what a committed retry has done.
    return fate === "committed" && attempt.id !== attempt.first ? undefined : fate;
  }

  /** A leader may hold entries that it has sent to nobody, and any of them may be this write. */
  #isInNoLog(): boolean {
    const { entries, members } = this.#cluster;
    if (!entries.hasSeenAll(this.#absentUpTo, entries.committed)) return false;
    this.#absentUpTo = entries.committed.index;
    return members.every(({ state }) => entries.hasSeenAll(this.#absentUpTo, state.end));
  }
}
