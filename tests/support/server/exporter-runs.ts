/** For tests: reads the recordings in `tests/fixtures/exporter-runs`. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { withMaker } from "#workbench/core/stream/recording/index.ts";

const DAY_MS = 86_400_000;

/** `until`: a time of day in UTC, at which the recording is cut off. */
export function readRun(name: string | URL, until?: string) {
  const file =
    name instanceof URL
      ? name
      : new URL(`../../fixtures/exporter-runs/${name}.ndjson.gz`, import.meta.url);

  const bytes = readFileSync(file);
  const plain = file.pathname.endsWith(".gz") ? gunzipSync(bytes) : bytes;
  const [header = "", ...lines] = plain.toString().trim().split("\n");
  const { start = 0 } = JSON.parse(header) as { start?: number };
  const end =
    until === undefined ? undefined : Date.parse(`1970-01-01T${until}Z`) - (start % DAY_MS);
  let at = 0;

  const entries = lines
    .map((line) => {
      const [pause, type, text] = JSON.parse(line) as [number, string, string];
      at += pause;
      return { at, type, text: withMaker(text), line };
    })
    .filter((entry) => entry.at <= (end ?? Infinity));

  return {
    entries,
    start,
    end: end ?? at,
    text: [header, ...entries.map(({ line }) => line), ""].join("\n"),
  };
}
