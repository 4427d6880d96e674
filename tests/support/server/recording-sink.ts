/** Runs a follower until the test ends, and records all that it reports. */
import { expect, onTestFinished } from "vitest";
import type { Result } from "#viewer/core/base/index.ts";
import type { Follower, LogSink } from "#server/diagnosis/follow/follower.ts";

export class RecordingSink implements LogSink {
  /** The text of each log, by its name. */
  readonly logs: Record<string, string> = {};
  readonly places: Record<string, string | undefined> = {};
  /** `lost PLACE: REASON` and `regained PLACE`. */
  readonly events: string[] = [];
  /** What the user is told. */
  readonly notes: string[] = [];
  onAdd = (_lines: string): void => {};
  readonly #stopping = new AbortController();

  follow(create: (say: (sentence: string) => void) => Follower): Promise<Result<void, string>> {
    onTestFinished(() => this.stop());
    return create((sentence) => this.notes.push(sentence))(this, this.#stopping.signal);
  }

  stop(): void {
    this.#stopping.abort();
  }

  open(name: string, place?: string): { add(lines: string): void } {
    expect(Object.hasOwn(this.logs, name), `${name} is opened twice`).toBe(false);
    this.logs[name] = "";
    this.places[name] = place;

    return {
      add: (lines) => {
        expect(lines.at(-1)).toBe("\n");
        this.logs[name] += lines;
        this.onAdd(lines);
      },
    };
  }

  lose(place: string, reason: string): void {
    this.events.push(`lost ${place}: ${reason}`);
  }

  regain(place: string): void {
    this.events.push(`regained ${place}`);
  }

  /** Waits until it holds these logs and no others. */
  async holds(logs: Readonly<Record<string, string>>): Promise<void> {
    await expect.poll(() => this.logs, { interval: 10 }).toEqual(logs);
  }
}
