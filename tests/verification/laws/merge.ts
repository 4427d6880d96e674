/** Plays the streams of several exporters through the real merger, in virtual time. */
import { instant } from "#viewer/core/base/index.ts";
import { KeptPast, type LinkHandlers, Merger } from "#workbench/core/stream/merge/index.ts";
import { joinPasts } from "#workbench/core/stream/merge/joined-past.ts";
import { type Message, encode } from "#viewer/core/protocol/index.ts";
import { writePast } from "#viewer/core/relay/index.ts";
import { Greeter, type Line, type Stream, endOf, messagesIn, wireOf } from "./stream.ts";

const CONNECT_MS = 30;
const RETRY_MS = 2_000;
/** An exporter with peers or keep-alives sends every second. After a longer pause it is frozen. */
const FROZEN_MS = 1_400;
/** Recorders that are stopped together end within this time. */
const TOGETHER_MS = 3_000;

/** The time in which all recorders ran, apart from those whose exporter went away. */
export function spanOf(streams: readonly Stream[]): { from: number; until: number } {
  const ends = streams.map(endOf);
  return {
    from: Math.max(...streams.map(([first]) => first?.at ?? 0)),
    until: Math.min(...ends.filter((end) => end > Math.max(...ends) - TOGETHER_MS)),
  };
}

/**
 * The stream that `raftglass status` judges, given the exporters in this order. `isFrozen` is for
 * exporters whose pauses don't show that. With `showsPast` it begins with their past, as a page does.
 */
export function merged(
  streams: readonly Stream[],
  { from, until } = spanOf(streams),
  isFrozen: (index: number, at: number) => boolean = () => false,
  showsPast: boolean = false,
): Stream {
  const clock = new VirtualClock();
  const exporters = new Map(
    streams.map((stream, index) => [
      `ws://exporter-${index}/`,
      new PlayedExporter(stream, clock, (at) => isFrozen(index, at)),
    ]),
  );

  const urls = [...exporters.keys()];
  const lines: Line[] = [];
  let isLost = false;
  const add = (line: Line): void => {
    lines.push({ ...line, at: Math.max(line.at, endOf(lines)) });
  };

  const lose = (at: number): void => {
    if (lines.length > 0 && !isLost) add({ at, messages: [], gap: "lost" });
    isLost = lines.length > 0;
  };

  const merger = new Merger(urls[0] ?? "", {
    now: () => instant(clock.now),
    timer: (milliseconds, fire) => clock.at(clock.now + milliseconds, fire),
    connect: (url, events) => exporters.get(url)?.connect(events) ?? (() => {}),
    onFrame({ at, wire }) {
      if (isLost) add({ at, messages: [], gap: "open" });
      isLost = false;
      add({ at, messages: messagesIn(wire) });
    },
    joinPasts,
    onPast(past, now) {
      for (const { at, wire } of showsPast && lines.length === 0 ? past.frames : []) {
        add({ at: at + now - past.now, messages: messagesIn(wire) });
      }
    },
    onSwitch({ gapSince }) {
      if (gapSince !== undefined) lose(gapSince);
    },
    onLost: () => lose(clock.now),
  });

  clock.at(from, () => merger.setExporters(urls, urls));
  clock.runUntil(until);
  return lines;
}

function isKeepAlive(message: Message): boolean {
  return message.type === "nodechange" && Object.keys(message.node).length === 1;
}

class VirtualClock {
  now = 0;
  /** Sorted by time. */
  readonly #tasks: { readonly at: number; fire: () => void }[] = [];

  /** Returns a function that cancels the task. */
  at(at: number, fire: () => void): () => void {
    const task = { at, fire };
    this.#tasks.splice(this.#tasks.findLastIndex((each) => each.at <= at) + 1, 0, task);
    return () => {
      task.fire = () => {};
    };
  }

  runUntil(end: number): void {
    for (let task = this.#tasks.shift(); task && task.at <= end; task = this.#tasks.shift()) {
      this.now = task.at;
      task.fire();
    }
  }
}

/** A recorded exporter, which greets a viewer at any time as the real one would. */
class PlayedExporter {
  readonly #stream: Stream;
  readonly #clock: VirtualClock;
  readonly #isFrozen: (at: number) => boolean;
  readonly #greeter = new Greeter();
  #past = new KeptPast();
  #lastAt = -Infinity;
  #keepsAlive = false;
  #viewer: LinkHandlers | undefined;
  #cancelDial = (): void => {};

  constructor(stream: Stream, clock: VirtualClock, isFrozen: (at: number) => boolean) {
    // Where the recording ends, the exporter has gone away.
    this.#stream = [...stream, { at: endOf(stream) + 1, messages: [], gap: "lost" }];
    this.#clock = clock;
    this.#isFrozen = isFrozen;
    this.#schedule(0);
  }

  /** Connects and reconnects until the returned function is called. */
  connect(events: LinkHandlers): () => void {
    this.#dial(events, CONNECT_MS);
    return () => {
      this.#cancelDial();
      this.#viewer = undefined;
    };
  }

  #schedule(index: number): void {
    const line = this.#stream[index];
    if (line === undefined) return;
    this.#clock.at(line.at, () => {
      this.#play(line);
      this.#schedule(index + 1);
    });
  }

  #play(line: Line): void {
    this.#greeter.add(line);
    this.#lastAt = line.at;
    this.#keepsAlive ||= line.messages.some(isKeepAlive);
    for (const message of line.messages) this.#past.add(message, line.at);
    if (line.gap === undefined) this.#viewer?.onFrame({ at: instant(line.at), wire: wireOf(line) });
    if (line.gap !== "lost") return;
    this.#past = new KeptPast();
    if (this.#viewer !== undefined) this.#refuse(this.#viewer);
  }

  #dial(events: LinkHandlers, afterMs: number): void {
    this.#cancelDial = this.#clock.at(this.#clock.now + afterMs, () => this.#answer(events));
  }

  #refuse(events: LinkHandlers): void {
    this.#viewer = undefined;
    this.#dial(events, RETRY_MS);
    events.onLost();
  }

  #answer(events: LinkHandlers): void {
    const at = instant(this.#clock.now);
    const state = this.#greeter.stateAt(at);
    if (state === undefined) return this.#refuse(events);

    const isOurs = state.origin?.exporters !== undefined;
    const isOverdue = (isOurs || this.#keepsAlive) && at - this.#lastAt > FROZEN_MS;

    // A frozen process completes no handshake.
    if (isOverdue || this.#isFrozen(at)) return this.#dial(events, CONNECT_MS);
    this.#viewer = events;
    events.onOpen();
    const past = isOurs && events.asksPast ? this.#past.read(at, state.ts ?? at) : undefined;
    if (past !== undefined) events.onFrame({ at, wire: writePast(past) });
    this.#viewer?.onFrame({ at, wire: encode(state) });
  }
}
