/** Recognises pfsd's known fault: a replaced leader sends a last heartbeat in its successor's term. */
import type { Violation } from "../../../../core/history/detect/violation.ts";
import { type Message, parseNodeState } from "../../../../core/stream/protocol/index.ts";

export class LateHeartbeats {
  /** The term that each member last reported to lead, unless it has been a candidate since. */
  readonly #ledTerms = new Map<string, number>();

  read(message: Message): void {
    if (message.type === "event") {
      if (message.details === "request-vote") this.#ledTerms.delete(message.source);
      return;
    }
    for (const { uuid, state, raft } of message.type === "state" ? message.nodes : [message.node]) {
      const { role } = parseNodeState(state ?? "");
      if (role === "candidate") this.#ledTerms.delete(uuid);
      if (role === "leader" && raft?.term !== undefined) this.#ledTerms.set(uuid, raft.term);
    }
  }

  /** The sentence for two leaders in one term, if one of them has only sent such a heartbeat. */
  explain(
    { nodes, proof }: Pick<Violation, "nodes" | "proof">,
    nameOf: (uuid: string) => string,
  ): string | undefined {
    for (const { message } of proof) {
      if (!("type" in message)) continue;
      const term = message.payload?.["term"];
      const led = this.#ledTerms.get(message.source);
      const successor = nodes.find((uuid) => uuid !== message.source);
      if (typeof term !== "number" || led === undefined || led >= term || !successor) continue;

      return (
        `${nameOf(message.source)}, the leader of term ${led}, sent a leader's message in ` +
        `${nameOf(successor)}'s term ${term}, in which it was not seen to stand. ` +
        "This is a known fault of pfsd, and not of Raft."
      );
    }

    return undefined;
  }
}
