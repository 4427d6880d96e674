/** Writes the frames of a played demo as a recording, and shows a recording to a watcher. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { instant } from "#viewer/core/base/index.ts";
import { withMaker } from "#workbench/core/stream/recording/index.ts";
import { EPOCH, type Frame } from "./played-demo.ts";
import { LOOK_MS, Watcher } from "./offers.ts";

export function recordingOf(frames: readonly Frame[]): string {
  const header = { format: "raftglass-recording", version: 1, explicitOrigins: true, start: EPOCH };
  const lines = frames.map(({ at, wire }, n) => {
    const interval = Number((at - (frames[n - 1]?.at ?? 0)).toFixed(3));
    return [interval, "f", wire];
  });
  return [header, ...lines].map((line) => `${JSON.stringify(line)}\n`).join("");
}

/** Lines are `[interval, kind, text]` after a header, or else `[time, message]`. */
export function watchRecording(file: string): Watcher {
  const bytes = readFileSync(file);
  const text = (file.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString();
  const lines = text.trim().split("\n");
  const header = lines[0]!.startsWith("{") ? lines.shift()! : undefined;
  const { start = 0 } = JSON.parse(header ?? "{}") as { start?: number };

  const watcher = new Watcher();
  const { live, inbox, advance: show } = watcher.page;
  Object.assign(live, { unixTimeAt: (at: number) => start + at });
  let [ms, lookAt] = [0, LOOK_MS];
  for (const line of lines) {
    const [time, kind, said = JSON.stringify(kind)] = JSON.parse(line) as [
      number,
      unknown,
      string?,
    ];
    ms = typeof kind === "string" ? ms + time : time;
    for (; lookAt < ms; lookAt += LOOK_MS) watcher.look(lookAt);

    const at = instant(ms);
    if (kind === "g") {
      if (said === "lost") show(at, said);
      else inbox.onStatus({ type: "open", at });
    } else if (kind === "f" || kind === "k" || typeof kind === "object") {
      inbox.onFrame({ at, wire: withMaker(said) });
    }
  }

  watcher.look(ms);
  return watcher;
}
