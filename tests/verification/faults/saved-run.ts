/**
 * A run as a folder: `run.ndjson.gz` is the recording, `members.ndjson.gz` what the members said of
 * themselves, and `truth.json` the schedule and the truth of each second. A run of etcd also has
 * `disks.ndjson.gz`, with what each member stored.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";

/** All times `t` and `w` are Unix times in milliseconds. */
export interface ScheduleEvent {
  readonly t: number;
  /** Writes a second from now on. */
  readonly rate?: number;
  /** The number of the fault that begins. */
  readonly fault?: number;
  readonly kind?: string;
  /** Its members, joined by "+". */
  readonly on?: string;
  readonly leader?: string;
  readonly benign?: boolean;
  /** The number of the fault that ends. */
  readonly repair?: number;
  /** The members' conditions from now on. A cut is the names of a sender and a receiver. */
  readonly conditions?: Readonly<Record<"down" | "frozen" | "cuts", readonly string[]>>;
  readonly end?: boolean;
}

export interface MemberState {
  readonly member: string;
  readonly t: number;
  /** "Leader", "Follower" or "Candidate". */
  readonly s: string;
  readonly term: number;
  readonly commit: number;
  readonly last: number;
  /** Milliseconds since it last heard from a leader; -1 for never. */
  readonly lc: number;
  /** Its voters, joined by commas. */
  readonly conf: string;
}

/** A write that began at `w` and ended at `t`. One that is not `real` only confirmed the leader. */
export interface WriteResult {
  readonly member: string;
  readonly t: number;
  readonly w: number;
  readonly ok: boolean;
  readonly real: boolean;
}

/** The disks show that the member has won this term, and it has not said that it no longer leads. */
export interface Win {
  readonly member: string;
  readonly t: number;
  readonly won: number;
}

export type Testimony = MemberState | WriteResult | Win;

/** An entry that was first seen on the member's disk at `t`. */
export interface StoredEntry {
  readonly member: string;
  readonly t: number;
  readonly index: number;
  readonly term: number;
  readonly kind: string;
  /** For a put, such as `x = 1`. */
  readonly label?: string;
}

export interface StoredState {
  readonly member: string;
  readonly t: number;
  readonly term: number;
  /** The id of the member that it voted for in this term, in hex; "0" for none. */
  readonly vote: string;
  readonly commit: number;
}

export type DiskRecord = StoredEntry | StoredState;

export interface TrueSecond {
  /** Seconds since the recording began. */
  readonly at: number;
  /** The lines of the recording until then, with its header. */
  readonly lines: number;
  readonly ts: number;
  /** `unseen` is a fault that no stream can show, such as a leader's hung disk. */
  readonly kind: "faulty" | "sound" | "unseen" | "unjudged";
  readonly leader?: string | undefined;
  /** The members that led at about that time, in their own opinion or by the votes on the disks. */
  readonly mayLead: readonly string[];
  readonly writes: boolean;
  readonly isIdle: boolean;
  /** One leader's writes succeeded without a pause from 3 s before until a second after. */
  readonly writesAround: boolean;
  /** What was wrong, by the members' own word. */
  readonly why: readonly string[];
  /** What the schedule was doing. */
  readonly faults: readonly string[];
}

interface Truth {
  readonly seed?: number | undefined;
  readonly schedule: readonly ScheduleEvent[];
  readonly seconds: readonly TrueSecond[];
}

export interface Run extends Truth {
  readonly name: string;
  /** The lines of the recording. */
  readonly lines: readonly string[];
  /** In the order in which each member wrote them. Absent if the disks were not read. */
  readonly disks?: readonly DiskRecord[];
}

const RECORDING = "run.ndjson.gz";
const TESTIMONY = "members.ndjson.gz";
const DISKS = "disks.ndjson.gz";
const TRUTH = "truth.json";

export const recordingIn = (folder: string): string => join(folder, RECORDING);

export function readLines(file: string): readonly string[] {
  return gunzipSync(readFileSync(file)).toString().split("\n").filter(Boolean);
}

export function readRun(folder: string): Run {
  const truth = JSON.parse(readFileSync(join(folder, TRUTH), "utf8")) as Truth;
  const run = { ...truth, name: folder, lines: readLines(recordingIn(folder)) };
  if (!existsSync(join(folder, DISKS))) return run;
  const disks = readLines(join(folder, DISKS)).map((line) => JSON.parse(line) as DiskRecord);
  return { ...run, disks };
}

export function readTestimony(folder: string): readonly Testimony[] {
  return readLines(join(folder, TESTIMONY)).map((line) => JSON.parse(line) as Testimony);
}

export function saveRun(folder: string, run: Run, testimony: readonly Testimony[]): void {
  const { seed, schedule, seconds, lines, disks } = run;
  const packed = (items: readonly object[]): Buffer =>
    gzipSync(items.map((each) => `${JSON.stringify(each)}\n`).join(""));
  mkdirSync(folder, { recursive: true });
  writeFileSync(recordingIn(folder), gzipSync(`${lines.join("\n")}\n`));
  writeFileSync(join(folder, TESTIMONY), packed(testimony));
  if (disks !== undefined) writeFileSync(join(folder, DISKS), packed(disks));
  writeFileSync(join(folder, TRUTH), JSON.stringify({ seed, schedule, seconds }));
}
