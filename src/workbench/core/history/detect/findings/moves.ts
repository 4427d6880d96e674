/**
 * Remembers the members that have a new address, until they answer there. pfsd takes a new port at
 * each start, and its leader may call the old one for a while, which looks like a cut.
 */
import { type ClusterChange, type KnownNodes, isTakingPart } from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  electionKindOf,
  originTraits,
  preVoteKindOf,
} from "#viewer/core/protocol/index.ts";
import { RESUME_MS, type ReplicationFinding } from "./judgement.ts";

interface Move {
  readonly formerAddress: string;
  readonly at: number;
}

export class Moves {
  /** Each member's address when it last took part, or else when it was first seen. */
  readonly #addresses = new Map<string, string>();
  readonly #unanswered = new Map<string, Move>();

  /** Messages were missed, and an answer may have been among them. */
  forget(): void {
    this.#unanswered.clear();
  }

  onChange({ at, before, after }: ClusterChange, { origin }: KnownNodes): void {
    if (after === undefined) {
      this.#addresses.delete(before?.uuid ?? "");
      this.#unanswered.delete(before?.uuid ?? "");
      return;
    }

    const { uuid, addr } = after;
    const formerAddress = this.#addresses.get(uuid);
    if (addr === "" || addr === formerAddress) return;
    if (formerAddress !== undefined && isTakingPart(after) !== "yes") return;

    this.#addresses.set(uuid, addr);

    // Our exporters show every restart. Without one, two of them only know the member by two routes.
    const ranOn = before !== undefined && isTakingPart(before) === "yes";
    const isOtherRoute = ranOn && originTraits(origin).includesPeerReports;
    if (formerAddress !== undefined && !isOtherRoute) {
      this.#unanswered.set(uuid, { formerAddress, at });
    }
  }

  onSent({ source, details }: EventMessage): void {
    if (!this.#unanswered.has(source)) return;

    // A member asks for votes just because the leader doesn't reach it.
    const isOfElection = (electionKindOf(details) ?? preVoteKindOf(details)) !== undefined;
    if (!isOfElection) this.#unanswered.delete(source);
  }

  /** Adds the former address to a member's silence, if that began when the member moved. */
  withFormerAddress(silence: ReplicationFinding): ReplicationFinding {
    const move = this.#unanswered.get(silence.members[0] ?? "");
    if (move === undefined || Math.abs(silence.from - move.at) > RESUME_MS) return silence;
    return { ...silence, formerAddress: move.formerAddress };
  }
}
