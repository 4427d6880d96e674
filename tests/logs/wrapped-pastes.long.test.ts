/** A few lines give less to learn a form from than a whole log, and must be read alike. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { randomFrom } from "#viewer/core/base/index.ts";
import { LogReader, type ReadLogs } from "#diagnosis/core/logs/index.ts";
import { shortOrLong } from "../support/core/long.ts";
import { excerptsOf } from "../support/server/log-excerpts.ts";
import { readLines, sampleLogs } from "../support/server/log-samples.ts";
import { FORMS, wrapped } from "../support/server/log-wrappers.ts";
import { BY_HOST } from "../support/server/logs-by-host.ts";

function read(files: Readonly<Record<string, string>>): ReadLogs {
  const reader = new LogReader(2026);
  for (const [name, text] of Object.entries(files)) {
    const file = reader.open(name, true);
    file.add(new TextEncoder().encode(text));
    file.end();
  }
  return reader.result;
}

/** Who says what. Of labels that never change, nothing tells which one names a lone writer. */
function saidIn({ facts, signs }: ReadLogs): readonly string[] {
  const all = [
    ...facts.flatMap(({ source, fact }) => (fact.type === "mentions" ? [] : [[source, fact.type]])),
    ...signs.map(({ source, sign }) => [source, sign.kind]),
  ];
  const isLone = new Set(all.map(([source]) => source)).size === 1;
  const writerOf = (source = "") => (isLone ? "" : source.replace(/export.txt\n|\.log\n.*/, ""));
  return [...new Set(all.map(([source, kind]) => `${writerOf(source)} ${kind}`))].toSorted();
}

it.each([
  "etcd-3.5-json",
  "etcd-3.3-capnslog",
  "consul",
  "vault",
  "nats",
  "rabbitmq",
  "stories/nomad",
  "faults/etcd-slow-disk",
  "faults/ovsdb-killed",
  "outages/peer-certificate-a",
  "outages/kafka4-no-quorum",
])("a paste from %s is never different without a word", async (folder) => {
  const draw = excerptsOf(sampleLogs(folder));
  const forms = [
    ...Object.keys({ ...FORMS, ...BY_HOST }),
    "clean",
    ...Array<string>(8).fill("any nesting"),
  ];

  const check = (seed: number): void => {
    const chance = randomFrom(seed);
    const lines = draw(chance);
    const { files, isDamaged } = wrapped(lines, chance, false, forms);
    const logs = read(files);
    const notes = logs.assumed.join(" ");
    if (isDamaged && (logs.missing !== undefined || notes.includes("may go on"))) return;
    if (notes.includes("If that names their writers") && "export.txt" in files) return;
    expect(saidIn(logs), Object.values(files).join("\n")).toEqual(saidIn(readLines(lines)));
  };

  await fc.assert(fc.property(fc.noShrink(fc.noBias(fc.nat())), check), {
    numRuns: shortOrLong(100, 2_000),
  });
});
