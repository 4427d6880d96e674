/**
 * The cluster of `demo --etcd`, kept in the conditions of a schedule. The demo only carries out the
 * faults: what the members say, store and commit is learnt from themselves.
 */
import { createDemoClient } from "#server/diagnosis/bridge/etcd/demo-client.ts";
import { GOING_AWAY } from "#server/exporter/close-codes.ts";
import { createAccessGuard } from "#server/http/access-guard.ts";
import { type EtcdDemo, openEtcdDemo } from "#server/real-etcd/etcd-demo.ts";
import type { Member } from "#server/real-etcd/member.ts";
import { entryOf } from "#viewer/core/base/index.ts";
import type { Conditions } from "./director.ts";
import { DiskFollower } from "./etcd-disk-follower.ts";
import { askStatus, probe } from "./etcd-witness.ts";
import { type PlayedCluster, recordRun } from "./real-run.ts";
import type { DiskRecord, Testimony } from "./saved-run.ts";
import type { FaultKind, Schedule } from "./schedule.ts";
import type { Observations } from "./truth.ts";

export const ETCD_KINDS: readonly FaultKind[] = [
  "kill",
  "restart",
  "restart-loop",
  "freeze",
  "isolate",
  "link",
  "deaf",
  "mute",
  "split",
  "bridge",
];

const HOST = "127.0.0.1";
const PACE = { heartbeatMs: 100, electionMs: 500 };
const WITNESS_MS = 200;

/** `etcd`: the program's path, or its name on the PATH. */
export async function runEtcd(schedule: Schedule, etcd: string): Promise<Observations> {
  const opened = await openEtcdDemo({
    etcd,
    size: schedule.voters,
    pace: PACE,
    script: "none",
    connect: createDemoClient,
    guard: createAccessGuard({ host: HOST, hosts: [], origins: [] }),
    listenOn: { host: HOST, port: 0, portOption: "--port" },
    onWarning: (sentence) => console.error(sentence),
  });
  if (!opened.ok) throw new Error(opened.error);

  const cluster = new ScheduledEtcd(opened.value);
  try {
    return { ...(await recordRun(schedule, cluster)), disks: cluster.disks };
  } finally {
    cluster.stopWitnessing();
    await opened.value.close(GOING_AWAY, "the run is over");
  }
}

interface Watched {
  readonly member: Member;
  readonly name: string;
  readonly disk: DiskFollower;
  lastIndex: number;
  /** The term on its disk. */
  term: number;
  /** The process that last answered. A new one may lead for seconds before it serves clients. */
  answered: Member["process"];
  /** The term on its disk when its present process was started. It can't lead that one. */
  startTerm: number;
  /** By its own last word. */
  leads: boolean;
  /** When it last followed a leader with which it could talk in both directions. */
  contactAt: number | undefined;
  isFrozen: boolean;
}

class ScheduledEtcd implements PlayedCluster {
  readonly testimony: Testimony[] = [];
  readonly disks: DiskRecord[] = [];
  readonly names: readonly string[];
  readonly exporters: readonly string[];
  leader = "";
  #leaderTerm = 0;
  #conditions: Conditions | undefined;
  #values = 0;
  /** By term: for whom each member has voted. */
  readonly #votes = new Map<number, Map<string, string>>();
  /** The terms that have an entry, and so a winner, who is yet to be named. */
  readonly #unclaimed = new Set<number>();
  readonly #winners = new Map<number, Watched>();
  readonly #demo: EtcdDemo;
  readonly #watched: readonly Watched[];
  readonly #witnessing = setInterval(() => this.#witness(), WITNESS_MS);

