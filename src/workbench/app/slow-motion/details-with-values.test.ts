/** The steps of an election whose `details` hold values, and released links to them. */
import { expect, test } from "vitest";
import { fakePage } from "#tests/support/app/fake-session.ts";
import { linkedReplays } from "#tests/support/app/linked-replays.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { findStep, linkClock } from "./step-links.ts";

const node = (uuid: string, state = "follower") => ({ uuid, commonName: uuid, state });

/** a goes down, b asks the others, and c and d answer in the millisecond in which b wins. */
function election(request: string, reply: string): readonly ReplayStep[] {
  const page = fakePage();
  const send = (at: number, type: string, data: object): void =>
    page.inbox.onFrame({ at: instant(at), wire: JSON.stringify({ type, data }) });
  const change = (at: number, uuid: string, state: string): void =>
    send(at, "nodechange", { action: "update", node: node(uuid, state) });
  send(0, "state", { nodes: [node("a", "leader"), node("b"), node("c"), node("d"), node("e")] });
  change(10_340, "a", "inactive");
  change(11_340, "b", "candidate");
  for (const target of "cde") send(11_340, "event", { source: "b", target, details: request });
  for (const source of "cd") send(11_360, "event", { source, target: "b", details: reply });
  change(11_360, "b", "leader");
  page.advance(20_000);

  return linkedReplays(page.live, "")[0]?.steps ?? [];
}

test.each([
  ["request-vote term=2", "vote-granted term=2", "c1gfj7", "1mq6ng4"],
  ["request-vote term=2", "request-vote term=2 granted=true", "c1gfj7", "9o5sq4"],
  ["ballot 2", "promise 2", "8bgv1a", "15d488k"],
])("released links find the steps with %j and %j", (request, reply, asking, answering) => {
  const steps = election(request, reply);
  const senderAt = (time: number, subject: string): string | undefined =>
    steps[findStep(steps, { time, subject }, linkClock(undefined))]?.messages[0]?.source;
  expect([senderAt(11_340, asking), senderAt(11_360, answering)]).toEqual(["b", "d"]);
});

test.each(["promise 2", "vote-result granted=true", "request-vote term=2 granted=true"])(
  "quotes %j as it was sent",
  (reply) => {
    const headlines = election("request-vote term=2", reply).map(({ headline }) => headline);
    expect(headlines).toContain(`c sends “${reply}” to b.`);
  },
);
