/** A quorum queue of RabbitMQ, whose members have the names of their nodes. */
import { join } from "node:path";
import { requireValue } from "#viewer/core/base/index.ts";
import { RabbitCluster } from "../../support/rabbitmq.ts";
import type { RabbitNode } from "../../support/rabbitmq-node.ts";
import { type ServerProcess, eventually, sleep } from "../../support/servers.ts";
import type { Cut, MemberStatus, TestCluster } from "./test-cluster.ts";

const TRANSFER_MS = 2_000;

export class RabbitTestCluster implements TestCluster {
  readonly version = "RabbitMQ";
  readonly #cluster: RabbitCluster;
  #cutOff: RabbitNode | undefined;

  private constructor(cluster: RabbitCluster) {
    this.#cluster = cluster;
  }

  static async start(): Promise<RabbitTestCluster> {
    const cluster = await RabbitCluster.start();
    await cluster.declare(cluster.queue, "quorum");
    return new RabbitTestCluster(cluster);
  }

  get names(): readonly string[] {
    return this.#cluster.nodes.map(({ name }) => name);
  }

  get logFiles(): ReadonlyMap<string, string> {
    const files = this.#cluster.nodes.map(
      ({ name, folder }) => [name, join(folder, `${name}.log`)] as const,
    );
    return new Map(files);
  }

  process(name: string): ServerProcess {
    return requireValue(this.#node(name).server, `${name} was started`);
  }

  /** Its log tells at once; a question takes seconds, and stops at a node that stands still. */
  async status(name: string): Promise<MemberStatus | undefined> {
    const last = this.#cluster.led().at(-1);
    return last && { isLeader: last.node === name, term: last.term };
  }

  async restart(name: string): Promise<void> {
    await this.#cluster.restart(this.#node(name));
  }

  async transfer(from: string, to: string): Promise<void> {
    // A member that has just started is not ready for it, and nobody says so.
    await eventually(
      "a transfer",
      async () => {
        await this.#cluster.transfer(this.#node(from), this.#node(to));
        await sleep(TRANSFER_MS);
        return this.#cluster.leader().name === from ? undefined : true;
      },
      120_000,
    );
  }

  async cut(name: string, _cut: Cut): Promise<void> {
    this.#cutOff = this.#node(name);
    await this.#cluster.cutOff(this.#cutOff);
  }

  async heal(): Promise<void> {
    if (this.#cutOff !== undefined) await this.#cluster.reconnect(this.#cutOff);
    this.#cutOff = undefined;
  }

  slowDisk(): Promise<void> {
    return Promise.reject(new Error("This is not tried with RabbitMQ."));
  }

  add(): Promise<string> {
    return Promise.reject(new Error("This is not tried with RabbitMQ."));
  }

  remove(): Promise<void> {
    return Promise.reject(new Error("This is not tried with RabbitMQ."));
  }

  async write(): Promise<void> {
    await this.#cluster.publish(1);
  }

  votes(): Promise<undefined> {
    return Promise.resolve(undefined);
  }

  #node(name: string): RabbitNode {
    return requireValue(
      this.#cluster.nodes.find((node) => node.name === name),
      `${name} is a node`,
    );
  }
}
