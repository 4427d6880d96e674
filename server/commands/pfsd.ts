/**
 * `raftglass pfsd`: imitates pfsd, the daemon that defined the Export API, and takes its options.
 */
import { countOf } from "#viewer/core/base/index.ts";
import { createWorld } from "#classroom/core/simulation/index.ts";
import { GOING_AWAY, NORMAL_CLOSURE } from "../exporter/close-codes.ts";
import { systemClock } from "../shared/clock.ts";
import { EXIT, type ExitCode, type Io, exitWith, untilStopped } from "../shared/io.ts";
import {
  type ListenFlags,
  announce,
  guardFromFlags,
  reportAccess,
} from "../shared/listen-options.ts";
import {
  type SimulatedClusterFlags,
  daemonIdentity,
  pfsdSetup,
} from "../classroom/simulation/cluster-setup.ts";
import type { PfsdQuirks } from "../classroom/simulation/pfsd-quirks.ts";
import { runInRealTime } from "../classroom/simulation/real-time-pace.ts";
import {
  type SimulationExporterOptions,
  openSimulationExporter,
} from "../classroom/simulation/simulation-exporter.ts";

export interface PfsdFlags
  extends SimulatedClusterFlags, ListenFlags, Omit<PfsdQuirks, "firstState"> {
  readonly enableExport?: boolean;
  readonly exportPort: number;
  /** Sends messages in the format of the Go exporter. */
  readonly goDialect?: boolean;
  /** False: a viewer gets no first `state`. */
  readonly firstState: boolean;
  readonly emptyFirstState?: boolean;
  readonly unknownStates?: boolean;
  readonly closeNormally?: boolean;
  readonly requireOrigin?: boolean;
  /** False: no ping is answered. */
  readonly pong: boolean;
}

/**
 * The longest delay that a timer allows. It turns off pings, which would disconnect a stalled
 * viewer.
 */
const NEVER_MS = 2 ** 31 - 1;

function quirksOf(flags: PfsdFlags): Partial<SimulationExporterOptions> {
  const { firstState, emptyFirstState, ...quirks } = flags;
  const first = firstState ? emptyFirstState === true && "empty" : "none";
  return {
    answersPings: flags.pong,
    requiresOrigin: flags.requireOrigin ?? false,
    unknownStates: flags.unknownStates ?? false,
    ...(flags.freezeOnStall === true && { pingEveryMs: NEVER_MS }),
    quirks: { ...quirks, ...(first !== false && { firstState: first }) },
  };
}

export async function pfsd(flags: PfsdFlags, io: Io): Promise<ExitCode> {
  const { nodes, seed, host, enableExport = false, goDialect = false } = flags;
  const world = createWorld(pfsdSetup(flags));
  if (!enableExport) {
    const nothing = (): void => {};
    const running = { world, speed: 1, schedule: [], clock: systemClock };
    const { stop } = runInRealTime({ ...running, onFact: nothing, onAdvance: nothing });
    const cluster = countOf(nodes, "node");
    io.err(`pfsd runs ${cluster} and exports nothing. To watch them: -enable-export.`);
    await untilStopped(io.stop);
    stop();
    return EXIT.done;
  }

  const guarded = guardFromFlags(flags, "invented");
  if (!guarded.ok) return exitWith(io, guarded.error, EXIT.usage);

  const guard = guarded.value;
  const opened = await openSimulationExporter({
    ...quirksOf(flags),
    world,
    speed: 1,
    plain: true,
    identify: daemonIdentity(seed),
    dialect: goDialect ? "go" : "spec",
    guard,
    listenOn: { host, port: flags.exportPort, portOption: "-export-port" },
  });
  if (!opened.ok) return exitWith(io, opened.error);

  const { address } = opened.value;
  reportAccess(flags, guard, address, io);
  const title = `${countOf(nodes, "node")}, simulated with seed ${seed}`;
  const exporter = guard.linkTo(address);
  const sentence = `pfsd exports ${title}, at ${exporter}`;
  announce(io, flags, { exporter, title }, sentence);
  await untilStopped(io.stop);

  if (flags.closeNormally === true) {
    await opened.value.close(NORMAL_CLOSURE, "");
  } else {
    await opened.value.close(GOING_AWAY, "the exporter was stopped");
  }

  return EXIT.done;
}
