/**
 * Finds each writer's latest line where that is not at an end of the file: an export may have one
 * pod after the other, or one level after the other. Only lines near the latest sample are read.
 */
import { copyString } from "#viewer/core/base/index.ts";
import type { FileContext } from "../file-context.ts";
import { SAMPLE_BYTES, lineBefore, nextSample } from "../search/samples.ts";
import type { UnwrappedLine } from "../unwrapped-line.ts";

/** How many lines in a row are tried before the search for a timestamped line gives up. */
const MISSES_LIMIT = 40;
const HOSTS_LIMIT = 50;
const SOUGHT_LIMIT = 9;
const DECODER = new TextDecoder();

export interface LastLine extends Pick<UnwrappedLine, "host" | "program"> {
  readonly at: number;
  readonly message?: string;
}

export const keyOf = ({ host, program }: LastLine): string => `${host}\n${program}`;

export class LatestLines {
  hasSeveralHosts = false;
  readonly #context: FileContext;
  readonly #latest = new Map<string, LastLine>();
  /** For each host, the time of its latest sample, and the unparsed lines around that sample. */
  readonly #samples = new Map<string | undefined, { readonly at: number; near?: Uint8Array }>();

  constructor(context: FileContext) {
    this.#context = context;
  }

  /** The latest line of each writer, keyed by `keyOf`. */
  get lines(): ReadonlyMap<string, LastLine> {
    for (const sample of this.#samples.values()) {
      for (const line of this.#linesIn(sample.near)) this.#take(line);
      delete sample.near;
    }
    return this.#latest;
  }

  /** Samples a block of whole lines. `hosts` are the hosts that have logged about Raft. */
  add(bytes: Uint8Array, hosts: readonly (string | undefined)[]): void {
    this.#sample(bytes);
    const named = new Set([...hosts, ...this.#samples.keys()].filter(Boolean));
    this.hasSeveralHosts = hosts.length > 1 || named.size > 1;
    if (!this.hasSeveralHosts || hosts.length > SOUGHT_LIMIT) return;
    // Also search for each host by name, because sampling misses a quiet writer among busy ones.
    const text = DECODER.decode(bytes);
    for (const host of hosts) if (host) this.#takeLastOf(host, text);
  }

  #takeLastOf(host: string, text: string): void {
    let from = text.length;
    for (let misses = 0; from > 0 && misses < MISSES_LIMIT; misses += 1) {
      const at = text.lastIndexOf(host, from - 1);
      if (at < 0) return;
      from = text.lastIndexOf("\n", at) + 1;
      const whole = copyString(text.slice(from, text.indexOf("\n", at)));
      const [line] = this.#context.timedLines(whole, "last");
      if (line?.host === host) return this.#take(line);
    }
  }

  /** Finds each host's latest sample in a block. The first and last lines are always sampled. */
  #sample(bytes: Uint8Array): void {
    const best = new Map<string | undefined, { readonly at: number; readonly index: number }>();
    const ends: number[] = [];
    let line: (UnwrappedLine & LastLine) | undefined;
    let end = 0;
    let step = 0;
    let misses = 0;
    while (end < bytes.length) {
      end = nextSample(bytes, end, step, line);
      [line] = this.#linesIn(bytes.subarray(lineBefore(bytes, end), end));
      misses = line === undefined ? misses + 1 : 0;
      step = misses > 0 && misses < MISSES_LIMIT ? 0 : SAMPLE_BYTES;
      if (line === undefined) continue;
      const index = ends.push(end) - 1;
      const known = best.get(line.host) ?? this.#samples.get(line.host);
      if (line.at >= (known?.at ?? -Infinity)) best.set(line.host, { at: line.at, index });
    }

    for (const [host, { at, index }] of best) {
      if (!this.#samples.has(host) && this.#samples.size >= HOSTS_LIMIT) continue;
      const stepBack = lineBefore(bytes, Math.max(1, (ends[index] ?? 0) - SAMPLE_BYTES));
      const from = Math.max(ends[index - 1] ?? 0, stepBack);
      // Copy the bytes, because the caller may reuse them. `slice` wouldn't copy a Node Buffer.
      const near = new Uint8Array(bytes.subarray(from, ends[index + 1]));
      this.#samples.set(host, { at, near });
    }
  }

  #linesIn(bytes: Uint8Array | undefined): readonly (UnwrappedLine & LastLine)[] {
    return this.#context.timedLines(DECODER.decode(bytes).trimEnd(), "last");
  }

  #take(line: LastLine): void {
    const key = keyOf(line);
    if (line.at > (this.#latest.get(key)?.at ?? -Infinity)) this.#latest.set(key, line);
  }
}
