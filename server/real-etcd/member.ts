/**
 * One member: its process, and whether it is alive. A frozen process still accepts bytes, so a
 * message that was passed on to it counts as delivered only at its next sign of life.
 */
import type { ClientRequest, EventMessage } from "#viewer/core/protocol/index.ts";
import { memberIdOf } from "./etcd-ids.ts";
import type { MemberPlace } from "./etcd-program.ts";
import type { KnownEntries } from "./known-entries.ts";
import type { MemberClient, PolledStatus } from "./member-client.ts";
import { MemberState } from "./member-state.ts";
import { StoredValue } from "./stored-value.ts";
import type { MemberProcess } from "./workspace.ts";

/** `silent` means that the process runs, but has sent no message and no status for a while. */
export type ProcessState = "down" | "starting" | "up" | "frozen" | "silent";

export interface MemberListener {
  onCondition(member: Member): void;
  onStatus(member: Member, status: PolledStatus): void;
  onDelivered(event: EventMessage): void;
}

export const TICK_MS = 100;
/**
 * A member counts as silent after this many ticks without a sign of life. Ticks, unlike the clock,
 * don't advance while our own process is suspended.
 */
const SILENT_TICKS = 30;
const POLL_TICKS = 3;
/** How long to wait for a reply to a message before polling the member for a sign of life. */
const ANSWER_MS = 10;

export class Member {
  /** The number in the member's name, counted from 1. */
  readonly number: number;
  readonly uuid: string;
  readonly place: MemberPlace;
  readonly state: MemberState;
  readonly stored = new StoredValue();
  /**
   * The requests that the demo's client has sent to this member. A change replaces the whole list.
   */
  requests: readonly ClientRequest[] = [];
  condition: ProcessState = "down";
  /** `process` and `client` are undefined while the member is down. */
  process: MemberProcess | undefined;
  client: MemberClient | undefined;
  /** Whether the member has answered on its client port since it started. */
  isServing = false;
  /** Whether we have killed the member's latest process, which may take a moment to exit. */
  isKilled = false;
  readonly #listener: MemberListener;
  readonly #electionTicks: number;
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
    cluster: {
      readonly token: string;
      readonly entries: KnownEntries;
      readonly electionMs: number;
    },
    listener: MemberListener,
  ) {
    this.number = number;
    this.place = place;
    this.uuid = memberIdOf(place.advertisedUrl, cluster.token);
    this.state = new MemberState(this.uuid, cluster.entries);
    this.#listener = listener;
    this.#electionTicks = cluster.electionMs / TICK_MS;
  }

  get isDown(): boolean {
    return this.condition === "down" || this.isKilled;
  }

  setFrozen(isFrozen: boolean): void {
    this.process?.setFrozen(isFrozen);
    this.#updateCondition();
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
    this.#updateCondition();
  }

  onEnd(): void {
    this.client?.close();
    this.client = undefined;
    this.process = undefined;
    this.isServing = false;
    this.#updateCondition();
  }

  tick(): void {
    this.#ticks += 1;
    this.#quietTicks = this.condition === "frozen" ? 0 : this.#quietTicks + 1;
    this.#updateCondition();
    if (this.#ticks % POLL_TICKS === 0) void this.#poll();
  }

  /**
   * Records a sign of life, which confirms the delivery of all messages forwarded to the member.
   * They are reported now, so that they appear before its replies.
   */
  onHeard(): void {
    this.#hasSpoken = true;
    this.#quietTicks = 0;
    if (this.condition !== "up") this.#updateCondition();
    if (this.#unconfirmed.length === 0) return;
    clearTimeout(this.#confirming);
    for (const event of this.#unconfirmed.splice(0)) this.#listener.onDelivered(event);
  }

  /** Holds the event of a forwarded message until the member's next sign of life confirms it. */
  onPassed(event: EventMessage): void {
    if (this.condition !== "up") return;
    if (this.#unconfirmed.length === 0) {
      this.#confirming = setTimeout(() => void this.#poll(), ANSWER_MS);
    }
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

  #updateCondition(): void {
    const condition = this.#conditionNow();
    if (condition === this.condition) return;
    this.condition = condition;
    // Drop the unconfirmed messages, because we can't tell whether they arrived.
    this.#unconfirmed = [];
    clearTimeout(this.#confirming);
    this.#listener.onCondition(this);
  }

  #conditionNow(): ProcessState {
    if (this.process === undefined) return "down";
    if (this.process.isFrozen()) return "frozen";
    if (!this.#hasSpoken) return "starting";
    // Until it serves clients, a member answers no poll. Without a leader, its only signs of life
    // are its vote requests, which are up to two election timeouts apart.
    const pause = this.isServing ? 0 : 2 * this.#electionTicks;
    return this.#quietTicks > pause + SILENT_TICKS ? "silent" : "up";
  }
}