  constructor(demo: EtcdDemo) {
    this.#demo = demo;
    this.#watched = demo.cluster.members.map((member) => ({
      member,
      name: member.place.name,
      disk: new DiskFollower(member.place.name, member.place.dataFolder),
      lastIndex: 0,
      term: 0,
      answered: undefined,
      startTerm: 0,
      leads: false,
      contactAt: undefined,
      isFrozen: false,
    }));

    this.names = this.#watched.map(({ name }) => name);
    this.exporters = [demo.address];
  }

  apply(conditions: Conditions): void {
    const { cluster } = this.#demo;
    this.#conditions = conditions;

    for (const watched of this.#watched) {
      const { member, name } = watched;
      const wanted = conditions.members.get(name)!.process;
      if (wanted === "down") {
        void cluster.crash(member);
      } else {
        cluster.restart(member);
      }

      const pid = member.process?.pid;
      const isFrozen = wanted === "frozen";
      if (pid !== undefined && wanted !== "down" && isFrozen !== watched.isFrozen) {
        process.kill(pid, isFrozen ? "SIGSTOP" : "SIGCONT");
      }

      watched.isFrozen = isFrozen;
    }

    const cuts = this.#watched.flatMap((from) =>
      this.#watched
        .filter((to) => this.#isCut(from, to))
        .map((to) => [from.member, to.member] as const),
    );

    cluster.cut(cuts);
  }

  stopWitnessing(): void {
    clearInterval(this.#witnessing);
  }

  #isCut(from: Watched, to: Watched): boolean {
    return this.#conditions?.members.get(from.name)?.raftCuts.has(to.name) === true;
  }

  #witness(): void {
    for (const watched of this.#watched) this.#readDisk(watched);
    this.#noteWins();

    for (const watched of this.#watched) {
      // The port of a member that is down may be anybody's.
      if (watched.member.process === undefined || watched.isFrozen) {
        watched.leads = false;
      } else {
        void this.#ask(watched);
      }
      if (watched.leads) this.#write(watched);
    }
  }

  #readDisk(watched: Watched): void {
    for (const record of watched.disk.readNew()) {
      const { term } = record;
      this.disks.push(record);
      if ("index" in record) {
        watched.lastIndex = record.index;
        if (!this.#winners.has(term)) this.#unclaimed.add(term);
      } else {
        watched.term = term;
        entryOf(this.#votes, term, () => new Map()).set(watched.name, record.vote);
      }
    }

    if (watched.member.process === undefined) watched.startTerm = watched.term;
  }

  /** Asking misses a leadership that is short, or whose member serves no clients yet. */
  #noteWins(): void {
    const t = Date.now();
    for (const term of this.#unclaimed) {
      const votes = [...(this.#votes.get(term)?.values() ?? [])];
      const winner = this.#watched.find(
        ({ member }) => 2 * votes.filter((id) => id === member.uuid).length > this.names.length,
      );
      if (winner === undefined) continue;
      this.#unclaimed.delete(term);
      this.#winners.set(term, winner);
      this.testimony.push({ member: winner.name, t, won: term });
    }

    for (const watched of this.#watched) {
      const { name, member, term, startTerm, answered, isFrozen } = watched;
      const isStarting = member.process !== answered && term > startTerm && !isFrozen;
      if (isStarting && this.#winners.get(term) === watched) {
        this.testimony.push({ member: name, t, won: term });
      }
    }
  }

  async #ask(watched: Watched): Promise<void> {
    const asked = watched.member.process;
    const status = await askStatus(watched.member.place.clientUrl);
    watched.leads = status?.s === "Leader";
    if (status === undefined) return;

    watched.answered = asked;
    const { lead, ...state } = status;
    const { name: member, lastIndex: last } = watched;
    const t = Date.now();
    const leader = this.#watched.find((other) => other.member.uuid === lead);
    if (leader && !this.#isCut(leader, watched) && !this.#isCut(watched, leader)) {
      watched.contactAt = t;
    }

    const lc = watched.contactAt === undefined ? -1 : t - watched.contactAt;
    this.testimony.push({ ...state, member, t, last, lc, conf: this.names.join(",") });
    if (!watched.leads || state.term < this.#leaderTerm) return;

    this.leader = member;
    this.#leaderTerm = state.term;
  }

  /** Also through a leader that is cut off, whose entries will be overwritten. Each value is new. */
  #write({ name, member }: Watched): void {
    const puts = Math.ceil(((this.#conditions?.writesPerSecond ?? 0) * WITNESS_MS) / 1_000);
    const values = Array.from({ length: puts }, (_, count) => String(this.#values + count));
    this.#values += puts;
    for (const value of puts > 0 ? values : [undefined]) {
      void probe(member.place.clientUrl, value).then((result) =>
        this.testimony.push({ ...result, member: name }),
      );
    }
  }
}
