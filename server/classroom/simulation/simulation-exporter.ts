/** Serves a simulated cluster as an exporter: all viewers see the same world. */
import type { IncomingMessage } from "node:http";
import { type Result, START, entryOf, ok } from "#viewer/core/base/index.ts";
import { KeptPast } from "#workbench/core/stream/merge/index.ts";
import {
  type Dialect,
  type Message,
  type NodeReport,
  encode,
} from "#viewer/core/protocol/index.ts";
import {
  ClusterReporter,
  type FactListener,
  type ReporterOptions,
  type World,
  inMilliseconds,
} from "#classroom/core/simulation/index.ts";
import { askedPast } from "../../exporter/asked-past.ts";
import { type HubViewer, createHub } from "../../exporter/broadcast.ts";
import {
  type ExporterOptions,
  type RunningExporter,
  openExporter,
} from "../../exporter/exporter-server.ts";
import { type ProcessClock, systemClock } from "../../shared/clock.ts";
import { type PfsdQuirks, createQuirkyHub } from "./pfsd-quirks.ts";
import { type RunningSimulation, type ScheduledActions, runInRealTime } from "./real-time-pace.ts";

export interface SimulationExporterOptions
  extends Omit<ExporterOptions, "hub">, SimulationMessageOptions {
  /** The world when the exporter opens. */
  readonly world: World;
  readonly schedule?: Iterable<ScheduledActions>;
  /** Time stands still until the first viewer connects, who then misses nothing. */
  readonly waitsForViewer?: boolean;
  /** Gives late viewers the last elections. */
  readonly keepsPast?: boolean;
  readonly clock?: ProcessClock;
  readonly quirks?: PfsdQuirks;
}

export async function openSimulationExporter(
  options: SimulationExporterOptions,
): Promise<Result<RunningExporter & { readonly simulation: RunningSimulation }, string>> {
  const { speed, schedule = [], clock = systemClock, quirks = {}, dialect } = options;
  let { world } = options;
  const past = options.keepsPast === true ? new KeptPast() : undefined;

  const messages = createSimulationMessages(world, {
    ...options,
    onMessage: (message) => past?.add(message, clock.now()),
  });

  let isWaiting = options.waitsForViewer === true;
  const greet = (): string => {
    isWaiting = false;
    return messages.initialState(world, Date.now());
  };

  const hub = createQuirkyHub(
    createHub(undefined, greet),
    quirks,
    encode({ type: "state", nodes: [] }, dialect),
  );

  const join = (viewer: HubViewer, request: IncomingMessage): (() => void) => {
    const kept = past && askedPast(past, request, clock.now());
    if (kept !== undefined) viewer.send(kept);
    return hub.join(viewer);
  };

  let stop = (): void => {};
  const opened = await openExporter({ ...options, hub: { join }, onClose: () => stop() });
  if (!opened.ok) return opened;

  const simulation = runInRealTime({
    world,
    speed,
    schedule,
    clock,
    isPaused: () => isWaiting || hub.isFrozen(),
    onFact: messages.onFact,
    onAdvance(now) {
      world = now;
      hub.onAdvance(world);
      for (const wire of messages.takeNew(world, Date.now())) hub.broadcast({ at: START, wire });
    },
  });

  ({ stop } = simulation);
  return ok({ ...opened.value, simulation });
}

// Turns a simulated world into an exporter's messages, in real time and the chosen dialect.

interface SimulationMessageOptions extends Pick<
  ReporterOptions,
  | "plain"
  | "current"
  | "identify"
  | "version"
  | "repeatsLogs"
  | "reportsTimers"
  | "reportsRequests"
  | "reportsCuts"
> {
  readonly dialect?: Dialect;
  /** Reports every node's state as `unknown`. */
  readonly unknownStates?: boolean;
  /** Sends an empty update after each quiet second, since a leaderless cluster may send nothing. */
  readonly keepsAlive?: boolean;
  /** Leaves out the `write` event from a node to itself, which the new entry makes redundant. */
  readonly omitsClients?: boolean;
  /** Returns a remark for the state of a node that is down, such as who crashed it. */
  readonly remarkOn?: (node: number) => string | undefined;
  /** The Unix time that tells this run from others, which have the same members. */
  readonly startedAt?: number;
  /** Gets each message that is written, including every viewer's first. */
  readonly onMessage?: (message: Message) => void;
  /** Simulated time per real time. */
  readonly speed: number;
}

const KEEP_ALIVE_MS = 1_000;

