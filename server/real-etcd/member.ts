/**
 * One member: its process, and whether it is alive. A frozen process still accepts bytes, so a
 * message that was passed on to it counts as delivered only at its next sign of life.
 */
import type { ClientRequest, EventMessage } from "../../src/core/stream/protocol/index.ts";
import { memberIdOf } from "./etcd-ids.ts";
import type { MemberPlace } from "./etcd-program.ts";
import type { KnownEntries } from "./known-entries.ts";
import type { MemberClient, MemberStatus } from "./member-client.ts";
import { MemberState } from "./member-state.ts";
import { StoredValue } from "./stored-value.ts";
import type { MemberProcess } from "./workspace.ts";

/** `silent`: it runs, and has sent nothing for a while, not even its status. */
export type Condition = "down" | "starting" | "up" | "frozen" | "silent";

export interface MemberListener {
  onCondition(member: Member): void;
  onStatus(member: Member, status: MemberStatus): void;
  onDelivered(event: EventMessage): void;
}

export const TICK_MS = 100;
/** Time is counted in ticks, so that nobody seems silent after our own process was stopped. */
const SILENT_TICKS = 30;
const POLL_TICKS = 3;
/** Most messages are answered within this time. Otherwise the status is the next sign of life. */
const ANSWER_MS = 10;

export class Member {
  /** From 1, as in its name. */
  readonly number: number;
  readonly uuid: string;
  readonly place: MemberPlace;
  readonly state: MemberState;
  readonly stored = new StoredValue();
  /** What the demo's client has asked of it. The list is replaced when it changes. */
  requests: readonly ClientRequest[] = [];
  condition: Condition = "down";
  /** Both are undefined while it is down. */
  process: MemberProcess | undefined;
  client: MemberClient | undefined;
  /** It has answered a client since its start. */
  isServing = false;
  /** We have killed its latest process, which may take a moment to end. */
  isKilled = false;
  readonly #listener: MemberListener;
  #unconfirmed: EventMessage[] = [];
  #hasSpoken = false;
  #quietTicks = 0;
  #ticks = 0;
  #applied = 0;
  #askedClient: MemberClient | undefined;
  #confirming: NodeJS.Timeout | undefined;

  constructor(
    number: number,
    place: MemberPlace,
    cluster: { readonly token: string; readonly entries: KnownEntries },
    listener: MemberListener,
  ) {
    this.number = number;
    this.place = place;
    this.uuid = memberIdOf(place.advertisedUrl, cluster.token);
    this.state = new MemberState(this.uuid, cluster.entries);
    this.#listener = listener;
  }

  get isDown(): boolean {
    return this.condition === "down" || this.isKilled;
  }

  setFrozen(isFrozen: boolean): void {
    this.process?.setFrozen(isFrozen);
    this.#review();
  }

  /** Brings `stored` up to date. Resolves with whether the member has answered. */
  async readStore(): Promise<boolean> {
    if (this.client === undefined || this.condition !== "up" || !this.isServing) return false;
    return this.stored.read(this.client, this.#applied);
  }

  onStart(process: MemberProcess, client: MemberClient): void {
    this.process = process;
    this.client = client;
    this.isKilled = false;
    this.#hasSpoken = false;
    this.state.onStart();
    this.#review();
  }

  onEnd(): void {
    this.client?.close();
    this.client = undefined;
    this.process = undefined;
    this.isServing = false;
    this.#review();
  }

  tick(): void {
    this.#ticks += 1;
    this.#quietTicks = this.condition === "frozen" ? 0 : this.#quietTicks + 1;
    this.#review();
    if (this.#ticks % POLL_TICKS === 0) void this.#poll();
  }

  /** Anything came from it. So what it sends is always reported after what it has received. */
  onHeard(): void {
    this.#hasSpoken = true;
    this.#quietTicks = 0;
    if (this.condition !== "up") this.#review();
    if (this.#unconfirmed.length === 0) return;
    clearTimeout(this.#confirming);
    for (const event of this.#unconfirmed.splice(0)) this.#listener.onDelivered(event);
  }

  /** The message of this event was passed on to it. */
  onPassed(event: EventMessage): void {
    if (this.condition !== "up") return;
    if (this.#unconfirmed.length === 0)
      this.#confirming = setTimeout(() => void this.#poll(), ANSWER_MS);
    this.#unconfirmed.push(event);
  }

  async #poll(): Promise<void> {
    const { client, state } = this;
    if (client === undefined || client === this.#askedClient) return;
    const { changes } = state;
    this.#askedClient = client;
    const status = await client.status();
    if (client !== this.client) return;
    this.#askedClient = undefined;
    if (status?.id !== this.uuid) return;
    this.onHeard();
    if (state.changes !== changes) return;
    this.isServing = true;
    this.#applied = status.lastApplied;
    void this.stored.follow(client, status.lastApplied);
    state.onStatus(status);
    this.#listener.onStatus(this, status);
  }

  #review(): void {
    const condition = this.#conditionNow();
    if (condition === this.condition) return;
    this.condition = condition;
    // Nobody knows whether these have arrived or ever will, so they are left out.
    this.#unconfirmed = [];
    clearTimeout(this.#confirming);
    this.#listener.onCondition(this);
  }

  #conditionNow(): Condition {
    if (this.process === undefined) return "down";
    if (this.process.isFrozen()) return "frozen";
    if (!this.#hasSpoken) return "starting";
    return this.#quietTicks > SILENT_TICKS ? "silent" : "up";
  }
}
