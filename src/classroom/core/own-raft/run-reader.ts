/** Reads the frames of a file of printed lines into its tests, each with its findings. */
import { type Instant, START, instant } from "#viewer/core/base/index.ts";
import { type CheckReport, type CheckResult, StreamCheck } from "../check/index.ts";
import { Settling } from "../conventions/index.ts";
import { StreamState } from "#workbench/core/stream/stream-state/index.ts";
import { testMarkOf } from "../printed/index.ts";
import { type Frame, type Message, decode } from "#viewer/core/protocol/index.ts";
import { RunBuilder } from "./run-builder.ts";
import type { TestRun } from "./test-run.ts";

export interface CheckedRuns {
  readonly runs: readonly TestRun[];
  readonly report: CheckReport;
}

/** The resolution of a recording's clock: one microsecond. */
const TICK_MS = 0.001;

export class RunReader {
  readonly #check = new StreamCheck();
  readonly #settling: Settling = new Settling(() => {
    this.#streamState = new StreamState();
    this.#runs = [];
    this.#builder = new RunBuilder(START, this.#settling.conventions);
  });
  #streamState = new StreamState();
  #runs: TestRun[] = [];
  #builder = new RunBuilder(START, this.#settling.conventions);
  #at = START;

  addFrame(frame: Frame): void {
    this.#at = frame.at;
    this.#check.addFrame(frame);
    const messages = decode(frame.wire).flatMap((decoded) => (decoded.ok ? [decoded.value] : []));
    // An inferred role follows its message in the frame, but must be applied before it.
    if (messages[0]?.type === "event" && messages.length === 2 && !testMarkOf(messages[0])) {
      messages.sort((a, b) => Number(b.type === "nodechange") - Number(a.type === "nodechange"));
    }
    for (const message of messages) this.#settling.run(() => this.#add(message, frame.at), message);
  }

  finish(): CheckedRuns {
    const runs = [...this.#runs, this.#builder.finish()];
    const report = this.#check.finish(this.#at);
    const causes = new Set(report.tests.map(({ cause }) => cause));
    const rank = (each: CheckResult): number =>
      causes.has(each) ? 0 : each.level === "wrong" ? 1 : 2;
    for (const finding of report.findings.toSorted((a, b) => rank(a) - rank(b))) {
      const { at, test } = finding;
      const run =
        runs.findLast(({ from, name }) => from <= at && (test ?? name) === name) ?? runs[0];
      // Keep the finding within its test: it may carry the time of the next test's first line.
      run?.findings.push({ ...finding, at: instant(Math.min(at, run.until)) });
    }

    return { runs, report };
  }

  #add(message: Message, at: Instant): void {
    const { conventions } = this.#settling;
    const mark = conventions.markOf(message);
    const { run } = this.#builder;

    const isMembers =
      message.type === "state" &&
      message.nodes.length > 0 &&
      message.nodes.every(({ raft }) => raft?.term === 0);
    if (isMembers && run.nodes.size > 0) {
      run.until = instant(Math.max(run.from, Math.min(run.until, at - TICK_MS)));
      this.#runs.push(this.#builder.finish());
      this.#builder = new RunBuilder(at, conventions);
    }

    const builder = this.#builder;
    builder.run.until = at;

    // Handle the mark first, so that a node which the test stops is not reported as going down.
    if (mark !== undefined) builder.onMark(mark, at);
    this.#streamState.apply({ ok: true, value: message }, at, ({ after }) => {
      if (after !== undefined) builder.onNode(after, at);
    });

    if (isMembers) {
      for (const node of this.#streamState.cluster.nodes.values()) builder.onNode(node, at);
    }

    if (mark !== undefined) return;
    if (message.type === "event") {
      builder.onEvent(message, at);
    } else if (message.type === "nodechange") {
      builder.onReport(conventions.stateOf(message.node), at);
    }
  }
}
