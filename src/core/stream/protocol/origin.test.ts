import { expect, it } from "vitest";
import { carriedOverOrigin, originTraits, readOrigin } from "./origin.ts";

it.each([undefined, []])("all names of exporters mean the same, with the peers %j", (exporters) => {
  const traitsOf = (kind?: string) => {
    const { isProgram: _, ...traits } = originTraits(readOrigin({ kind, exporters }));
    return traits;
  };
  expect(traitsOf()).toMatchObject({ hasMemberReports: true, showsRealCalls: true });
  for (const kind of ["pfsd", "hashicorp/raft", "etcd-io/raft", "recording", "Simulation"]) {
    expect(traitsOf(kind)).toEqual(traitsOf());
  }
});

it.each(["etcd", "NATS", "rabbitmq", "Vault logs", "printed lines", "Raft program", "simulation"])(
  "%s is one of our own sources, unless it lists peers",
  (kind) => {
    expect(originTraits({ kind }).showsRealCalls).toBe(false);
    expect(originTraits({ kind, exporters: [] })).toEqual(
      originTraits({ kind: "pfsd", exporters: [] }),
    );
  },
);

it("a state without an origin keeps the source's name, and ends a cut", () => {
  const reach = [{ from: "a", hears: ["a"], misses: ["b"] }];
  expect(carriedOverOrigin({ kind: "myraft", reach })).toEqual({ kind: "myraft" });
  expect(carriedOverOrigin({ reach })).toBeUndefined();
});
