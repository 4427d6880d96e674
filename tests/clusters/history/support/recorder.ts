/** Asks every member again and again who leads, and notes what the script does. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { CauseKind } from "#diagnosis/core/logs/history/log-history.ts";
import { eventually, sleep } from "../../support/servers.ts";
import { shiftTimes } from "./shift-times.ts";
import type { TestCluster } from "./test-cluster.ts";
import type { CauseMark, ExpectedEvent, FaultTruth, LeaderTruth, Truth } from "./truth.ts";

const ROUND_MS = 250;
/** So long the same member must have led before the next fault. */
const SETTLED_MS = 2_500;
/** What a fault leads to has begun by then. */
const AFTER_MS = 3_000;
const WAIT_MS = 90_000;

export class Recorder {
  readonly cluster: TestCluster;
  readonly #faults: FaultTruth[] = [];
  readonly #leaders: LeaderTruth[] = [];
  readonly #once = new Map<string, { readonly term: number; readonly from: number }>();
  #marks: CauseMark[] = [];
  #events: ExpectedEvent[] = [];
  #isOver = false;
  readonly #polling: Promise<unknown>;

  constructor(cluster: TestCluster) {
    this.cluster = cluster;
    this.#polling = this.#poll();
  }

  /** Elections that begin from now on have one of these causes. */
  blame(causes: readonly CauseKind[], member?: string): void {
    this.#marks.push({ at: Date.now(), causes, ...(member !== undefined && { member }) });
  }

  expect(type: string, member: string): void {
    this.#events.push({ type, member });
  }

  async fault(name: string, act: () => Promise<void>): Promise<void> {
    await this.settledLeader();
    const from = Date.now();
    this.#marks = [];
    this.#events = [];
    await act();
    await sleep(AFTER_MS);
    await this.settledLeader();
    this.#faults.push({ name, from, to: Date.now(), marks: this.#marks, events: this.#events });
  }

  /** Who leads now in the highest term, by the members' own answers. */
  get leader(): LeaderTruth | undefined {
    const now = Date.now();
    const current = this.#leaders.filter(({ to }) => now - to < 4 * ROUND_MS);
    return current.toSorted((a, b) => b.term - a.term)[0];
  }

  /** Somebody else leads than `before`, in a later term. */
  async nextLeader(before: LeaderTruth): Promise<string> {
    const next = await eventually(
      `a leader after ${before.name}`,
      () => this.#leaders.find(({ term }) => term > before.term),
      WAIT_MS,
    );
    return next.name;
  }

  async settledLeader(): Promise<LeaderTruth> {
    return eventually(
      "a leader that stays",
      async () => {
        const { leader } = this;
        if (leader === undefined || leader.to - leader.from < SETTLED_MS) return undefined;
        const all = await Promise.all(this.cluster.names.map((name) => this.cluster.status(name)));
        const isLeader = await this.cluster.status(leader.name).then((now) => now?.isLeader);
        return isLeader === true && all.every((status) => status !== undefined)
          ? leader
          : undefined;
      },
      WAIT_MS,
    );
  }

  /** Writes the logs and the truth into a folder. `clocks`: how far each member's clock was off. */
  async save(folder: string, clocks: readonly number[] = []): Promise<void> {
    this.#isOver = true;
    await this.#polling;
    mkdirSync(join(folder, "logs"), { recursive: true });

    for (const [index, [name, file]] of [...this.cluster.logFiles].entries()) {
      const log = shiftTimes(readFileSync(file, "utf8"), clocks[index] ?? 0);
      writeFileSync(join(folder, "logs", `${name}.log`), log);
    }

    const votes = await this.cluster.votes();
    const truth: Truth = {
      system: `${this.cluster.version}${clocks.length > 0 ? ", clocks off" : ""}`,
      faults: this.#faults,
      leaders: this.#leaders,
      ...(votes !== undefined && { votes }),
    };

    writeFileSync(join(folder, "truth.json"), JSON.stringify(truth, undefined, 1));
  }

  async #poll(): Promise<void> {
    while (!this.#isOver) {
      await Promise.all(this.cluster.names.map((name) => this.#ask(name)));
      await sleep(ROUND_MS);
    }
  }

  async #ask(name: string): Promise<void> {
    const status = await this.cluster.status(name).catch(() => undefined);
    if (status?.isLeader !== true) return;

    // A member that is starting answers late.
    const from = Date.now();
    const { term } = status;
    const known = this.#leaders.find((each) => each.name === name && each.term === term);
    const before = this.#once.get(name);
    this.#once.set(name, { term, from });

    if (known !== undefined) {
      known.to = Date.now();
    }
    // One answer may mix the old term with the new leader.
    else if (before?.term === term) {
      this.#leaders.push({ name, term, from: before.from, to: Date.now() });
    }
  }
}
