/**
 * Remembers the members that have a new address, until they answer there. pfsd takes a new port at
 * each start, and its leader may call the old one for a while, which looks like a cut. So may a
 * member that has restarted since, however long ago the move was.
 */
import { type ClusterChange, type KnownNodes, isTakingPart } from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  electionKindOf,
  habitsOf,
  originTraits,
  preVoteKindOf,
  readsAsReply,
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
  readonly #formerAddresses = new Map<string, string>();
  /** For a restarted member: the former addresses of those that have not answered it since. */
  readonly #mayCall = new Map<string, Map<string, string>>();

  /** Messages were missed, and an answer may have been among them. */
  forget(): void {
    this.#unanswered.clear();
    this.#mayCall.clear();
  }

  onChange({ at, before, after }: ClusterChange, { origin }: KnownNodes): void {
    if (after === undefined) {
      const all = [this.#addresses, this.#unanswered, this.#formerAddresses, this.#mayCall];
      for (const each of all) each.delete(before?.uuid ?? "");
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
    if (formerAddress === undefined || isOtherRoute || habitsOf(origin).process !== "pfsd") return;

    this.#unanswered.set(uuid, { formerAddress, at });
    this.#mayCall.set(uuid, new Map(this.#formerAddresses));
    this.#formerAddresses.set(uuid, formerAddress);
  }

  onSent({ source, target, details }: EventMessage): void {
    const doubted = this.#mayCall.get(target);
    if (doubted?.has(source) && readsAsReply(details)) doubted.delete(source);
    if (!this.#unanswered.has(source)) return;

    // A member asks for votes just because the leader doesn't reach it.
    const isOfElection = (electionKindOf(details) ?? preVoteKindOf(details)) !== undefined;
    if (!isOfElection) this.#unanswered.delete(source);
  }

  /** Adds the former address to a member's silence, if its leader may know no other. */
  withFormerAddress(silence: ReplicationFinding): ReplicationFinding {
    const [member = ""] = silence.members;
    const move = this.#unanswered.get(member);
    const formerAddress =
      move !== undefined && Math.abs(silence.from - move.at) <= RESUME_MS
        ? move.formerAddress
        : this.#mayCall.get(silence.others?.[0] ?? "")?.get(member);
    return formerAddress === undefined ? silence : { ...silence, formerAddress };
  }
}
