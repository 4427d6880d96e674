/** Performs the demo's steps on a real etcd cluster. */
import { canRetry } from "#viewer/core/clients/index.ts";
import type { DemoStage } from "../demo/demo-director.ts";
import { type NetworkStep, WHOLE_NETWORK, areLinked, networkAfter } from "../demo/demo-network.ts";
import type { DemoCluster, DemoStep, ScriptLine } from "../demo/demo-script.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { Member } from "./member.ts";
import { obstacleAt } from "./request-obstacle.ts";
import { StageClient } from "./stage-client.ts";
import { CAN_FREEZE } from "./workspace.ts";

export class EtcdStage implements DemoStage {
  readonly #cluster: EtcdCluster;
  readonly #tell: (sentence: string) => void;
  readonly #client: StageClient;
  #network = WHOLE_NETWORK;
  #nextValue = 1;
  #hasPlayed = false;
  #timer: NodeJS.Timeout | undefined;

  /** `tell` prints a sentence on the user's terminal. */
  constructor(cluster: EtcdCluster, tell: (sentence: string) => void) {
    this.#cluster = cluster;
    this.#tell = tell;

    this.#client = new StageClient(cluster, ({ number, isServing }, kind) => {
      // etcd serves no client, not even a local read, until the entry that announces it commits.
      if (!isServing) return obstacleAt(this.cluster(), number, false) ?? "starting";
      const asksOthers = kind !== "local-read";
      // Blame the other members only if we see them all: an unseen one may lead, or complete a
      // majority.
      return obstacleAt(this.cluster(), number, asksOthers && cluster.seesAllMessages);
    });
  }

  cluster(): DemoCluster {
    const { members, leader } = this.#cluster;
    return {
      members: members.map(({ number, uuid, place, condition, state, isDown, requests }) => ({
        id: number,
        uuid,
        name: place.name,
        isRunning: !isDown && condition === "up",
        isDown,
        isFrozen: !isDown && condition === "frozen",
        isLeading: !isDown && condition === "up" && state.role === "leader",
        unanswered: requests.filter(canRetry).map(({ id }) => id),
      })),
      leader: leader?.isDown ? undefined : leader?.number,
      voters: members.map(({ number }) => number),
      network: this.#network,
      canFreeze: CAN_FREEZE,
      nextValue: this.#nextValue,
    };
  }

  perform(steps: readonly DemoStep[]): void {
    for (const step of steps) this.#perform(step, true);
  }

  /**
   * Starts the script; later calls do nothing. Each line is timed from the previous one, so the
   * lines don't all fire at once after the machine has slept.
   */
  play(script: Iterable<ScriptLine>): void {
    if (this.#hasPlayed) return;
    this.#hasPlayed = true;
    const lines = script[Symbol.iterator]();

    const playAfter = (beforeMs: number): void => {
      const next = lines.next();
      if (next.done === true) return;
      const { atMs, steps } = next.value;
      this.#timer = setTimeout(() => {
        for (const step of steps(this.cluster())) this.#perform(step, false);
        playAfter(atMs);
      }, atMs - beforeMs);
    };

    playAfter(0);
  }

  stop(): void {
    this.#hasPlayed = true;
    clearTimeout(this.#timer);
    this.#client.stop();
  }

  #perform(step: DemoStep, isByUser: boolean): void {
    const cluster = this.#cluster;
    const { members } = cluster;
    if (step.type === "resume-all") {
      for (const member of members) void this.#restart(member);
    } else if (!("node" in step) || step.type === "isolate" || step.type === "reconnect") {
      this.#rewire(step);
    } else {
      const member = members.find(({ number }) => number === step.node);
      if (member === undefined) return;

      if (step.type === "write") this.#nextValue += 1;
      if (step.type === "crash") {
        void cluster.crash(member);
      } else if (step.type === "restart") {
        void this.#restart(member);
      } else if (step.type === "pause") {
        member.setFrozen(true);
      } else if (step.type === "resume") {
        member.setFrozen(false);
      } else if (step.type === "transfer-leadership") {
        void cluster.leader?.client?.moveLeader(member.uuid);
      } else {
        this.#client.ask(member, step, isByUser);
      }
    }
  }

  #rewire(step: NetworkStep): void {
    this.#network = networkAfter(this.#network, step);
    const { members } = this.#cluster;
    const links = members.flatMap((from) => members.map((to) => [from, to] as const));
    this.#cluster.cut(
      links.filter(
        ([from, to]) => from !== to && !areLinked(this.#network, from.number, to.number),
      ),
    );
  }

  async #restart(member: Member): Promise<void> {
    if (!member.isDown) return;
    if (member.process !== undefined) await member.process.ended;
    this.#cluster.restart(member);
    const pid = member.process?.pid;
    if (pid !== undefined) this.#tell(`${member.place.name} is now process ${pid}.`);
  }
}
