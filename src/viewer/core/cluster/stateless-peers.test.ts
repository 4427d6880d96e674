import { expect, it } from "vitest";
import { START } from "../base/index.ts";
import { type Message, decode } from "../protocol/index.ts";
import { type Cluster, EMPTY_CLUSTER } from "./cluster.ts";
import type { InterpretedChange } from "./interpreted-message.ts";
import { reduce } from "./reduce.ts";
import { snapshotFrame } from "./snapshot-frame.ts";
import { markStale } from "./stale.ts";

const report = (uuid: string, state?: string) => ({
  uuid,
  commonName: uuid,
  addr: `${uuid}:7000`,
  ...(state !== undefined && { state }),
});
const update = (uuid: string, state?: string): InterpretedChange => ({
  type: "nodechange",
  action: "update",
  node: report(uuid, state),
});

const LIST: Message = {
  type: "state",
  nodes: [report("a", "current|leader"), report("b"), report("c")],
};
const B_ANSWERS: InterpretedChange = { ...update("b", "follower"), isInferred: true };

function after(messages: readonly Message[], start = EMPTY_CLUSTER): Cluster {
  return messages.reduce((cluster, message) => reduce(cluster, message, START), start);
}

function rolesIn({ nodes }: Cluster): string {
  return [...nodes.values()].map(({ role, isStale }) => (isStale ? "stale" : role)).join(" ");
}

function relayed(cluster: Cluster): Cluster {
  return after(decode(snapshotFrame(cluster)).flatMap((each) => (each.ok ? each.value : [])));
}

it.each<[string, readonly Message[], string]>([
  ["nothing more", [], "leader unknown unknown"],
  ["a reply of b", [B_ANSWERS], "leader follower unknown"],
  ["a reply, and the same list", [B_ANSWERS, LIST], "leader follower unknown"],
  ["a reply, and an update without a state", [B_ANSWERS, update("a")], "leader follower unknown"],
  [
    "a reply, and the own leader's end",
    [B_ANSWERS, update("a", "current")],
    "follower follower unknown",
  ],
  [
    "a reply, and its end with the follower spelled out",
    [B_ANSWERS, update("a", "current|follower")],
    "follower unknown unknown",
  ],
  [
    "a peer's state",
    [update("a", "current"), update("b", "candidate")],
    "follower candidate follower",
  ],
  ["the death of its own node", [update("a", "current|inactive")], "leader follower follower"],
  ["a follower that is spelled out", [update("b", "follower")], "leader follower unknown"],
  [
    "a reply, a peer's state, and the leader's end",
    [B_ANSWERS, update("c", "inactive"), update("a", "current")],
    "follower follower follower",
  ],
])("knows the roles after %s", (_, messages, roles) => {
  expect(rolesIn(after([LIST, ...messages]))).toBe(roles);
});

it("takes no peer that sends heartbeats for a blank follower", () => {
  const beat: Message = { type: "event", source: "b", target: "a", details: "heartbeat" };
  const messages = [LIST, update("a", "current"), beat, update("c", "inactive")];
  expect(rolesIn(after(messages))).toBe("follower unknown follower");
});

it("learns no habit from a list without any state", () => {
  const bare: Message = { type: "state", nodes: [report("a"), report("b"), report("c")] };
  const messages = [bare, update("a", "leader"), update("a"), bare];
  expect(rolesIn(after(messages))).toBe("leader unknown unknown");
});

it("keeps no role from before a reconnect", () => {
  const cluster = after([LIST], markStale(after([LIST, B_ANSWERS])));
  expect(rolesIn(cluster)).toBe("leader unknown unknown");
  expect(cluster.counts.listed).toBe(3);
});

it("lets a late viewer learn what an early one does", () => {
  const late = relayed(after([LIST, B_ANSWERS]));
  expect(rolesIn(late)).toBe("leader unknown unknown");
  expect(rolesIn(after([update("b", "inactive")], late))).toBe("leader follower follower");
});

it("shows a late viewer the habit only if the exporter has it", () => {
  const omits = after([LIST, update("b", "inactive"), update("b")]);
  const spells = after([LIST, update("b", "follower"), update("b", "inactive")]);
  expect(rolesIn(relayed(omits))).toBe("leader follower follower");
  expect(relayed(omits).omitsBlanks).toBe(true);
  expect(relayed(spells).nodes.get("c")?.role).toBe("unknown");
});
