import { expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { type Message, decode, encode } from "#viewer/core/protocol/index.ts";
import { Intake, type IntakeOptions } from "./intake.ts";

const STATE: Message = {
  type: "state",
  nodes: [
    { uuid: "a", state: "leader", raft: { term: 1 } },
    { uuid: "b", state: "unknown" },
  ],
};
const REPLY: Message = { type: "event", source: "b", target: "a", details: "heartbeat-reply" };

function open(options?: IntakeOptions) {
  const told: string[] = [];
  const intake: Intake = new Intake(
    createEventLog(0),
    {
      onSilence: (since, at) => told.push(`silence ${since} to ${at}`),
      beforeMessage: ({ type }) => told.push(`before ${type}`),
      onChange: ({ after }) => told.push(`${after?.uuid} is ${after?.role}`),
      afterMessage: ({ type }) => told.push(`after ${type}, ${intake.eventLog.next} kept`),
    },
    options,
  );

  const receive = (at: number, ...texts: (Message | string)[]) =>
    intake.receive(
      texts.flatMap((each) => decode(typeof each === "string" ? each : encode(each))),
      instant(at),
    );

  return { intake, told, receive };
}

it("applies what a message reveals, and keeps the message, before it tells the listener", () => {
  const { told, receive } = open();
  receive(0, STATE, REPLY);

  expect(told).toEqual([
    "before state",
    "a is leader",
    "b is unknown",
    "after state, 0 kept",
    "before event",
    "b is follower",
    "after event, 1 kept",
  ]);
});

it("infers nothing when it is literal", () => {
  const { intake, receive } = open({ isLiteral: true });
  receive(0, STATE, REPLY);
  expect(intake.streamState.cluster.nodes.get("b")?.role).toBe("unknown");
});

it("only counts an event that changes nothing, and goes on after a refusal", () => {
  const { receive } = open();
  receive(0, STATE, REPLY);
  expect(receive(1, "{")).toMatchObject({ isUnderstood: false, applied: [{ ok: false }] });
  expect(receive(2, "{", REPLY, REPLY)).toMatchObject({
    isUnderstood: true,
    applied: [{ ok: false }],
    plainEvents: 2,
  });
});

it("tells of a gap once, before the frame that ends it", () => {
  const { told, receive } = open();
  receive(0, STATE);
  told.length = 0;
  const afterGap: Message = { ...STATE, origin: { kind: "pfsd", afterGap: true } };
  receive(9_000, afterGap, afterGap);
  expect(told[0]).toBe("silence 0 to 9000");
  expect(told.filter((line) => line.startsWith("silence"))).toHaveLength(1);
});
