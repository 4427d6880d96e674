/** Elections after node-1 has gone down, as an exporter reports them with and without extensions. */
import { later } from "./page-clock.ts";
import { cluster, event, node, nodechange, state } from "./wire.ts";

export const uuidOf = (member: number): string => node(member).uuid;

export class Elections {
  readonly #count: number;
  readonly #hasExtensions: boolean;

  constructor(count: number, hasExtensions: boolean) {
    this.#count = count;
    this.#hasExtensions = hasExtensions;
  }

  /** node-1 leads, and the last member reports. */
  calm(): string {
    const nodes = cluster(this.#count).map((member, index) => ({
      ...member,
      state: this.#words(index + 1, index === 0 ? "leader" : "follower"),
      ...(this.#hasExtensions && { raft: { term: 1 } }),
    }));
    return state(...nodes);
  }

  become(member: number, role: string): string {
    const electionTimer = { timeoutMs: 600_000, leftMs: 600_000 - 50_000 * member };
    const extensions = this.#hasExtensions &&
      role !== "inactive" && { raft: { term: 2 }, electionTimer };
    return nodechange("update", { ...node(member, this.#words(member, role)), ...extensions });
  }

  stand(candidate: number): readonly string[] {
    const others = cluster(this.#count).filter(({ uuid }) => uuid !== uuidOf(candidate));
    const requests = others.map(({ uuid }) => event(uuidOf(candidate), uuid, "request-vote"));
    return [this.become(candidate, "candidate"), ...requests, later(10)];
  }

  grant(voter: number, candidate: number): readonly string[] {
    return [this.become(voter, "follower"), this.#reply(voter, candidate, true)];
  }

  refuse(voter: number, candidate: number): string {
    return this.#reply(voter, candidate, false);
  }

  /** Lets two seconds pass. It ends with a sign of life, because a quiet source gets no tally. */
  wait(): readonly string[] {
    return [later(2_000), nodechange("update", { uuid: uuidOf(this.#count) })];
  }

  #words(member: number, role: string): string {
    return member === this.#count ? `current|${role}` : role;
  }

  #reply(voter: number, candidate: number, granted: boolean): string {
    const source = uuidOf(voter);
    const target = uuidOf(candidate);
    if (!this.#hasExtensions) {
      return event(source, target, granted ? "vote-granted" : "vote-refused");
    }
    const data = { source, target, details: "request-vote-reply", payload: { term: 2, granted } };
    return JSON.stringify({ type: "event", data });
  }
}
