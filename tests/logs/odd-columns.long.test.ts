/** Tables in which other columns look like the member's. */
import { describe, expect, it } from "vitest";
import { readLines, sampleLogs } from "../support/server/log-samples.ts";

type Columns = Readonly<Record<string, (member: number, row: number) => string>>;

const name = (member: number): string => `store-${member}`;
const shared = (member: number): string => `z${member % 2}`;
const own = (member: number): string => `z${member}`;
const changing = (_: number, row: number): string => `s${row % 2}`;

describe.each([
  ["outages/nats-2.15.1", ","],
  ["outages/consul-disk-full", "\t"],
])("%s", (folder, separator) => {
  const logs = Object.values(sampleLogs(folder)).map((lines) => lines.slice(0, 150));
  const writersIn = (columns: Columns, some = logs) => {
    const rows = some.flatMap((lines, member) =>
      lines.map((line, row) => [
        ...Object.values(columns).map((cell) => cell(member, row)),
        `"${line.replaceAll('"', '""')}"`,
      ]),
    );

    const table = [[...Object.keys(columns), "text"], ...rows].map((row) => row.join(separator));
    return [
      ...new Set(readLines({ table }).facts.map(({ source }) => /[\w-]+$/.exec(source)?.[0])),
    ];
  };

  it.each<[string, Columns]>([
    ["a zone for each", { zone: own, who: name }],
    ["shared places under any key", { cell: shared, who: name }],
    ["shards and tenants", { shard: changing, tenant: changing, env: own, who: name }],
    ["versions under any key", { build: (member) => `v1.${member}`, who: name }],
    ["an id for each start", { run: (member, row) => `0af3c9e${member}${row % 2}`, who: name }],
    ["anything, if it is called a server", { lane: changing, raft_server: name }],
    ["anything, if it is a node's id", { lane: changing, node_id: name }],
    ["anything, if its key has a space", { lane: changing, "Pod Name": name }],
    ["the host of a collector", { host: () => "collector", member: name }],
    ["nothing but its zone", { zone: name }],
  ])("the member is found beside %s", (_, columns) => {
    expect(writersIn(columns)).toEqual(logs.map((_lines, member) => name(member)));
  });

  it.each<Columns>([
    { who: name, shard: changing },
    { pod: name, node: changing },
  ])("one member stays one (%#)", (columns) => {
    expect(writersIn(columns, logs.slice(0, 1))).toHaveLength(1);
  });
});
