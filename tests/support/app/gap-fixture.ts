/** For tests: plays a recording into a page that loses its connection for a while. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import type { Session } from "#workbench/app/store/index.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import { ExporterStream } from "#workbench/core/stream/merge/exporter-stream.ts";
import { decode, encode } from "#viewer/core/protocol/index.ts";
import { readRecording } from "#workbench/core/stream/recording/index.ts";
import { LIVE, fakePage } from "./fake-session.ts";

/** Besides the recording's own gaps, the page is reloaded for a second at each of `reloads`. */
export function playedWithReloads(file: URL | string, reloads: readonly number[] = []): Session {
  const { live, inbox, advance } = fakePage(LIVE, 131_072);
  const exporter = new ExporterStream("", START);
  const waiting = [...reloads];
  let lastAt = START;
  for (const entry of readRecording(gunzipSync(readFileSync(file)).toString())) {
    if (entry.type !== "frame" && entry.type !== "gap") continue;
    const { at, text } = entry;
    const leftAt = instant(waiting[0] ?? Infinity);
    const backAt = instant(leftAt + 1_000);
    lastAt = at;

    if (at >= backAt) {
      waiting.shift();
      inbox.onStatus({ type: "connecting", at: leftAt, attempt: 1, isReload: true });
      inbox.onStatus({ type: "open", at: backAt });
      inbox.onFrame({ at: backAt, wire: encode(exporter.state()) });
    }

    if (entry.type === "frame") {
      for (const each of decode(text)) if (each.ok) exporter.read(each.value, at);
      if (at < leftAt || at >= backAt) inbox.onFrame({ at, wire: text });
    } else if (text === "lost") {
      advance(at, "lost");
    } else {
      inbox.onStatus({ type: "open", at });
    }
  }

  advance(lastAt);
  return live;
}
