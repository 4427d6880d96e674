/** What clients asked and were told, and what the members did. It ignores the simulator's own list. */
import type { LogEntry, NodeId } from "#classroom/core/raft/index.ts";
import {
  type FactListener,
  type World,
  type WorldFact,
  hostOf,
  isCut,
  parseCommand,
} from "#classroom/core/simulation/index.ts";
import type { ClientRequest, RequestObstacle } from "#viewer/core/protocol/index.ts";

export type Asked = Pick<ClientRequest, "kind" | "value" | "retryOf"> & { readonly node: NodeId };

export interface TrueRequest extends Asked {
  readonly id: number;
  readonly askedAt: number;
  /** How many values had been written when it began. */
  readonly valuesBefore: number;
  client?: number;
  answer?: ClientRequest["answer"];
  result?: string | undefined;
  /** All that stood in the member's way when the answer came. */
  obstacles?: readonly RequestObstacle[];
}

export interface TrueEntry {
  readonly index: number;
  readonly term: number;
  readonly client: number | undefined;
  readonly value: string | undefined;
}

export class ClientTruth {
  readonly requests: TrueRequest[] = [];
  /** Every entry that was ever in a log. */
  readonly appended: TrueEntry[] = [];
  /** The committed log, and the values that it has given to the key, in order. */
  readonly committed: (TrueEntry & { readonly outcome: ClientRequest["outcome"] })[] = [];
  readonly values: string[] = [];
  readonly #forgotten = new Set<TrueRequest>();

  /** Call it just before the action. */
  onAsked(asked: Asked, world: World): void {
    const id = this.requests.length + 1;
    const request = { ...asked, id, askedAt: world.now, valuesBefore: this.values.length };
    this.requests.push(request);
    if (obstaclesAt(world, asked.node).includes("down")) tell(request, "refused", world);
  }

  readonly onFact: FactListener = (fact, world) => {
    if (fact.type === "called") this.requests.at(-1)!.client = fact.operation.client;
    if (fact.type === "returned" || fact.type === "given-up") {
      const { client, result } = fact.operation;
      tell(this.#waiting(client), fact.type === "returned" ? "ok" : "none", world, result);
    }
    if (fact.type === "stepped") this.#onStep(fact, world);
    if (fact.type === "applied") for (const entry of fact.entries) this.#onApplied(entry);
    if (fact.type === "acted") this.settleLocalReads(world);
  };

  /** Local reads leave no facts. A member that runs answers with what it holds. */
  settleLocalReads(world: World): void {
    for (const read of this.requests) {
      if (read.kind !== "local-read" || read.answer !== undefined) continue;
      const { status, machine } = hostOf(world, read.node)!;
      // A process that has crashed since has forgotten the read.
      if (status === "stopped") this.#forgotten.add(read);
      if (world.now >= read.askedAt + world.setup.clients.timeout) {
        tell(read, "none", world);
      } else if (status === "running" && !this.#forgotten.has(read)) {
        tell(read, "ok", world, machine.values[0]?.value);
      }
    }
  }

  #waiting(client: number): TrueRequest | undefined {
    return this.requests.find((each) => each.client === client && each.answer === undefined);
  }

  #onStep({ host, input, output }: WorldFact & { type: "stepped" }, world: World): void {
    if (output.node.role === "leader") {
      this.appended.push(...(output.write?.entries ?? []).map(trueEntry));
    }

    if (output.refusal === undefined || (input.type !== "propose" && input.type !== "read")) return;
    // A host that was frozen first refuses an attempt that was given up, while its retry still waits.
    const isRetried =
      input.type === "propose" &&
      hostOf(world, host)!.inbox.some(
        (each) => each.type === "propose" && each.value === input.value,
      );
    if (isRetried) return;

    const [client] = (input.type === "read" ? input.context : input.value).split(".");
    const request = this.#waiting(Number(client));
    if (request?.node === host) tell(request, "refused", world);
  }

  #onApplied(applied: LogEntry): void {
    if (applied.index <= (this.committed.at(-1)?.index ?? 0)) return;
    const entry = trueEntry(applied);
    let outcome: ClientRequest["outcome"];
    if (entry.value === undefined) {
      outcome = undefined;
    } else if (this.committed.some(({ client }) => client === entry.client)) {
      outcome = "skipped";
    } else {
      outcome = this.values.includes(entry.value) ? "repeated" : "committed";
      this.values.push(entry.value);
    }

    this.committed.push({ ...entry, outcome });
  }
}

function trueEntry({ index, term, data }: LogEntry): TrueEntry {
  const command = data.type === "normal" ? parseCommand(data.value) : undefined;
  return { index, term, client: command?.client, value: command?.value };
}

function tell(
  request: TrueRequest | undefined,
  answer: TrueRequest["answer"],
  world: World,
  result?: string,
): void {
  if (request === undefined) return;
  request.answer = answer;
  request.result = result;
  request.obstacles = answer === "ok" ? [] : obstaclesAt(world, request.node);
}

function obstaclesAt(world: World, node: NodeId): readonly RequestObstacle[] {
  const { status, raft } = hostOf(world, node)!;
  if (status !== "running") return [status === "paused" ? "frozen" : "down"];

  const heard = world.hosts.filter(
    (other) =>
      other.status === "running" &&
      !isCut(world.network, node, other.id) &&
      !isCut(world.network, other.id, node),
  );

  const { voters } = raft.membership;
  const obstacles: RequestObstacle[] = [];
  if (2 * heard.filter(({ id }) => voters.includes(id)).length <= voters.length) {
    obstacles.push("no-majority");
  }

  if (!heard.some((other) => other.id === raft.leader && other.raft.role === "leader")) {
    obstacles.push("no-leader");
  }

  return obstacles;
}
