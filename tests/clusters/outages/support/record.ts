/** Runs outages on real servers, several side by side, and saves each in a folder. */
import { mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isInstalled } from "#tests/support/server/programs.ts";
import {
  type ServerProcess,
  eventually,
  freeFolder,
  sleep,
  startServer,
} from "../../support/servers.ts";
import { type OutageCluster, run } from "./cluster.ts";
import { Scene } from "./scene.ts";
import type { OutageRun } from "./systems.ts";
import { type OutageTruth, RECORDING } from "./truth.ts";

/** Clusters mostly wait, so two cores can carry this many. */
const SIDE_BY_SIDE = Number(process.env["RAFTGLASS_SIDE_BY_SIDE"] ?? 5);

export interface Recorded {
  /** With the program that is missing. */
  readonly skipped: readonly string[];
  /** Scripts that didn't get to their end, and why. */
  readonly failed: readonly string[];
}

export async function recordAll(runs: readonly OutageRun[], folder: string): Promise<Recorded> {
  const versions = new Map<string, string | undefined>();
  for (const program of new Set(runs.flatMap(programsOf))) {
    const version = await versionOf(program);
    if (isInstalled(program, version !== undefined)) versions.set(program, version);
  }

  const waiting = [...runs];
  const skipped: string[] = [];
  const failed: string[] = [];

  const work = async (_: unknown, place: number): Promise<void> => {
    // Starting takes the most processor time.
    await sleep(place * 1_500);
    for (let outage = waiting.shift(); outage !== undefined; outage = waiting.shift()) {
      const { name, system } = outage;
      const missing = programsOf(outage).find((program) => versions.get(program) === undefined);
      rmSync(join(folder, name), { recursive: true, force: true });

      if (missing !== undefined) {
        skipped.push(`${name}: ${missing} is not installed`);
      } else {
        await record(outage, versions.get(system.program) ?? "", join(folder, name)).catch(
          (error: unknown) => failed.push(`${name}: ${String(error)}`),
        );
      }
    }
  };

  await Promise.all(Array.from({ length: SIDE_BY_SIDE }, work));
  return { skipped, failed };
}

function programsOf({ system, needs }: OutageRun): readonly string[] {
  return needs === undefined ? [system.program] : [system.program, needs];
}

function versionOf(program: string): Promise<string | undefined> {
  const env = { ...process.env, CHECKPOINT_DISABLE: "1", DBUS_SESSION_BUS_ADDRESS: "disabled:" };
  return run(program, ["--version"], { env }).then(
    ({ stdout }) => /\d+(?:\.\d+)+/.exec(stdout)?.[0] ?? "",
    () => undefined,
  );
}

async function record(outage: OutageRun, version: string, folder: string): Promise<void> {
  const { system, did } = outage;
  const temporary = await freeFolder();
  const recording = join(temporary, RECORDING);
  const { cluster, act } = outage.create(temporary);
  const scene = new Scene({ cluster, folder, recording, holdMs: system.holdMs });
  let bridge;
  try {
    await cluster.open();
    if (system.allowanceMs.bridge !== undefined) {
      bridge = await startBridge(system.name, cluster, recording);
    }

    scene.startWriting();
    await sleep(6_000);
    await act(scene);
    await scene.stopWriting();
    const { moments, failures } = scene;
    const truth: OutageTruth = { system: system.name, version, did, moments, failures };
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "truth.json"), JSON.stringify(truth));
    writeFileSync(join(folder, "truth.txt"), `${system.name} ${version}. ${did}\n`);
  } catch (error) {
    await scene.save("failed", true);
    throw error;
  } finally {
    await scene.stopWriting();
    bridge?.signal("SIGKILL");
    await cluster.close();
  }
}

/** The built program, in a process of its own, so that the scripts don't delay its requests. */
async function startBridge(
  kind: string,
  { members }: OutageCluster,
  recording: string,
): Promise<ServerProcess> {
  const source = ["--bridge", kind, ...members.map(({ url }) => url), "--every", "250"];
  const bridge = startServer({
    program: process.execPath,
    words: ["dist/server/cli.js", "record", ...source, "-o", recording],
    logFile: `${recording}.txt`,
  });

  await eventually(
    "a recording",
    () => statSync(recording, { throwIfNoEntry: false })?.size || undefined,
  );

  return bridge;
}
