/** Holds the rebuilt logs against the simulator's real ones, in random runs with every kind of fault. */
import { expect, it } from "vitest";
import { instant, randomFrom } from "#viewer/core/base/index.ts";
import type { EntryName } from "#viewer/core/protocol/index.ts";
import {
  type EntryId,
  type MemberLog,
  type ReplicatedLogs,
  cellAt,
  nameIn,
} from "#workbench/core/stream/replicated-log/index.ts";
import {
  type LogEntry,
  type RaftNode,
  entryAt,
  lastIndex,
  termAt,
} from "#classroom/core/raft/index.ts";
import {
  ClusterReporter,
  type Run,
  type World,
  heldLog,
  replay,
} from "#classroom/core/simulation/index.ts";
import { randomRun } from "#classroom/core/simulation/search/random-run.ts";
import { watchLog } from "../../support/app/watched-log.ts";
import { shortOrLong } from "../../support/core/long.ts";

const STEPS = 1_200;
const RUNS: Run[] = [];
const SEEDS = shortOrLong(8, 200);

/** What really happened in one run, and each claim that contradicts it. */
class Truth {
  readonly wrong: string[] = [];
  readonly committed = new Map<number, number>();
  readonly entries = new Map<string, EntryId & { holders: Set<string> }>();
  readonly counts = { cells: 0, known: 0, named: 0, overwritten: 0, committed: 0, lost: 0 };

  readonly #noted = new Map<number, RaftNode>();

  note({ hosts }: World): void {
    for (const { id, raft } of hosts) {
      const before = this.#noted.get(id);
      if (before?.log === raft.log && before.commitIndex === raft.commitIndex) continue;
      this.#noted.set(id, raft);
      for (const { index, term } of [raft.log.snapshot, ...raft.log.entries]) {
        const entry = this.entries.get(`${index} ${term}`) ?? { index, term, holders: new Set() };
        this.entries.set(`${index} ${term}`, entry);
        entry.holders.add(`node-${id}`);
        if (index <= raft.commitIndex) this.committed.set(index, term);
      }
    }
  }

  isLost({ index, term }: EntryId): boolean {
    const newest = Math.max(...this.committed.values());
    return index <= Math.max(...this.committed.keys())
      ? this.committed.get(index) !== term
      : term < newest;
  }

  claim(isTrue: boolean, what: string, about: object): void {
    if (!isTrue) this.wrong.push(`${what}: ${JSON.stringify(about)}`);
  }

  checkName(data: LogEntry["data"] | undefined, name: EntryName | undefined, about: object): void {
    if (name === undefined) return;
    this.counts.named += 1;
    const isRight =
      data?.type === "normal"
        ? name.kind === "write" && data.value.endsWith(name.label?.replace(" = ", "=") ?? "?")
        : name.kind === (data?.type === "no-op" ? "no-op" : "members");
    this.claim(isRight, "name", { ...about, name });
  }

  checkLog(uuid: string, real: RaftNode, log: MemberLog, logs: ReplicatedLogs): void {
    const { committed } = logs;
    this.claim(log.lastIndex === lastIndex(real.log), "end", { uuid, log });

    for (let index = real.log.snapshot.index + 1; index <= log.lastIndex; index += 1) {
      const cell = cellAt(log, index, committed);
      const term = termAt(real.log, index) ?? 0;
      const about = { uuid, index, term, cell };
      this.counts.cells += 1;
      if (cell.term !== undefined) this.counts.known += 1;
      this.claim((cell.term ?? term) === term && cell.state !== "snapshot", "term", about);

      if (cell.state === "committed") {
        this.claim(this.committed.get(index) === term, "committed", about);
      }

      this.checkName(entryAt(real.log, index)?.data, nameIn(logs, cell.entry), about);
      if (cell.isDoomed) this.claim(this.isLost({ index, term }), "doomed", about);
      if (cell.overwritten === undefined) continue;

      this.counts.overwritten += 1;
      const hadIt =
        this.entries.get(`${index} ${cell.overwritten.term}`)?.holders.has(uuid) === true;
      this.claim(hadIt && cell.overwritten.term !== term, "overwritten", about);
    }
  }
}

interface Viewer {
  readonly firstStep: number;
  /** The shares of events and of reports that are left out. */
  readonly events: number;
  readonly reports: number;
}

function watchRun(seed: number, viewer: Viewer): Truth {
  const rules = seed % 2 ? "paper" : "etcd";
  RUNS[seed] ??= randomRun(seed, STEPS, { rules, invariants: [] }).run;
  const run = RUNS[seed];
  const truth = new Truth();
  const random = randomFrom(seed);
  const reporter = new ClusterReporter({ logEvery: 20_000 });
  const { send, history } = watchLog();
  let hasBegun = false;

  replay(run, {
    onFact(fact, world) {
      if (fact.type === "stepped" || fact.type === "status") truth.note(world);
      if (world.steps < viewer.firstStep) return;

      const at = instant(fact.at / 1_000);
      if (!hasBegun) send(at, reporter.state(world));
      hasBegun = true;
      reporter.onFact(fact, world);

      for (const message of fact.type === "sent" ? [] : reporter.takeMessages(world)) {
        if (random() < (message.type === "event" ? viewer.events : viewer.reports)) continue;
        send(at, message);

        // Between its reports a member's log may have changed unseen.
        if (message.type !== "nodechange" || message.node.raft === undefined) continue;
        const { uuid } = message.node;
        const logs = history.logsAt(at);
        const log = logs.members.get(uuid);
        const host = world.hosts.find(({ id }) => uuid === `node-${id}`);
        if (log && host) truth.checkLog(uuid, { ...host.raft, log: heldLog(host) }, log, logs);
        const lost = history.lastLostWrite();
        if (lost) truth.claim(truth.isLost(lost), "last lost write", lost);
      }
    },
  });

  for (const entry of truth.entries.values()) {
    const write = history.write(entry);
    if (write?.committed) {
      truth.claim(truth.committed.get(entry.index) === entry.term, "committed write", write);
    }
    if (write?.lost) truth.claim(truth.isLost(entry), "lost write", write);
    truth.counts.committed += Number(write?.committed !== undefined);
    truth.counts.lost += Number(write?.lost !== undefined);
  }

  return truth;
}

it.each<[string, Viewer, leastKnown: number]>([
  ["the whole stream", { firstStep: 0, events: 0, reports: 0 }, 0.9],
  ["a late start", { firstStep: STEPS / 3, events: 0, reports: 0 }, 0.8],
  ["half of the events", { firstStep: 0, events: 0.5, reports: 0 }, 0.6],
  ["a late start and few messages", { firstStep: STEPS / 4, events: 0.8, reports: 0.5 }, 0.4],
])("each cell is right or unknown, given %s", { tags: ["long"] }, (_, viewer, leastKnown) => {
  const runs = Array.from({ length: SEEDS }, (__, seed) => watchRun(seed, viewer));
  const total = (name: keyof Truth["counts"]): number =>
    runs.reduce((sum, { counts }) => sum + counts[name], 0);
  expect(runs.flatMap(({ wrong }, seed) => (wrong[0] ? `seed ${seed}, ${wrong[0]}` : []))).toEqual(
    [],
  );
  expect(total("known") / total("cells")).toBeGreaterThan(leastKnown);

  for (const name of ["named", "overwritten", "committed", "lost"] as const) {
    expect(total(name)).toBeGreaterThan(0);
  }
});
