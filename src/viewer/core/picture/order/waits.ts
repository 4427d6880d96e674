/** Remembers what each node, and each lane between two nodes, is waiting for in the picture. */
import type { Packet } from "./parts.ts";

/** A change of a node this soon after a message to it is taken for that message's effect. */
const EFFECT_MS = 250;

export class Waits {
  /** By node: when it is drawn in the state in which it sends its next message. */
  readonly #readyAt = new Map<string, number>();
  /** By node: when the last cause truly reached it, and when its packet lands. */
  readonly #causes = new Map<string, { readonly at: number; readonly landsAt: number }>();
  /** By lane: when its last request for a vote lands, and when its last other cause does. */
  readonly #askedAt = new Map<string, number>();
  readonly #calledAt = new Map<string, number>();
  /** No lane and no node waits for anything after this instant. */
  until = -Infinity;

  /** When the packet's sender is drawn as it was when it sent it. */
  readyAt({ source, at }: Packet): number {
    return Math.max(at, this.#readyAt.get(source) ?? at);
  }

  /** When the request has landed that this vote answers. */
  askedAt({ source, target, at }: Packet): number {
    return this.#askedAt.get(laneOf(target, source)) ?? at;
  }

  /** When the call has landed that this packet may answer. */
  calledAt({ source, target, at }: Packet): number {
    return this.#calledAt.get(laneOf(target, source)) ?? at;
  }

  /** When the packet lands that has caused a change of the node at `at`, if one has. */
  causeLandsAt(node: string, at: number): number {
    const cause = this.#causes.get(node);
    return cause !== undefined && at - cause.at < EFFECT_MS ? cause.landsAt : at;
  }

  /** Lets the node's further packets wait until then. */
  delay(node: string, until: number): void {
    this.#readyAt.set(node, Math.max(until, this.#readyAt.get(node) ?? until));
    this.until = Math.max(this.until, until);
  }

  /** Notes a packet for which its receiver's answer, and its change, must wait. */
  noteCause({ source, target, at, part, isLost }: Packet, landsAt: number): void {
    if (isLost) return;
    const isAsking = part === "vote-request" || part === "pre-vote-request";
    (isAsking ? this.#askedAt : this.#calledAt).set(laneOf(source, target), landsAt);
    this.#causes.set(target, { at, landsAt });
    this.until = Math.max(this.until, landsAt);
  }
}

function laneOf(source: string, target: string): string {
  return `${source}\n${target}`;
}
