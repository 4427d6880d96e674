/** Measures how soon a new line of a followed log is on the page, after logs of any length. */
import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { openChromium } from "./chromium.ts";
import { MEMBERS, electionLines, pfsdElectionLines, quietPfsdLines } from "./log-files.ts";
import { startCommand } from "./processes.ts";
import { median, percentile, table, whole } from "./table.ts";
import { judgeDelay } from "./targets.ts";
import { sized } from "./form.ts";

/** About the time that it takes to look from a terminal to the page. */
const AIM_MS = 300;
/** Between the elections that were there before, and between those that are measured. */
const APART_MS = { before: 60_000, measured: 700 };
/** The last member's lines come so much later, and so revise what the page has. */
const LATE_MS = 60;

interface Logs {
  readonly name: string;
  readonly members: readonly string[];
  /** How many `before` has. */
  readonly elections: number;
  readonly before: (member: number, until: number) => readonly string[];
  readonly election: typeof electionLines;
}

function busyEtcd(elections: number): Logs {
  const before: Logs["before"] = (member, until) =>
    Array.from({ length: elections }, (_, turn) =>
      electionLines(member, turn, until - (elections - 1 - turn) * APART_MS.before),
    ).flat();
  const name = `${whole(elections)} elections of etcd`;
  return { name, members: MEMBERS, elections, before, election: electionLines };
}

const QUIET_DAYS = sized({ tiny: 0.1, full: 30 });
const QUIET_PFSD: Logs = {
  name: `${QUIET_DAYS} quiet days of pfsd`,
  members: ["ash", "birch", "cedar"],
  elections: 1,
  before: (member, until) => quietPfsdLines(member, until - QUIET_DAYS * 86_400_000, until),
  election: pfsdElectionLines,
};

interface Followed {
  readonly name: string;
  /** From the start of the command to the leader's name. */
  readonly openedMs: number;
  readonly delays: readonly number[];
}

async function follow(logs: Logs, measured: number): Promise<Followed> {
  const { name, members, elections } = logs;
  const folder = mkdtempSync(join(tmpdir(), "raftglass-bench-"));
  const write = (member: number, lines: readonly string[]): void =>
    appendFileSync(join(folder, `${members[member]}.log`), lines.join(""));
  const until = Date.now() - 1_000;
  for (const member of members.keys()) write(member, logs.before(member, until));
  const chromium = await openChromium({ uncapped: false });
  const began = Date.now();
  const command = await startCommand("show", "--export-port", "0", "--follow", folder);
  try {
    const page = await chromium.newPage();
    await page.goto(command.url);
    const leads = (turn: number): Promise<number> =>
      page.evaluate(whenShown, `${members[turn % 3]} leads`);
    const openedMs = (await leads(elections - 1)) - began;
    const delays: number[] = [];
    await sleep(sized({ tiny: 200, full: 3_000 }));

    for (let turn = elections; turn < elections + measured; turn += 1) {
      const shown = leads(turn);
      await sleep(APART_MS.measured);
      const at = Date.now();
      for (const member of [turn % 3, (turn + 1) % 3, (turn + 2) % 3]) {
        if (member === (turn + 2) % 3) await sleep(LATE_MS);
        write(member, logs.election(member, turn, at - 5));
      }
      delays.push((await shown) - at);
    }

    const slow = Math.max(delays[0] ?? 0, percentile(delays, 0.9));
    judgeDelay(`after ${name}`, slow, AIM_MS);
    return { name, openedMs, delays };
  } finally {
    command.close();
    await chromium.close();
    rmSync(folder, { recursive: true });
  }
}

/** Runs in the page: the Unix time of the first frame with this text in the header. */
function whenShown(text: string): Promise<number> {
  return new Promise((resolve) => {
    const look = (): void => {
      if (document.querySelector(".status-headline")?.textContent === text) {
        resolve(Date.now());
      } else {
        requestAnimationFrame(look);
      }
    };
    look();
  });
}

export async function benchFollow(): Promise<void> {
  const all: Followed[] = [];
  const lengths = [5, 500, 5_000, 50_000];
  const busy = sized({ tiny: [5], short: [5, 5_000], round: lengths, full: lengths }).map(busyEtcd);
  for (const logs of [...busy, QUIET_PFSD]) {
    all.push(await follow(logs, sized({ tiny: 1, short: 4, full: 20 })));
  }

  const shortest = median(all[0]?.delays ?? []);
  const rows = all.map((each) => [
    each.name,
    `${(each.openedMs / 1_000).toFixed(1)} s`,
    `${whole(each.delays[0] ?? 0)} ms`,
    `${whole(median(each.delays))} ms`,
    (median(each.delays) / shortest).toFixed(1),
    `${whole(percentile(each.delays, 0.9))} ms`,
  ]);

  const head = ["before", "opening", "first", "median", "times row 1", "p90"];
  console.log(table("Following: from a new line to the header", head, rows));
}
