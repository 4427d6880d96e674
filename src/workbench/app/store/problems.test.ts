import { expect, it } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type Message, type Origin, encode } from "#viewer/core/protocol/index.ts";
import { ongoingProblems } from "./problems.ts";

const DISK = { id: "d", kind: "disk-full", members: ["c"], from: 0, sentence: "c's disk is full." };

/** b and c answer for 8 s, and then no more. */
function kindsAfterSilence(origin: Origin, problems: readonly (typeof DISK)[]): readonly string[] {
  const page = fakePage();
  const send = (at: number, message: Message): void => {
    page.inbox.onFrame({ at: instant(at), wire: encode(message) });
    page.advance(at);
  };

  const nodes = ["a", "b", "c"].map((uuid) => ({
    uuid,
    state: uuid === "a" ? "leader" : "follower",
  }));
  page.inbox.onStatus({ type: "open", at: instant(0) });
  send(0, { type: "state", nodes, origin, ts: 0, problems });
  for (let at = 500; at <= 20_000; at += 500) {
    for (const uuid of ["b", "c"]) {
      send(at, { type: "event", source: "a", target: uuid, details: "heartbeat" });
      if (at >= 8_000) continue;
      send(at, { type: "event", source: uuid, target: "a", details: "heartbeat-reply" });
    }
  }

  const ongoing = ongoingProblems(page.store.getState(), instant(20_000));
  return [...new Set(ongoing.map(({ kind }) => kind))];
}

it("adds an exporter's problems to those that the page finds, whatever its kind", () => {
  const found = kindsAfterSilence({}, []);
  expect(found).toContain("no-majority");
  expect(kindsAfterSilence({ kind: "etcd" }, [DISK])).toEqual(["disk-full", ...found]);
});

it("leaves the problems to a bridge", () => {
  expect(kindsAfterSilence({ madeBy: "bridge", kind: "etcd" }, [DISK])).toEqual(["disk-full"]);
});
