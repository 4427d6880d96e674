/**
 * Collects the explanations or problems that a source attaches to its messages. A newer one
 * replaces an older one with the same id.
 */
import { type Instant, type JsonObject, rewriteJson } from "#viewer/core/base/index.ts";
import {
  type Explanation,
  type Message,
  readExplanation,
  SECRETS,
} from "#viewer/core/protocol/index.ts";

/** The most explanations or problems, and characters, in memory; the oldest are dropped first. */
export const EXPLANATIONS_LIMIT = 100_000;
const CHARACTERS_LIMIT = 25_000_000;

export abstract class Reports<Report extends { readonly id: string }> {
  readonly #byId = new Map<string, { readonly report: Report; readonly characters: number }>();
  #characters = 0;
  #list: readonly Report[] | undefined;

  protected abstract readonly field: "explanations" | "problems";
  /** Parses one report, and converts its Unix times to instants. `ts` is the Unix time of `at`. */
  protected abstract read(json: JsonObject, ts: number, at: Instant): Report | undefined;
  protected abstract beginOf(report: Report): number;

  /**
   * All reports, oldest first, with instants as times. It is the same array until a report changes.
   */
  get list(): readonly Report[] {
    const all = (): Report[] => [...this.#byId.values()].map((each) => each.report);
    this.#list ??= all().toSorted((a, b) => this.beginOf(a) - this.beginOf(b));
    return this.#list;
  }

  get size(): number {
    return this.#byId.size;
  }

  /**
   * Adds the reports that a message carries. `at` is the instant that corresponds to the message's
   * `ts`.
   */
  add(message: Message, at: Instant): void {
    if (message.type === "event" || message.ts === undefined) return;
    for (const json of message[this.field] ?? []) {
      const report = this.read(rewriteJson(json as JsonObject, SECRETS), message.ts, at);
      if (report !== undefined) {
        this.put(report);
      } else if (typeof json.id === "string") {
        this.#drop(json.id);
      }
    }
  }

  protected get(id: string): Report | undefined {
    return this.#byId.get(id)?.report;
  }

  protected put(report: Report): void {
    this.#drop(report.id);
    const characters = JSON.stringify(report).length;
    this.#byId.set(report.id, { report, characters });
    this.#characters += characters;
    while (this.#byId.size > EXPLANATIONS_LIMIT || this.#characters > CHARACTERS_LIMIT) {
      this.#drop(this.#byId.keys().next().value ?? "");
    }
  }

  #drop(id: string): void {
    this.#characters -= this.#byId.get(id)?.characters ?? 0;
    this.#byId.delete(id);
    this.#list = undefined;
  }
}

/** What a source says about elections and members. */
export class Explanations extends Reports<Explanation> {
  protected readonly field = "explanations";

  protected read(json: JsonObject, ts: number, at: Instant): Explanation | undefined {
    const clockStart = ts - at;
    const read = readExplanation(json);
    const until = read?.until !== undefined && { until: read.until - clockStart };
    return read && { ...read, at: read.at - clockStart, ...until };
  }

  protected beginOf({ at }: Explanation): number {
    return at;
  }
}