export function createSimulationMessages(world: World, options: SimulationMessageOptions) {
  const { dialect = "spec", speed, remarkOn, startedAt, onMessage, ...reporting } = options;
  // Like pfsd, the exporter reports no client requests or stored values by default.
  const forReporter = { reportsRequests: false, ...reporting, startedAt: 0 };
  const reporter = new ClusterReporter(forReporter);

  // The reporter treats this state as sent. That is fine, because each new viewer gets its own.
  const uuid = reporter.state(world).nodes[0]?.uuid;
  const cutDates = new Map<number, number>();
  let sentAt: number | undefined;

  const written = (message: Message, { now, hosts }: World, wallMs: number): string => {
    const withRemark = (node: NodeReport): NodeReport => {
      const host = node.state === "inactive" && hosts.find(({ name }) => name === node.commonName);
      const remark = host && remarkOn?.(host.id);
      return remark ? { ...node, state: `inactive|${remark}` } : node;
    };

    const remarked = remarkOn === undefined ? message : withNodes(message, withRemark);
    const specified = options.plain === true ? inSpecification(remarked) : remarked;
    const said = options.unknownStates === true ? withNodes(specified, unknownNode) : specified;
    const time = { now: inMilliseconds(now), wallMs, speed };
    const timed = inRealTime(withRealCutDates(withStart(said, startedAt), time, cutDates), time);
    onMessage?.(timed);

    return encode(timed, dialect);
  };

  const onFact: FactListener = (fact, now) => {
    if (fact.type !== "called" || options.omitsClients !== true) reporter.onFact(fact, now);
  };

  return {
    onFact,
    /** The first message for a new viewer. */
    initialState(world: World, wallMs: number) {
      return written(reporter.greeting(world), world, wallMs);
    },
    /** The messages since the last call. `wallMs`: Unix time of the world's current moment. */
    takeNew(world: World, wallMs: number) {
      const wires = reporter.takeMessages(world).map((message) => written(message, world, wallMs));
      sentAt ??= wallMs;
      const isQuiet = wires.length === 0 && Math.abs(wallMs - sentAt) >= KEEP_ALIVE_MS;
      if (isQuiet && options.keepsAlive === true && uuid !== undefined) {
        wires.push(
          encode({ type: "nodechange", action: "update", node: { uuid }, ts: wallMs }, dialect),
        );
      }

      if (wires.length > 0) sentAt = wallMs;
      return wires;
    },
  };
}

function withStart(message: Message, startedAt: number | undefined): Message {
  if (message.type !== "state" || !message.origin || startedAt === undefined) return message;
  return { ...message, origin: { ...message.origin, startedAt } };
}

interface RealTimeInstant {
  /** The world's time in milliseconds, and the Unix time of the same moment. */
  readonly now: number;
  readonly wallMs: number;
  readonly speed: number;
}

function unixTimeOf(worldMs: number, { now, wallMs, speed }: RealTimeInstant): number {
  return wallMs - (now - worldMs) / speed;
}

/** `dates` keeps each converted date, because the clocks drift, and a new date means a new cut. */
function withRealCutDates(
  message: Message,
  time: RealTimeInstant,
  dates: Map<number, number>,
): Message {
  if (message.type !== "state" || message.origin?.cuts === undefined) return message;
  if (message.origin.cuts.length === 0) dates.clear();
  const cuts = message.origin.cuts.map(({ from, to, since = time.now }) => ({
    from,
    to,
    since: entryOf(dates, since, () => unixTimeOf(since, time)),
  }));
  return { ...message, origin: { ...message.origin, cuts } };
}

/** Converts all other times and durations to real time. */
function inRealTime(message: Message, time: RealTimeInstant): Message {
  const { speed } = time;
  const { ts } = message;
  const stamped = ts === undefined ? message : { ...message, ts: unixTimeOf(ts, time) };
  if (stamped.type === "state") {
    return { ...stamped, nodes: stamped.nodes.map((node) => nodeInRealTime(node, speed)) };
  }

  if (stamped.type === "nodechange") {
    return { ...stamped, node: nodeInRealTime(stamped.node, speed) };
  }

  const { latencyMs } = stamped;
  return latencyMs === undefined ? stamped : { ...stamped, latencyMs: latencyMs / speed };
}

function nodeInRealTime(node: NodeReport, speed: number): NodeReport {
  const { raft, electionTimer: timer } = node;
  return {
    ...node,
    ...(raft?.electionTimeoutMs !== undefined && {
      raft: { ...raft, electionTimeoutMs: raft.electionTimeoutMs / speed },
    }),
    ...(timer && {
      electionTimer: { timeoutMs: timer.timeoutMs / speed, leftMs: timer.leftMs / speed },
    }),
  };
}

const SPECIFIED: ReadonlySet<string> = new Set([
  "current",
  "leader",
  "candidate",
  "follower",
  "inactive",
]);

function withNodes(message: Message, change: (node: NodeReport) => NodeReport): Message {
  if (message.type === "event") return message;
  if (message.type === "state") return { ...message, nodes: message.nodes.map(change) };
  return { ...message, node: change(message.node) };
}

const unknownNode = (node: NodeReport): NodeReport => ({ ...node, state: "unknown" });

/** Keeps only the five state words of Export API 0.1, in which an inactive node has no role. */
const inSpecification = (message: Message): Message => withNodes(message, nodeInSpecification);

function nodeInSpecification(node: NodeReport): NodeReport {
  const words = (node.state ?? "").split("|").filter((word) => SPECIFIED.has(word));
  return { ...node, state: words.includes("inactive") ? "inactive" : words.join("|") };
}
