/** Puts the simulator through a schedule in virtual time, and records it through the real merger. */
import type { NodeId, RaftNode } from "#classroom/core/raft/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type LinkHandlers, Merger } from "#workbench/core/stream/merge/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { LINE, createLineWriter, headerLine } from "#workbench/core/stream/recording/index.ts";
import { WorldClock } from "../truth/world-clock.ts";
import { Director, MEMBERS } from "./director.ts";
import { FAULT_KINDS, type Schedule } from "./schedule.ts";
import { SimulatedCalls } from "./simulated-calls.ts";
import { EPOCH, STEP_MS, SimulatedCluster } from "./simulated-cluster.ts";
import { type Moment, SimulatedExporter, exporterUrl } from "./simulated-exporter.ts";
import type { Observations } from "./truth.ts";

/** The simulator's disks can't fail one by one. */
export const SIMULATED_KINDS = FAULT_KINDS.filter(
  (kind) => !["fail", "slow", "hang"].includes(kind),
);

/** The schedule and the recording begin when the first election is over. */
const WARM_UP_MS = 10_000;
const AFTERMATH_MS = 1_500;
const POLL_MS = 250;
const REDIAL_MS = 2_000;

interface Link {
  readonly machine: string;
  readonly events: LinkHandlers;
  /** Absent while it is not connected. */
  exporter: SimulatedExporter | undefined;
  dialAt: number;
}

export function runSimulated(schedule: Schedule, seed: number): Observations {
  const calls = new SimulatedCalls();
  const cluster = new SimulatedCluster(seed, schedule.voters, (fact) => calls.hear(fact));
  const director = new Director(schedule, EPOCH + WARM_UP_MS);
  const recorder = new Recorder(cluster);
  const polled = new Map<NodeId, RaftNode>();
  const endMs = WARM_UP_MS + schedule.lengthMs;
  let leader = "";
  for (let ms = STEP_MS; ms <= endMs + AFTERMATH_MS; ms += STEP_MS) {
    leader = cluster.leader || leader;
    const conditions = director.conditionsAt(Math.max(0, ms - WARM_UP_MS), leader);
    cluster.step(ms, conditions);

    for (const { id, status, raft } of cluster.world.hosts) {
      const isDue = (ms + id * STEP_MS) % POLL_MS === 0;
      if (status !== "running") {
        polled.delete(id);
      } else if (isDue || !polled.has(id)) {
        polled.set(id, raft);
      }
    }

    const moment = { ms, conditions, calls: calls.take(), polled };
    if (ms >= WARM_UP_MS && ms <= endMs) recorder.step(moment);
  }

  const events = [...director.events, { t: EPOCH + endMs, end: true }];
  return { lines: recorder.lines, schedule: events, testimony: cluster.testimony };
}

/** Does what `raftglass record` does with all exporters, over connections of different delays. */
class Recorder {
  readonly lines = [
    headerLine({ source: "simulated exporters", start: EPOCH + WARM_UP_MS }).trim(),
  ];
  readonly #cluster: SimulatedCluster;
  readonly #clock = new WorldClock();
  readonly #links = new Set<Link>();
  readonly #writeLine = createLineWriter();
  #isLost = false;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    const clock = this.#clock;

    const merger = new Merger(exporterUrl(MEMBERS[0]), {
      now: () => instant(clock.now()),
      timer: (ms, fire) => clock.after(ms, fire),
      connect: (url, events) => this.#connect(url, events),
      onFrame: ({ at, wire }) => this.#write(at, wire),
      onSwitch: ({ gapSince }) => this.#lose(gapSince),
      onLost: () => this.#lose(clock.now()),
    });

    merger.setExporters(MEMBERS.map(exporterUrl));
  }

  step(moment: Moment): void {
    this.#clock.advanceTo(moment.ms - WARM_UP_MS);
    for (const link of this.#links) this.#serve(link, moment);
  }

  #connect(url: string, events: LinkHandlers): () => void {
    const machine = MEMBERS.find((each) => exporterUrl(each) === url)!;
    const link = { machine, events, exporter: undefined, dialAt: 0 };
    this.#links.add(link);
    return () => void this.#links.delete(link);
  }

  #serve(link: Link, moment: Moment): void {
    const { machine, events } = link;
    const status = this.#cluster.hostOn(machine)?.status;
    const port = moment.conditions.members.get(machine)?.exportPort;
    if (moment.ms < link.dialAt) return;

    if ((status !== "running" && status !== "paused") || port === "closed") {
      link.exporter = undefined;
      link.dialAt = moment.ms + REDIAL_MS;
      return this.#deliver(link, () => events.onLost());
    }

    if (status === "paused" || port === "dropped") return;
    if (link.exporter === undefined) this.#deliver(link, () => events.onOpen());
    link.exporter ??= new SimulatedExporter(machine, this.#cluster);

    for (const wire of link.exporter.messagesAt(moment).map((message) => encode(message))) {
      this.#deliver(link, () => events.onFrame({ at: instant(this.#clock.now()), wire }));
    }
  }

  #deliver(link: Link, arrive: () => void): void {
    const delayMs = 20 + 30 * MEMBERS.findIndex((each) => each === link.machine);
    this.#clock.after(delayMs, () => {
      if (this.#links.has(link)) arrive();
    });
  }

  #write(at: number, wire: string): void {
    if (this.#isLost) this.lines.push(this.#writeLine(instant(at), LINE.gap, "open").trim());
    this.#isLost = false;
    this.lines.push(this.#writeLine(instant(at), LINE.frame, wire).trim());
  }

  #lose(since: number | undefined): void {
    if (since === undefined || this.#isLost || this.lines.length === 1) return;
    this.#isLost = true;
    this.lines.push(this.#writeLine(instant(since), LINE.gap, "lost").trim());
  }
}
