/** Compares the cells that the page rebuilds from a recording with what the members' disks held. */
import { entryOf, instant } from "#viewer/core/base/index.ts";
import { readRecording } from "#workbench/core/stream/recording/index.ts";
import {
  type EntryId,
  type MemberLog,
  type ReplicatedLogs,
  cellAt,
  nameIn,
} from "#workbench/core/stream/replicated-log/index.ts";
import { watchLog } from "../../support/app/watched-log.ts";
import type { DiskRecord, Run, StoredEntry, StoredState, TrueSecond } from "./saved-run.ts";

export interface CellMistake {
  readonly kind: "wrongCell" | "missingCell";
  readonly second: TrueSecond;
  readonly said: string;
}

export interface CellScore {
  /** The first of each kind in each second. */
  readonly mistakes: readonly CellMistake[];
  readonly compared: number;
  readonly named: number;
  readonly overwritten: number;
  /** After the first. Each winner begins its term with an entry. */
  readonly elections: number;
}

/** The page and a disk may be this far apart in time. */
const SLACK_MS = 1_500;
/** Each second compares the newest cells of every member, and the last one compares all. */
const NEWEST_CELLS = 100;

/** An entry on one disk, from `t` until it was overwritten. */
interface Copy extends StoredEntry {
  until: number;
}

export function scoreCells(run: Run, slackMs: number = SLACK_MS): CellScore {
  const disks = new Disks(run.disks ?? []);
  const comparer = new Comparer(disks, slackMs);
  const { inbox, history } = watchLog();
  const [header = ""] = run.lines;
  const { start } = JSON.parse(header) as { start: number };
  const frames = [...readRecording(`${run.lines.join("\n")}\n`)].filter(
    (entry) => entry.type === "frame",
  );
  const mistakes: CellMistake[] = [];
  let next = 0;
  for (const second of run.seconds) {
    const at = instant(second.ts - start);
    for (; next < frames.length && frames[next]!.at <= at; next++) {
      inbox.onFrame({ at: frames[next]!.at, wire: frames[next]!.text });
    }

    const logs = history.logsAt(at);
    const nodes = [...inbox.journal.streamState.known.nodes.values()];
    const depth = second === run.seconds.at(-1) ? Infinity : NEWEST_CELLS;
    const shown = nodes.map(({ uuid, commonName }) => {
      return { member: commonName ?? uuid, log: logs.members.get(uuid), logs, t: second.ts };
    });
    const [wrong] = shown.flatMap((each) => comparer.wrongIn(each, depth));
    const [missing] = shown.flatMap((each) => comparer.missingIn(each));
    if (wrong !== undefined) mistakes.push({ kind: "wrongCell", second, said: wrong });
    if (missing !== undefined) mistakes.push({ kind: "missingCell", second, said: missing });
  }

  return { ...comparer.counts, mistakes, elections: disks.elections };
}

/** One member's row on the page, at the Unix time `t`. */
interface Row {
  readonly member: string;
  readonly log: MemberLog | undefined;
  readonly logs: ReplicatedLogs;
  readonly t: number;
}

class Comparer {
  readonly counts = { compared: 0, named: 0, overwritten: 0 };
  readonly #disks: Disks;
  readonly #slackMs: number;

  constructor(disks: Disks, slackMs: number) {
    this.#disks = disks;
    this.#slackMs = slackMs;
  }

  wrongIn(row: Row, depth: number): readonly string[] {
    const { member, log } = row;
    if (log === undefined) return [];
    const wrong: string[] = [];
    for (let index = Math.max(1, log.lastIndex - depth + 1); index <= log.lastIndex; index++) {
      const what = this.#whatIsWrong(row, log, index);
      if (what !== undefined) wrong.push(`Entry ${index} of ${member} ${what}.`);
    }
    return wrong;
  }

