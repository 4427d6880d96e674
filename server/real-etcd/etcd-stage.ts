/** Performs the demo's steps on a real etcd cluster, and keeps the results of the user's writes. */
import type { Result } from "../../src/core/base/index.ts";
import type { DemoWrite } from "../../src/core/stream/protocol/index.ts";
import type { DemoStage } from "../demo/demo-director.ts";
import { type NetworkStep, WHOLE_NETWORK, areLinked, networkAfter } from "../demo/demo-network.ts";
import type { DemoCluster, DemoStep, ScriptLine } from "../demo/demo-script.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { CallFailure } from "./member-client.ts";
import type { Member } from "./member.ts";

const WRITES_KEPT = 16;

export class EtcdStage implements DemoStage {
  readonly #cluster: EtcdCluster;
  readonly #tell: (sentence: string) => void;
  #writes: readonly DemoWrite[] = [];
  #network = WHOLE_NETWORK;
  #nextValue = 1;
  #hasPlayed = false;
  #timer: NodeJS.Timeout | undefined;

  /** `tell` gets what the user at the terminal should know. */
  constructor(cluster: EtcdCluster, tell: (sentence: string) => void) {
    this.#cluster = cluster;
    this.#tell = tell;
  }

  cluster(): DemoCluster {
    const { members, leader } = this.#cluster;
    return {
      members: members.map(({ number, uuid, place, condition, state }) => ({
        id: number,
        uuid,
        name: place.name,
        isRunning: condition === "up",
        isDown: condition === "down",
        isFrozen: condition === "frozen",
        unanswered: [],
        isLeading: condition === "up" && state.role === "leader",
      })),
      leader: leader?.number,
      voters: members.map(({ number }) => number),
      network: this.#network,
      canFreeze: false,
      nextValue: this.#nextValue,
    };
  }

  perform(steps: readonly DemoStep[]): void {
    for (const step of steps) this.#perform(step, true);
  }

  writes(): readonly DemoWrite[] {
    return this.#writes;
  }

  /** Plays the first script that it is given. After a sleep of the machine it goes on in step. */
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
  }

  #perform(step: DemoStep, isByUser: boolean): void {
    const cluster = this.#cluster;
    const { members } = cluster;
    if (step.type === "resume-all") for (const member of members) this.#restart(member);
    else if (!("node" in step) || step.type === "isolate" || step.type === "reconnect")
      this.#rewire(step);
    else {
      const member = members.find(({ number }) => number === step.node);
      if (member === undefined) return;
      if (step.type === "write") void this.#write(member, step.key, step.value, isByUser);
      else if (step.type === "crash") void cluster.crash(member);
      else if (step.type === "restart") this.#restart(member);
      else if (step.type === "transfer-leadership")
        void cluster.leader?.client?.moveLeader(member.uuid);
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

  #restart(member: Member): void {
    if (member.condition !== "down") return;
    this.#cluster.restart(member);
    const pid = member.process?.pid;
    if (pid !== undefined) this.#tell(`${member.place.name} is now process ${pid}.`);
  }

  async #write(member: Member, key: string, value: string, isByUser: boolean): Promise<void> {
    const id = this.#nextValue;
    this.#nextValue += 1;
    const write = `${key} = ${value}`;
    const { name } = member.place;
    const note = (sentence: string, isPending: boolean, isCommitted = false): void => {
      const others = this.#writes.filter((each) => each.id !== id);
      if (isByUser)
        this.#writes = [...others, { id, sentence, isPending, isCommitted }].slice(-WRITES_KEPT);
    };
    if (member.client === undefined) return;
    note(`${write} was sent to ${name}. No answer yet.`, true);
    const result = await member.client.put(key, value);
    note(resultSentence(write, name, result), false, result.ok);
  }
}

/** A client that gets no answer can't know what became of its write. */
function resultSentence(
  write: string,
  member: string,
  result: Result<unknown, CallFailure>,
): string {
  if (result.ok) return `${write} is committed.`;
  const { kind, text } = result.error;
  if (kind === "refused") return `${write} was refused by ${member}: ${text}.`;
  const what = kind === "timeout" ? `timed out on ${member}` : `failed on ${member} (${text})`;
  return `${write} ${what}. The client can't tell whether it will commit.`;
}
