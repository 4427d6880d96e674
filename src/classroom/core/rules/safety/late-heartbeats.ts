/** Recognises pfsd's known fault: a replaced leader sends a last heartbeat in its successor's term. */
import type { Violation } from "#workbench/core/history/detect/violation.ts";
import { type Message, parseNodeState } from "#viewer/core/protocol/index.ts";

export class LateHeartbeats {
  /** The term that each member last reported to lead. */
  readonly #ledTerms = new Map<string, number>();
  /** The highest term in which each member has asked for votes, or voted for itself. */
  readonly #stoodTerms = new Map<string, number>();

  /**
   * A leader that wakes up may first time out and stand in a term that is long over. It then takes
   * its successor's term a moment before it follows, so the role of candidate alone proves nothing.
   */
  read(message: Message): void {
    if (message.type === "event") {
      if (message.details === "request-vote") {
        this.#noteCandidacy(message.source, message.payload?.["term"]);
      }
      return;
    }

    for (const { uuid, state, raft } of message.type === "state" ? message.nodes : [message.node]) {
      const { role } = parseNodeState(state ?? "");
      if (raft?.votedFor === uuid) this.#noteCandidacy(uuid, raft.term);
      if (role === "leader" && raft?.term !== undefined) this.#ledTerms.set(uuid, raft.term);
    }
  }

  #noteCandidacy(uuid: string, term: unknown): void {
    if (typeof term !== "number") return;
    this.#stoodTerms.set(uuid, Math.max(term, this.#stoodTerms.get(uuid) ?? 0));
  }

  /** The words for two leaders in one term, if one of them has only sent such a heartbeat. */
  explain(
    { nodes, proof }: Pick<Violation, "nodes" | "proof">,
    nameOf: (uuid: string) => string,
  ): Pick<Violation, "title" | "sentence"> | undefined {
    for (const { message } of proof) {
      if (!("type" in message)) continue;
      const term = message.payload?.["term"];
      const led = this.#ledTerms.get(message.source);
      const successor = nodes.find((uuid) => uuid !== message.source);
      if (typeof term !== "number" || led === undefined || led >= term || !successor) continue;
      if ((this.#stoodTerms.get(message.source) ?? 0) >= term) continue;

      return {
        title: "Late message from a replaced leader",
        sentence:
          `${nameOf(message.source)}, the leader of term ${led}, sent a leader's message in ` +
          `${nameOf(successor)}'s term ${term}, in which it was not seen to stand. ` +
          "This is a known fault of pfsd, and not of Raft.",
      };
    }

    return undefined;
  }
}
