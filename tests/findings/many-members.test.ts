/** Health is judged up to the documented number of members, and never from a list that hides one. */
import { describe, expect, it } from "vitest";
import { type Message, type NodeReport, decode, encode } from "#viewer/core/protocol/index.ts";
import { calmStream, plainStream } from "../support/plain-stream.ts";
import { type Verdict, verdictAt } from "../support/verdicts.ts";
import { entriesOf } from "../verification/laws/stream.ts";

interface Step {
  readonly at: number;
  readonly messages: readonly Message[];
}

function uuidsOf(size: number): readonly string[] {
  return Array.from({ length: size }, (_, index) => `n${index}`);
}

/** A round of heartbeats each second. `replies` says who answers. */
function rounds(
  leader: string,
  size: number,
  [from, until]: readonly [number, number],
  replies: (index: number) => boolean = () => true,
  reply = "heartbeat-reply",
): readonly Step[] {
  const messages = uuidsOf(size).flatMap((uuid, index): Message[] => {
    if (uuid === leader) return [];
    const call: Message = { type: "event", source: leader, target: uuid, details: "heartbeat" };
    return replies(index)
      ? [call, { ...call, source: uuid, target: leader, details: reply }]
      : [call];
  });
  return Array.from({ length: until - from }, (_, index) => ({
    at: 1_000 * (from + index) + 100,
    messages,
  }));
}

function statusOf(size: number, ...steps: readonly Step[]): Verdict {
  const nodes = uuidsOf(size).map((uuid) => ({
    uuid,
    state: uuid === "n0" ? "leader" : "follower",
  }));
  return verdictAt(
    entriesOf([{ at: 0, messages: [{ type: "state", nodes }] }, ...steps], undefined),
  )!;
}

describe.each([65, 201, 1_000])("among %i members", (size) => {
  const calm = rounds("n0", size, [0, 10]);
  const options = size < 1_000 ? {} : { tags: "long" };

  it("finds the follower that stops replying", options, () => {
    expect(statusOf(size, ...calm).code).toBe(0);
    const { code, problems } = statusOf(
      size,
      ...calm,
      ...rounds("n0", size, [10, 18], (index) => index !== 1),
    );
    expect({ code, problems }).toMatchObject({ code: 4, problems: [{ members: ["n1"] }] });
  });

  it.each(["heartbeat-reply", "ack"])("misses the %s of a majority", options, (reply) => {
    const before = rounds("n0", size, [0, 10], undefined, reply);
    const after = rounds("n0", size, [10, 18], (index) => index < size / 2 - 1, reply);
    expect(statusOf(size, ...before, ...after).state).toBe("no-writes");
  });

  it("takes a dead leader that stays listed for no rival", options, () => {
    const win: Message = {
      type: "nodechange",
      action: "update",
      node: { uuid: "n1", state: "leader" },
    };
    const after = rounds("n1", size, [13, 15], (index) => index !== 0);
    const { leaders, state } = statusOf(size, ...calm, { at: 13_000, messages: [win] }, ...after);
    expect({ leaders, state }).toEqual({ leaders: ["n1"], state: "degraded" });
  });
});

it.each([65, 1_001])("judges five members again after there were %i", (size) => {
  const guests = uuidsOf(size).slice(5);
  const all = (action: "add" | "delete"): Message[] =>
    guests.map((uuid) => ({ type: "nodechange", action, node: { uuid, state: "follower" } }));
  const visit = [
    { at: 20, messages: all("add") },
    { at: 40, messages: all("delete") },
  ];
  const calm = [...visit, ...rounds("n0", 5, [0, 10])];

  expect(statusOf(5, ...calm).code).toBe(0);
  expect(statusOf(5, ...calm, ...rounds("n0", 5, [10, 18], (index) => index !== 1)).code).toBe(4);
});

it("names the limit once it is passed", () => {
  const { code, sentence } = statusOf(1_001, ...rounds("n0", 1_001, [0, 2]));
  expect(code).toBe(3);
  expect(sentence).toContain("health is judged only up to 1,000 members");
});

it("takes two listed leaders among more members for a doubt", { tags: "long" }, () => {
  const node = { uuid: "n1", state: "leader" };
  const win: Step = { at: 8_000, messages: [{ type: "nodechange", action: "update", node }] };
  const calls = [rounds("n0", 1_001, [0, 2]), rounds("n1", 1_001, [14, 15])] as const;
  const { code, sentence, problems } = statusOf(1_001, ...calls[0], win, ...calls[1]);

  expect({ code, problems }).toEqual({ code: 3, problems: [] });
  expect(sentence).toContain("health is judged only up to 1,000 members");
});

describe("a list that has one uuid twice", () => {
  const listWith = (twin: NodeReport): Message => ({
    type: "state",
    nodes: [
      { uuid: "ash", state: "leader" },
      twin,
      { uuid: "birch", addr: "b:1", state: "follower" },
    ],
  });
  const streamWith = (twin: NodeReport) => {
    const script = plainStream().adds(10, listWith(twin));
    for (let at = 100; at < 10_000; at += 200) {
      script
        .sends(at, "ash", "birch", "heartbeat")
        .sends(at + 1, "birch", "ash", "heartbeat-reply");
    }
    return script;
  };

  it.each<NodeReport>([
    { uuid: "birch", state: "inactive" },
    { uuid: "birch", addr: "c:1", state: "follower" },
  ])("is refused, and puts health in doubt: %j", (twin) => {
    expect(decode(encode(listWith(twin)))).toMatchObject([
      { ok: true },
      { error: { reason: "shared-uuid" } },
    ]);
    const script = streamWith(twin);
    expect(script.status().code).toBe(3);
    expect(script.status().sentence).toContain("two different nodes with the uuid of birch");
    expect(script.page().header).toContain("health not confirmed");
  });

  it("is believed if both entries agree", () => {
    expect(streamWith({ uuid: "birch", state: "" }).status().code).toBe(0);
  });

  it("leaves no doubt in the page after the next list", () => {
    const script = calmStream()
      .adds(10, listWith({ uuid: "birch", state: "inactive" }))
      .lists(20, ["ash"]);
    expect(script.page().header).toContain("5 of 5 voters up");
  });
});
