/**
 * The demo's client. It sends reads and writes to real members, and reports for each request both
 * the client's answer and what really happened.
 */
import { type Result, fail } from "#viewer/core/base/index.ts";
import { keptRequests } from "#viewer/core/clients/index.ts";
import { type ClientRequest, type RequestObstacle } from "#viewer/core/protocol/index.ts";
import type { ClientStep } from "../demo/demo-script.ts";
import { attemptIn } from "./entry-names.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { RpcFailure, MemberClient, StoredRange } from "./member-client.ts";
import { type Member, TICK_MS } from "./member.ts";
import { findNewestValue, readOutcome } from "./read-outcome.ts";
import { sendWrite } from "./send-write.ts";
import type { WriteAttempt } from "./serial-numbers.ts";
import type { WireEntry } from "./wire-decoder.ts";
import { WriteOutcome } from "./write-outcome.ts";

interface Rpc {
  readonly member: Member;
  /** The request and its answer. A write's outcome may still change, so `write` tracks that. */
  request: ClientRequest;
  readonly write?: WriteOutcome;
}

type RpcResult = Result<StoredRange, RpcFailure>;
type FindObstacle = (member: Member, kind: ClientRequest["kind"]) => RequestObstacle | undefined;

const DOWN: RpcFailure = { kind: "refused" };

export class StageClient {
  readonly #cluster: EtcdCluster;
  readonly #obstacleAt: FindObstacle;
  readonly #ticking = setInterval(() => this.#tick(), TICK_MS).unref();
  #rpcs: readonly Rpc[] = [];
  #nextId = 1;

  constructor(cluster: EtcdCluster, obstacleAt: FindObstacle) {
    this.#cluster = cluster;
    this.#obstacleAt = obstacleAt;
    cluster.entries.onEntries = (entries) => this.#findEntries(entries);
  }

  ask(member: Member, step: ClientStep, isByUser: boolean): void {
    const id = this.#nextId;
    this.#nextId += 1;

    if (step.type === "write") {
      const { key, value } = step;
      void this.#write(member, { id, first: id, serial: id, key, value }, isByUser);
    } else if (step.type === "retry") {
      const before = this.#rpcs.find(({ request }) => request.id === step.request);
      if (before?.write === undefined) return;
      const { attempt } = before.write;
      before.request = { ...before.request, serial: attempt.serial };
      const serial = step.keepsSerial ? attempt.serial : id;
      void this.#write(member, { ...attempt, id, serial }, isByUser, before.write);
    } else {
      void this.#read(member, id, step.type, step.key);
    }
  }

  stop(): void {
    clearInterval(this.#ticking);
  }

  async #write(
    member: Member,
    attempt: WriteAttempt,
    isByUser: boolean,
    earlier?: WriteOutcome,
  ): Promise<void> {
    const { id, first, serial, key, value } = attempt;
    const write = new WriteOutcome(attempt, this.#cluster, earlier);

    const request: ClientRequest = {
      id,
      kind: "write",
      key,
      value,
      ...(first !== id && { retryOf: first, serial }),
      ...(!isByUser && { background: true }),
    };

    const rpc = this.#list({ member, request, write });
    const result = await this.#send(rpc, (client) => sendWrite(client, attempt));
    if (result.ok) write.onReceipts(result.value.pairs);
    this.#publish();
  }

  async #read(member: Member, id: number, kind: "read" | "local-read", key: string): Promise<void> {
    const rpc = this.#list({ member, request: { id, kind, key } });
    const newest = await findNewestValue(this.#cluster);
    const result = await this.#send(rpc, (client) => client.read(key, kind === "local-read"));
    if (result.ok) {
      const [pair] = result.value.pairs;
      const outcome = readOutcome(kind, result.value, newest);
      rpc.request = { ...rpc.request, ...(pair && { value: pair.value }), ...outcome };
    }
    this.#publish();
  }

  /** Sends the request, and stores the answer in `call.request`. */
  async #send(rpc: Rpc, send: (client: MemberClient) => Promise<RpcResult>): Promise<RpcResult> {
    const { member, request } = rpc;
    const atFirst = this.#obstacleAt(member, request.kind);
    const result = member.client && !member.isDown ? await send(member.client) : fail(DOWN);
    if (result.ok) {
      rpc.request = { ...request, answer: "ok" };
    } else {
      const { kind, reason } = result.error;
      const hadNoEffect = kind === "refused" || (kind === "error" && request.kind !== "write");
      const obstacle = atFirst ?? this.#obstacleAt(member, request.kind);
      rpc.request = {
        ...request,
        answer: hadNoEffect ? "refused" : "none",
        ...(reason ? { error: reason } : obstacle && { obstacle }),
      };
    }

    return result;
  }

  #list(rpc: Rpc): Rpc {
    const own = [...this.#rpcs.filter(({ member }) => member === rpc.member), rpc];
    const kept = keptRequests(own);
    this.#rpcs = [...this.#rpcs.filter(({ member }) => member !== rpc.member), ...kept];
    this.#publish();
    return rpc;
  }

  /**
   * Finds the log entries of our own writes. This runs for every append, so it decodes entries only
   * while some write's entry is still unknown.
   */
  #findEntries(entries: readonly WireEntry[]): void {
    if (
      !this.#rpcs.some(
        ({ write, request }) => write && !write.entry && request.answer !== "refused",
      )
    ) {
      return;
    }

    for (const entry of entries) {
      const id = attemptIn(entry);
      if (id === undefined) continue;
      const write = this.#rpcs.find(({ request }) => request.id === id)?.write;
      if (write) write.entry ??= { index: entry.index, term: entry.term };
    }
  }

  #tick(): void {
    for (const { write, request } of this.#rpcs) {
      if (request.answer === "none") void write?.searchForReceipt();
    }
    this.#publish();
  }

  #publish(): void {
    for (const member of this.#cluster.members) {
      const requests = this.#rpcs
        .filter((rpc) => rpc.member === member)
        .map(({ request, write }) => ({ ...request, ...write?.workOutFacts(request.answer) }));
      if (JSON.stringify(requests) !== JSON.stringify(member.requests)) {
        this.#cluster.setRequests(member, requests);
      }
    }
  }
}
