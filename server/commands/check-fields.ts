/** Adds the remarks on an exporter's fields to the report of `raftglass check`. */
import type { CheckReport, CheckResult } from "#classroom/core/check/index.ts";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import { FieldCheck } from "../field-check/field-check.ts";
import { MissingStates } from "../field-check/missing-states.ts";
import { UnreadDetails } from "../field-check/unread-details.ts";

export class FieldFindings {
  readonly #fields = new FieldCheck();
  readonly #states = new MissingStates();
  readonly #details = new UnreadDetails();
  readonly #findings: CheckResult[] = [];
  #start: Instant | undefined;

  /**
   * Sets the instant from which the findings' times count. By default it is that of the first
   * frame.
   */
  begin(at: Instant): void {
    this.#start ??= at;
  }

  /** Of several exporters with the same mistake, only the first `sender` is named. */
  add(frame: Frame, sender = ""): void {
    this.#start ??= frame.at;
    const at = instant(Math.max(0, frame.at - this.#start));
    const mistakes = this.#fields.add(frame.wire);
    const doubts = this.#fields.isExporter
      ? [...this.#states.add(frame.wire), ...this.#details.add(frame.wire)]
      : [];
    for (const { found, advice } of [...mistakes, ...doubts]) {
      const sentence = `${sender && `${sender}: `}${found} ${advice}`;
      this.#findings.push({ level: "noted", kind: "field", at, sentence, nodes: [] });
    }
  }

  addedTo(report: CheckReport): CheckReport {
    const findings = [...report.findings, ...this.#findings].toSorted((a, b) => a.at - b.at);
    return { ...report, findings, noted: report.noted + this.#findings.length };
  }
}
