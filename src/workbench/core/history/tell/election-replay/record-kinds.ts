/** Tells quickly what a record of the event log has to do with voting. */
import { type EventLog, RECORD } from "#viewer/core/event-log/index.ts";
import { electionKindOf, mentionsVote, preVoteKindOf } from "#viewer/core/protocol/index.ts";
import type { MessageRecord } from "./read-election.ts";

/** A `word` mentions a vote, but not whether it asks, grants or refuses, such as a bare “vote”. */
type MessageKind = MessageRecord["kind"] | "word";

/** A campaign that began more records ago is not read. */
export const RECORDS_LIMIT = 50_000;

export class RecordKinds {
  readonly #eventLog: EventLog;
  /** By the number that the event log gives to a kind of message. */
  readonly #kinds: MessageKind[] = [];
  #hasAnswers = false;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
  }

  /** Whether the source has ever shown a message that may answer a candidate. */
  get hasAnswers(): boolean {
    this.#learnKinds();
    return this.#hasAnswers;
  }

  at(record: number): MessageKind | "note" {
    const { columns } = this.#eventLog;
    const index = this.#eventLog.indexOf(record);
    if (columns.record[index] !== RECORD.event) return "note";

    const id = columns.kind[index] ?? 0;
    if (id >= this.#kinds.length) this.#learnKinds();
    return this.#kinds[id] ?? "unknown";
  }

  #learnKinds(): void {
    const { kinds } = this.#eventLog;
    while (this.#kinds.length < kinds.size) {
      const details = kinds.textOf(this.#kinds.length);
      const other = mentionsVote(details) ? "word" : "unknown";
      const kind = electionKindOf(details) ?? preVoteKindOf(details) ?? other;
      this.#kinds.push(kind);
      this.#hasAnswers ||= kind === "reply" || kind === "word";
    }
  }
}
