import { expect, it } from "vitest";
import { UnreadDetails } from "./unread-details.ts";

function remarksOn(...all: readonly unknown[]): readonly string[] {
  const check = new UnreadDetails();
  const nodes = [
    { uuid: "7f3a", commonName: "oak" },
    { uuid: "91c2", commonName: "elm" },
  ];

  const events = all.map((details) => ({
    type: "event",
    data: { source: "7f3a", target: "91c2", details },
  }));

  return [{ type: "state", data: { nodes } }, ...events]
    .flatMap((message) => check.add(JSON.stringify(message)))
    .map(({ found }) => found);
}

it.each<[unknown, string, string]>([
  ["heartbeat term=3 cluster=prod", "`cluster` in", "heartbeat"],
  [{ type: "heartbeat", term: 3, clusterName: "prod" }, "`clusterName` in", "heartbeat"],
  ["heartbeat mode=pipeline", "`mode` in", "heartbeat"],
  ["heartbeat type=probe", "`type` in", "heartbeat"],
  ["heartbeat overdue by 3s", "`overdue` in", "heartbeat"],
  ["vote-granted term=2 result=denied", "`result` in", "vote-granted"],
  [`request-vote ${"1 ".repeat(600)}`, "the length of", "request-vote"],
])("names what has cost %j its meaning, once", (details, cause, name) => {
  expect(remarksOn(details, details)).toEqual([
    `Because of ${cause} its \`details\`, \`${name}\` proves nothing by itself.`,
  ]);
});

it("says nothing of events that are understood, or prove nothing anyway", () => {
  const understood = ["heartbeat", "heartbeat oak->elm", "vote-granted latency=3ms"];
  expect(remarksOn(...understood, "mkdir photos mode=open")).toEqual([]);
});

it("quotes no secret", () => {
  const remarks = remarksOn("heartbeat 1 addr=redis://:hunter@db", "heartbeat 1 password=hunter");
  expect(remarks).toHaveLength(2);
  expect(remarks.join(" ")).not.toContain("hunter");
});

it("names only the first few", () => {
  const words = ["red", "green", "blue", "black", "white", "grey", "pink"];
  expect(remarksOn(...words.map((word) => `heartbeat ${word}=1`))).toHaveLength(5);
});
