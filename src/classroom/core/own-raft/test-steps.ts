/** Turns the lines that a test prints about itself into the steps of its run. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { TestMark } from "../printed/index.ts";
import type { NodeGroups, TestRun } from "./test-run.ts";

/** Crashes and cuts that follow each other within this time are one step. */
const BURST_MS = 15;

interface Burst {
  at: Instant;
  /** The network's groups before the burst. */
  readonly groups: NodeGroups;
  readonly crashed: Set<string>;
  readonly restarted: Set<string>;
}

export class TestSteps {
  readonly #run: TestRun;
  readonly #stopped = new Set<string>();
  #groups: NodeGroups = [];
  #burst: Burst | undefined;
  /** The index of the step that says whether the test passed or failed. */
  #resultIndex: number | undefined;

  constructor(run: TestRun) {
    this.#run = run;
  }

  add(mark: TestMark, at: Instant): void {
    const run = this.#run;
    if (mark.type === "applied" || mark.type === "received" || mark.type === "instance") return;

    if (mark.type === "start" || mark.type === "stop" || mark.type === "network") {
      // Ignore the cleanup after the test has passed or failed.
      if (this.#resultIndex !== undefined) return;
      if (at - (this.#burst?.at ?? at) > BURST_MS) this.endBurst();
      this.#burst ??= { at, groups: this.#groups, crashed: new Set(), restarted: new Set() };
      this.#burst.at = at;

      if (mark.type === "network") {
        this.#groups = mark.groups.length > 1 ? mark.groups : [];
        run.networks.push({ at, groups: this.#groups });
      } else if (mark.type === "start") {
        if (this.#stopped.delete(mark.node)) this.#burst.restarted.add(mark.node);
      } else if (!this.#stopped.has(mark.node)) {
        this.#stopped.add(mark.node);
        this.#burst.crashed.add(mark.node);
      }

      return;
    }

    this.endBurst();
    if (mark.type === "test") run.name = mark.name;
    if (mark.type === "test" || "node" in mark) return;

    const result = run.steps[this.#resultIndex ?? -1];
    if (mark.type === "failed" && result?.type === "failed") {
      // Merge repeated failures into one step. The first may have come without a text.
      run.steps[this.#resultIndex ?? 0] = { ...result, text: result.text || mark.text };
      return;
    }

    if (mark.type === "failed" || mark.type === "passed") this.#resultIndex = run.steps.length;
    run.steps.push({ ...mark, at });
  }

  endBurst(): void {
    if (this.#burst === undefined) return;
    const { at, groups: before, crashed, restarted } = this.#burst;
    this.#burst = undefined;

    // Compare only running nodes: a test disconnects a node to crash it, which is no partition.
    const running = (groups: NodeGroups, also: ReadonlySet<string>): NodeGroups =>
      groups
        .map((group) => group.filter((node) => !this.#stopped.has(node) && !also.has(node)))
        .filter((group) => group.length > 0)
        .toSorted((a, b) => b.length - a.length);

    const groups = running(this.#groups, new Set());
    const isSame = keyOf(groups) === keyOf(running(before, restarted));

    // Restarts before the first message are only the test setting up its cluster.
    const isSetUp = this.#run.messages.length === 0;
    const faults = {
      crashed: [...crashed].filter((node) => this.#stopped.has(node)),
      restarted: isSetUp ? [] : [...restarted],
      groups: isSame ? undefined : groups,
    };
    if (faults.crashed.length + faults.restarted.length > 0 || !isSame) {
      this.#run.steps.push({ type: "faults", at, ...faults });
    }
  }
}

function keyOf(groups: NodeGroups): string {
  const keys = groups.map((group) => JSON.stringify(group.toSorted()));
  return keys.length < 2 ? "" : keys.toSorted().join();
}
