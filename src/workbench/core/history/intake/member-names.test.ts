/** An event's own two members are values, whether it calls them by their uuids or their names. */
import { describe, expect, it } from "vitest";
import { START } from "#viewer/core/base/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { Intake } from "./intake.ts";

describe.each([
  ["uuids", (name: string) => name],
  ["names", (name: string) => `7f3a-${name.length}`],
])("with the members' %s", (_, uuidOf) => {
  function kindOf(details: string) {
    const eventLog = createEventLog();
    const intake = new Intake(eventLog, {});

    const nodes = ["alpha", "beta", "client"].map((name) => ({
      uuid: uuidOf(name),
      commonName: name,
    }));

    const source = uuidOf(details.startsWith("client") ? "client" : "alpha");
    const event = { source, target: uuidOf("beta"), details };
    intake.receive(decode(JSON.stringify({ type: "state", data: { nodes } })), START);
    intake.receive(decode(JSON.stringify({ type: "event", data: event })), START);

    return eventLog.eventAt(eventLog.next - 1)?.details;
  }

  it.each([
    ["ping beta", "ping"],
    ["pong alpha", "pong"],
    ["ping beta-reply", "ping-reply"],
    ["log idle beta", "log idle"],
    ["copy alpha beta", "copy"],
    ["heartbeat beta", "heartbeat"],
    ["heartbeat alpha->beta", "heartbeat"],
    ["alpha sends a heartbeat to beta", "alpha sends a heartbeat"],
    ["log idle to beta", "log idle"],
    ["mkdir photos", "mkdir photos"],
    ["put betamax", "put betamax"],
    ["client request", "client request"],
    ["heartbeat beta overdue", "heartbeat overdue"],
  ])("%s is of the kind %s", (details, kind) => {
    expect(kindOf(details)).toBe(kind);
  });
});

it("keeps a numeric type that is also a member's uuid", () => {
  const data = { source: 3, target: 1, details: { type: 3 } };
  const [decoded] = decode(JSON.stringify({ type: "event", data }));
  expect(decoded).toMatchObject({ value: { details: "type 3" } });
});
