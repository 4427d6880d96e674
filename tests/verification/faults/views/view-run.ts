/**
 * A run in which each host exported its own view. Its folder has a recording for each host, and
 * `truth.json`, whose times are seconds after `start`.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { requireValue } from "#viewer/core/base/index.ts";
import { readExporter } from "../../laws/runs.ts";
import { type Stream, recordingText } from "../../laws/stream.ts";
import type { Habits } from "./habits.ts";

export interface Fault {
  /** Such as "kill-leader", "freeze-majority" or "cut-follower". */
  readonly fault: string;
  readonly members: readonly string[];
  readonly from: number;
  readonly until: number;
}

export interface Reign {
  readonly name: string;
  readonly from: number;
  readonly until: number;
}

export interface Second {
  readonly at: number;
  readonly kind: "faulty" | "sound" | "unjudged";
  readonly fault: string | null;
  /** The claimant with the highest term. */
  readonly leader: string | null;
  readonly claimToLead: readonly string[];
  /** Those that run, are on the leader's side of any cut, and follow it in its term. */
  readonly takePart: readonly string[];
  readonly running: readonly string[];
  /** Null if none was tried. */
  readonly writes: boolean | null;
}

interface ViewTruth {
  readonly schedule: readonly Fault[];
  readonly reigns: readonly Reign[];
  readonly seconds: readonly Second[];
}

export interface HostStream {
  readonly name: string;
  readonly stream: Stream;
}

export interface ViewRun extends ViewTruth {
  readonly name: string;
  readonly seed: number;
  readonly start: number;
  readonly hosts: readonly HostStream[];
  /** Only a simulated run has them. */
  readonly habits?: Habits;
  /** The same run, exported in another way. A saved run can't do that. */
  readonly withHabits?: (habits: Habits) => ViewRun;
}

interface SavedTruth extends Omit<ViewRun, "hosts"> {
  readonly hosts: readonly { readonly name: string; readonly file: string }[];
}

export function faultAt(schedule: readonly Fault[], second: number): Fault | undefined {
  return schedule.find(({ from, until }) => from <= second && second < until);
}

/** The members that a fault of this kind holds at that second. */
export function victimsOf(
  kind: "cut" | "freeze",
  schedule: readonly Fault[],
  second: number,
): readonly string[] {
  const active = faultAt(schedule, second);
  return active?.fault.startsWith(kind) ? active.members : [];
}

export function readViewRun(folder: string): ViewRun {
  const truth = JSON.parse(readFileSync(join(folder, "truth.json"), "utf8")) as SavedTruth;
  const hosts = truth.hosts.map(({ name, file }) => {
    const { stream, start = truth.start } = requireValue(readExporter(folder, file), file);
    return {
      name,
      stream: stream.map((line) => ({ ...line, at: Math.max(0, line.at + start - truth.start) })),
    };
  });
  return { ...truth, name: folder, hosts };
}

export function saveStream(file: string, stream: Stream, start: number): void {
  writeFileSync(file, gzipSync(recordingText(stream, start)));
}

export function saveViewRun(folder: string, run: ViewRun): void {
  mkdirSync(folder, { recursive: true });
  const hosts = run.hosts.map(({ name, stream }, index) => {
    const file = `host-${index + 1}.ndjson.gz`;
    saveStream(join(folder, file), stream, run.start);
    return { name, file };
  });
  writeFileSync(join(folder, "truth.json"), JSON.stringify({ ...run, hosts }));
}
