/**
 * Reads from Chromium's trace when frames reached the screen. A loop in the page can't tell: it
 * misses the frames that the compositor draws alone, and adds work to the main thread.
 */
import type { Devtools } from "./devtools.ts";

export interface FrameTrace {
  /** Ends the trace. Returns each frame's time, in seconds of the browser's monotonic clock. */
  stop(): Promise<number[]>;
}

interface TraceEvent {
  readonly name: string;
  /** In microseconds. */
  readonly ts: number;
}

export async function traceFrames(devtools: Devtools): Promise<FrameTrace> {
  await devtools.send("Tracing.start", {
    transferMode: "ReturnAsStream",
    traceConfig: { includedCategories: ["viz"], excludedCategories: ["*"] },
  });

  return {
    async stop() {
      const [{ stream, dataLossOccurred }] = await Promise.all([
        devtools.next<{ stream: string; dataLossOccurred: boolean }>("Tracing.tracingComplete"),
        devtools.send("Tracing.end"),
      ]);
      if (dataLossOccurred) throw new Error("Chromium lost a part of its trace.");

      const text = await readStream(devtools, stream);
      const { traceEvents } = JSON.parse(text) as { traceEvents: readonly TraceEvent[] };
      return traceEvents
        .filter(({ name }) => name === "Display::FrameDisplayed")
        .map(({ ts }) => ts / 1_000_000);
    },
  };
}

async function readStream(devtools: Devtools, handle: string): Promise<string> {
  let text = "";
  for (;;) {
    const { data, eof } = await devtools.send<{ data: string; eof: boolean }>("IO.read", {
      handle,
    });
    text += data;
    if (eof) break;
  }

  await devtools.send("IO.close", { handle });
  return text;
}
