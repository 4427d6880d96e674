import { expect, it } from "vitest";
import { carriedOverOrigin, originTraits, readOrigin } from "./origin.ts";

it.each([undefined, []])("all names of exporters mean the same, with the peers %j", (exporters) => {
  const traitsOf = (kind?: string) => {
    const { isProgram: _, ...traits } = originTraits(readOrigin({ kind, exporters }));
    return traits;
  };
  expect(traitsOf()).toMatchObject({ hasMemberReports: true, showsRealCalls: true });
  for (const kind of [
    "pfsd",
    "recording",
    "etcd",
    "NATS",
    "etcd logs",
    "simulation",
    "real etcd",
    "Raft program",
  ]) {
    expect(traitsOf(kind)).toEqual(traitsOf());
  }
});

it("only logs may bring their own verdict", () => {
  const status = { state: "healthy", sentence: "Healthy.", leaders: ["a"] };
  expect(readOrigin({ madeBy: "logs", status })?.status).toMatchObject({ state: "healthy" });
  expect(readOrigin({ kind: "etcd logs", status })).toEqual({ kind: "etcd logs" });
});

it("a state without an origin keeps the source's name, and ends a cut", () => {
  const reach = [{ from: "a", hears: ["a"], misses: ["b"] }];
  expect(carriedOverOrigin({ kind: "myraft", reach })).toEqual({ kind: "myraft" });
  expect(carriedOverOrigin({ reach })).toBeUndefined();
});