  /** What its disk has had for a while: the newest entry, and the newest that it has committed. */
  missingIn({ member, log, logs, t }: Row): readonly string[] {
    const before = t - this.#slackMs;
    const newest = this.#disks.newestKept(member, before, t + this.#slackMs);
    if (newest === undefined) return [];
    if (log === undefined) return [`The log of ${member} is not shown.`];

    if (cellAt(log, newest.index, logs.committed).term === undefined) {
      return [`Entry ${newest.index} of ${member} is not shown, or has no term.`];
    }

    const commit = this.#disks.commitAt(member, before);
    if (commit > 0 && cellAt(log, commit, logs.committed).state !== "committed") {
      return [`Entry ${commit} of ${member} is not marked as committed.`];
    }

    return [];
  }

  #whatIsWrong({ member, logs, t }: Row, log: MemberLog, index: number): string | undefined {
    const disks = this.#disks;
    const { entry, state, overwritten, isDoomed } = cellAt(log, index, logs.committed);
    const soon = t + this.#slackMs;
    const copies = disks.copiesOf(member, index).filter((each) => each.t <= soon);
    const present = copies.filter(({ until }) => until >= t - this.#slackMs);
    const copy = present.find(({ term }) => term === (entry?.term ?? term));
    this.counts.compared += 1;

    if (copy === undefined) {
      return `has term ${entry?.term}, and its disk ${present[0]?.term ?? "no such entry"}`;
    }

    if (entry === undefined) return undefined;
    const name = nameIn(logs, entry);
    if (name !== undefined) {
      this.counts.named += 1;
      if (name.kind !== copy.kind || (copy.label !== undefined && name.label !== copy.label)) {
        return `is called ${name.label ?? name.kind}, and is ${copy.label ?? copy.kind}`;
      }
    }

    if (state === "committed" && !disks.isSafe(entry, soon)) {
      return "is marked as committed, and no majority has stored it for good";
    }

    if (isDoomed && disks.isSafe(entry, Infinity) && copy.until === Infinity) {
      return "is marked as doomed, and was kept";
    }

    if (overwritten === undefined) return undefined;
    this.counts.overwritten += 1;
    const wasThere = copies.some(({ term, until }) => term === overwritten.term && until <= soon);
    return wasThere ? undefined : `is said to replace one of term ${overwritten.term}`;
  }
}

/** What each disk has held, and when. */
class Disks {
  readonly elections: number;
  /** By member, then by index. */
  readonly #copies = new Map<string, Copy[][]>();
  readonly #commits: readonly StoredState[];

  constructor(records: readonly DiskRecord[]) {
    const entries = records.filter((record) => "index" in record);
    for (const entry of entries) this.#add(entry);
    this.#commits = records.filter((record) => "commit" in record);
    // A new cluster's first entries have term 1, which nobody has won.
    const terms = new Set(entries.flatMap(({ term }) => (term > 1 ? term : [])));
    this.elections = Math.max(0, terms.size - 1);
  }

  copiesOf(member: string, index: number): readonly Copy[] {
    return this.#copies.get(member)?.[index] ?? [];
  }

  /** The last of the entries that the member had all the time from `from` to `until`. */
  newestKept(member: string, from: number, until: number): Copy | undefined {
    const isKept = (copy: Copy): boolean => copy.t <= from && copy.until > until;
    return this.#copies
      .get(member)
      ?.findLast((copies) => copies.some(isKept))
      ?.find(isKept);
  }

  commitAt(member: string, t: number): number {
    return this.#commits.findLast((each) => each.member === member && each.t <= t)?.commit ?? 0;
  }

  /** A majority has stored it by `t`, and has never given it up. */
  isSafe({ index, term }: EntryId, t: number): boolean {
    const keepers = [...this.#copies.values()].filter((log) =>
      log[index]?.some((copy) => copy.term === term && copy.t <= t && copy.until === Infinity),
    );
    return 2 * keepers.length > this.#copies.size;
  }

  /** An entry replaces the one at its index, and all after it. */
  #add(entry: StoredEntry): void {
    const log = entryOf(this.#copies, entry.member, (): Copy[][] => [[]]);
    for (const copy of log.slice(entry.index).flat()) copy.until = Math.min(copy.until, entry.t);
    while (log.length <= entry.index) log.push([]);
    log[entry.index]!.push({ ...entry, until: Infinity });
  }
}
