/** Logs in every wrapper, damaged by chance: they are read, and get an answer. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { randomFrom } from "#viewer/core/base/index.ts";
import { LogReader } from "#diagnosis/core/logs/index.ts";
import { shortOrLong } from "../support/core/long.ts";
import {
  afterFmt,
  afterSort,
  inJoinedRecords,
  inRsyslogDebug,
} from "../support/server/altered-logs.ts";
import { sampleLogs, terminalTextOf } from "../support/server/log-samples.ts";
import { wrapped } from "../support/server/log-wrappers.ts";
import { BY_HOST } from "../support/server/logs-by-host.ts";

const SAMPLES = ["etcd-3.5-json", "consul", "nats"].map(sampleLogs);
const PIECES = [
  ...'" \\ { } [ ] , ; = : \t \n \r \0 “ --- __proto__ 9999999999 1e999 Dez'.split(" "),
  '"__proto__":{"msg":"a b"},',
  "9999-99-99T99:99:99Z",
];
/** `npm run verify -- fuzz` sets it. */
const RUNS = Number(process.env["RAFTGLASS_FUZZED_LOGS"] ?? shortOrLong(60, 20_000));

function damaged(text: string, chance: () => number): string {
  const below = (count: number) => Math.floor(chance() * count);
  let result = text;
  for (let left = below(12); left >= 0; left -= 1) {
    const at = below(result.length);
    const piece = PIECES[below(PIECES.length)]!.repeat(chance() < 0.1 ? 3_000 : 1);
    const copied = result.slice(below(result.length)).slice(0, below(300));
    const inserted = [piece, piece, copied, ""][below(4)];
    result = result.slice(0, at) + inserted + result.slice(at + below(2) * below(200));
  }

  return result;
}

it("damaged logs in any form are read to their end", { timeout: 60_000 + 300 * RUNS }, async () => {
  await fc.assert(
    fc.property(fc.noShrink(fc.noBias(fc.nat())), fc.constantFrom(...SAMPLES), (seed, logs) => {
      const chance = randomFrom(seed);
      const reader = new LogReader(2026);
      const alter = [afterFmt, afterSort, inJoinedRecords, inRsyslogDebug][
        Math.floor(chance() * 15)
      ];

      const files = alter
        ? Object.entries(alter(logs)).map(([name, lines]) => [name, lines.join("\n")] as const)
        : Object.entries(
            wrapped(logs, chance, true, chance() < 0.3 ? Object.keys(BY_HOST) : undefined).files,
          );
      for (const [name, text] of files) {
        const bytes = new TextEncoder().encode(damaged(text, chance));
        const file = reader.open(name, true);
        const size = 1 + Math.floor(chance() * 20_000);
        for (let at = 0; at < bytes.length; at += size) file.add(bytes.subarray(at, at + size));
        file.end();
      }

      reader.takeUndated();
      const { facts, lines } = reader.result;
      const isSound = ({ time, line }: (typeof facts)[number]) =>
        Number.isFinite(time.at) && line >= 1 && line <= lines;
      expect(facts.filter((fact) => !isSound(fact))).toEqual([]);
      if (facts.length > 0) expect(terminalTextOf(reader.result)).not.toMatch(/NaN|undefined/);
    }),
    { numRuns: RUNS },
  );
});
