/** For tests: what each source promises. A new source is finished when it passes all of these. */
import { assert } from "#viewer/core/base/index.ts";
import { type FakeEnvironment } from "./fake-environment.ts";
import { createFakeSink } from "./fake-sink.ts";
import type { Source } from "#workbench/app/sources/source.ts";

/** A source in a fake browser. */
export interface SourceFixture {
  readonly environment: FakeEnvironment;
  readonly source: Source;
  /** Makes the source send some frames to everyone who has it open. */
  readonly sendFrames: () => void;
}

export interface SourcePromise {
  readonly sentence: string;
  readonly check: (stage: SourceFixture) => void;
}

export const CONTRACT: readonly SourcePromise[] = [
  {
    sentence: "reports its status at once, before any frame",
    check({ source, sendFrames }) {
      const sink = createFakeSink();
      const open = source.open(sink);
      const first = sink.statuses[0]?.type;
      assert(first === "connecting" || first === "open", `the first status is ${first}`);
      assert(sink.frames.length === 0, "no frame comes before open() has returned");
      sendFrames();
      assert(sink.frames.length > 0, "frames come");
      open.close();
    },
  },
  {
    sentence: "is open when a frame comes",
    check({ source, sendFrames }) {
      const sink = createFakeSink();
      let early = 0;

      const open = source.open({
        ...sink,
        onFrame: () => {
          if (sink.lastStatus?.type !== "open") early += 1;
        },
      });

      sendFrames();
      assert(early === 0, `${early} frames came before the status said open`);
      open.close();
    },
  },
  {
    sentence: "counts from its opening, and never goes back",
    check({ source, environment, sendFrames }) {
      environment.pass(5_000);
      const sink = createFakeSink();
      const open = source.open(sink);
      assert(open.now() === 0, "its clock begins at zero");
      sendFrames();
      environment.pass(60_000);
      sendFrames();
      const back = sink.instants.findIndex((at, i) => at < (sink.instants[i - 1] ?? 0));
      assert(back === -1, `instant ${back} is before the previous one`);
      assert(open.now() >= (sink.instants.at(-1) ?? 0), "no instant lies in the future");
      open.close();
    },
  },
  {
    sentence: "sends nothing after it was closed, and leaves nothing behind",
    check({ source, environment, sendFrames }) {
      const sink = createFakeSink();
      const open = source.open(sink);
      sendFrames();
      open.close();
      open.close();
      const before = sink.instants.length;
      open.retry();
      sendFrames();
      for (const on of [false, true]) environment.connectNetwork(on);
      for (const visible of [false, true]) environment.show(visible);
      environment.pass(600_000);
      assert(sink.instants.length === before, "a closed source sent something");
      assert(environment.timers.size === 0, "a timer outlived the source");
      assert(environment.listeners === 0, "a listener outlived the source");
      assert(environment.alive.length === 0, "a socket outlived the source");
    },
  },
  {
    sentence: "may be closed by a listener that it calls",
    check({ source, environment, sendFrames }) {
      const sink = createFakeSink();
      const open = source.open({
        ...sink,
        onFrame(frame) {
          sink.onFrame(frame);
          open.close();
        },
      });

      sendFrames();
      environment.pass(60_000);
      assert(sink.frames.length === 1, `${sink.frames.length} frames came instead of one`);
      assert(environment.timers.size === 0, "a timer outlived the source");
    },
  },
  {
    sentence: "opened twice gives two that are independent",
    check({ source, environment, sendFrames }) {
      const first = createFakeSink();
      const second = createFakeSink();
      const one = source.open(first);
      const other = source.open(second);
      sendFrames();
      one.close();
      const before = first.instants.length;
      sendFrames();
      environment.pass(60_000);
      assert(first.instants.length === before, "the closed one sent something");
      assert(second.frames.length > 0, "the other one sent nothing");
      other.close();
    },
  },
  {
    sentence: "closed and opened again at once has one socket",
    check({ source, environment, sendFrames }) {
      source.open(createFakeSink()).close();
      const sink = createFakeSink();
      const open = source.open(sink);
      sendFrames();
      assert(environment.alive.length <= 1, "two sockets are open");
      assert(sink.frames.length > 0, "the second opening works");
      open.close();
    },
  },
];
