/** Measures `raftglass history` on large logs, beside a log viewer and grep. */
import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { hasProgram } from "#tests/support/server/programs.ts";
import { COMMAND, type Cost, TICK_MS, type Words, run } from "./command-cost.ts";
import { sized } from "./form.ts";
import { MEMBERS, bundleFiles, electionLines, logOf } from "./log-files.ts";
import { median, seconds, whole } from "./table.ts";
import { type Figure, judgeAlone, judgeAmount, judgeRatio } from "./targets.ts";

export const FILE_BYTES = sized({ tiny: 1e6, full: 100e6 });
export const RUNS = sized({ tiny: 1, short: 1, full: 3 });
const ELECTIONS = sized({ tiny: 100, full: 50_000 });
const PODS = sized({ tiny: 10, full: 1_300 });
const TARGETS = { lnav: ["<", 1], grep: ["≤", 5], electionsMb: ["<", 285] } as const;
/** What a person would search for. */
const WORDS =
  "leader|election|candidate|vote|term|quorum|heartbeat|fdatasync|inactive|lost|panic|fatal";
/** Makes Node write its peak resident memory to a pipe of its own, in kB. */
const TELL_MEMORY =
  'data:text/javascript,import{writeSync}from"node:fs";' +
  'process.on("exit",()=>writeSync(3,String(process.resourceUsage().maxRSS)))';

/** Replaces the logs in the folder. */
function writeLogs(folder: string): readonly string[] {
  return MEMBERS.map((name, member) => {
    const path = join(folder, `${name}.log`);
    writeFileSync(path, "");
    for (const part of logOf(member, FILE_BYTES)) appendFileSync(path, part);
    return path;
  });
}

function writeElections(folder: string): readonly string[] {
  return MEMBERS.map((name, member) => {
    const path = join(folder, `${name}.log`);
    const lines = Array.from({ length: ELECTIONS }, (_, turn) =>
      electionLines(member, turn, Date.UTC(2026, 0, 5) + turn * 60_000).join(""),
    );
    writeFileSync(path, lines.join(""));
    return path;
  });
}

/** The commands take turns, so that a busy moment hits all alike. */
function costsOf(commands: readonly Words[], home: string): readonly Cost[] {
  const rounds = Array.from({ length: RUNS }, () => commands.map((words) => run(words, home)));
  return commands.map((_, at) => {
    const of = (key: keyof Cost): number => median(rounds.map((costs) => costs[at]?.[key] ?? 0));
    return { wallMs: of("wallMs"), cpuMs: of("cpuMs"), memoryMb: of("memoryMb") };
  });
}

function history(...words: readonly string[]): Words {
  return [process.execPath, "--import", TELL_MEMORY, COMMAND, "history", ...words];
}

/** Nothing where lnav is not installed. */
function viewer(files: readonly string[]): readonly Words[] {
  const isThere = hasProgram("lnav", "-V");
  return isThere ? [["lnav", "-n", "-c", `:filter-in ${WORDS}`, ...files]] : [];
}

function compareWithLnav(name: string, ours: Cost, lnav: Cost | undefined): void {
  const figure: Figure = [ours.wallMs, "ms", ours.cpuMs];
  if (lnav === undefined) {
    judgeAlone(name, figure, "lnav is not installed");
    return;
  }
  judgeRatio(name, figure, [lnav.wallMs, "lnav"], TARGETS.lnav);
  console.log(`${name}: ${seconds(ours.cpuMs)} of processor time, lnav ${seconds(lnav.cpuMs)}.`);
}

function benchBundle(folder: string): void {
  for (const [name, text] of bundleFiles(PODS)) {
    const path = join(folder, "bundle", name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }

  const archive = join(folder, "bundle.tar.xz");
  run(["tar", "-I", "xz -1", "-cvf", archive, "-C", folder, "bundle"], folder);
  const pipe: Words = ["sh", "-c", 'tar -xOf "$0" | grep -cE "$1"', archive, WORDS];
  const [ours = 0, peer = 0] = costsOf([history(archive), pipe], folder).map(({ cpuMs }) => cpuMs);

  judgeRatio(
    `bundle of ${whole(PODS)} pods: processor`,
    [ours, "ms"],
    [Math.max(TICK_MS, peer), "tar and grep"],
    TARGETS.grep,
  );
}

function compareWithPeers(name: string, files: readonly string[], home: string): Cost {
  const commands: Words[] = [history(...files), ["grep", "-cE", WORDS, ...files]];
  const [ours, grep, lnav] = costsOf([...commands, ...viewer(files)], home);
  if (ours === undefined || grep === undefined) throw new Error("A command did not run.");

  compareWithLnav(name, ours, lnav);
  judgeRatio(
    `${name}: processor`,
    [ours.cpuMs, "ms"],
    [Math.max(TICK_MS, grep.cpuMs), "grep"],
    TARGETS.grep,
  );

  return ours;
}

function benchElections(folder: string): void {
  const files = writeElections(folder);
  const costs = costsOf([history(...files), history("--json", ...files), ...viewer(files)], folder);
  const [lnav] = costs.slice(2);
  for (const [at, cost] of costs.slice(0, 2).entries()) {
    const name = `${whole(ELECTIONS)} elections${at === 0 ? "" : ", --json"}`;
    compareWithLnav(name, cost, lnav);
    judgeAmount(`${name}: memory`, [cost.memoryMb, "MB"], TARGETS.electionsMb);
  }
}

/** `files`: the logs that it leaves in the folder. `wallMs`: what the command took for them. */
export function benchLogCommands(folder: string): {
  readonly files: readonly string[];
  readonly wallMs: number;
} {
  benchElections(folder);
  benchBundle(folder);
  const files = writeLogs(folder);
  const { wallMs } = compareWithPeers(`three logs of ${FILE_BYTES / 1e6} MB`, files, folder);
  return { files, wallMs };
}
