/** What the viewer's clients are told, and what happens, in the cases that the demo's stories miss. */
import { expect, test } from "vitest";
import { linearizabilityViolation } from "../clients/linearizability.ts";
import {
  type Action,
  PropertyMonitor,
  advance,
  clientRequestsOf,
  createWorld,
  seconds,
  setupOf,
  worldAfter,
} from "../index.ts";

/** Plays actions, and waits of so many seconds, on three hosts that host 1 leads. */
function play(...steps: readonly (Action | number)[]) {
  let world = createWorld(setupOf({ voters: 3, holdsTimers: true }));
  const { onFact, operations } = new PropertyMonitor(world);
  for (const step of [{ type: "time-out-now", node: 1 } as const, 1, ...steps]) {
    if (typeof step === "number") {
      world = advance(world, world.now + seconds(step), { onFact }).world;
    } else {
      world = worldAfter(world, step, onFact).world;
    }
  }

  const rows = clientRequestsOf(world).map(({ request: { answer = "waits", obstacle, outcome } }) =>
    [answer, obstacle, outcome].filter(Boolean).join(" "),
  );
  return { world, rows, violation: linearizabilityViolation(operations) };
}

const write = (node: number, value = "A"): Action => ({ type: "write", node, key: "x", value });
const read = (node: number): Action => ({ type: "read", node, key: "x" });
const localRead = (node: number): Action => ({ type: "local-read", node, key: "x" });
const retry = (node: number, keepsSerial = true): Action => ({
  type: "retry",
  node,
  request: 1,
  keepsSerial,
});
const on = (
  node: number,
  ...types: ("crash" | "restart" | "pause" | "resume" | "isolate" | "time-out-now")[]
): Action[] => types.map((type) => ({ type, node }));
const HEAL = { type: "heal" } as const;
const UNANSWERED = [...on(1, "isolate"), write(1), 1];

test.each<[string, (Action | number)[], string[]]>([
  ["a follower passes requests on", [write(2), 1, read(3), 1], ["ok committed", "ok current"]],
  [
    "a host that is down refuses",
    [...on(2, "crash"), write(2), localRead(2)],
    ["refused down", "refused down"],
  ],
  [
    "a host without a leader refuses",
    [...on(2, "crash", "restart"), write(2), read(2), 1],
    ["refused no-leader", "refused no-leader"],
  ],
  [
    "a write for a dead leader reaches no log",
    [...on(1, "crash"), write(2), 1],
    ["none no-leader unlogged"],
  ],
  [
    "a crash loses a write that is on no disk",
    [write(1), ...on(1, "crash"), 1],
    ["none down lost"],
  ],
  [
    "a write on a crashed host's disk may still commit",
    [...UNANSWERED, ...on(1, "crash")],
    ["none no-majority uncommitted"],
  ],
  [
    "a frozen host works when it resumes",
    [...on(1, "pause"), write(1), localRead(1), 1, localRead(1), ...on(1, "resume"), 1],
    ["none frozen committed", "none frozen", "ok current"],
  ],
  [
    "a stale local read is no violation",
    [...on(2, "isolate"), write(1), 1, localRead(2)],
    ["ok committed", "ok stale"],
  ],
  [
    "the retry of a lost write is applied",
    [...UNANSWERED, ...on(2, "time-out-now"), 1, retry(2), 1, HEAL, 1],
    ["none no-majority lost", "ok committed"],
  ],
  [
    "two attempts commit together",
    [...UNANSWERED, retry(1), HEAL, 1],
    ["none no-majority committed", "ok skipped"],
  ],
  [
    "a skipped retry is no violation",
    [...UNANSWERED, HEAL, write(1, "B"), 1, retry(2), 1, read(1), 1],
    ["none no-majority committed", "ok committed", "ok skipped", "ok current"],
  ],
  [
    "a repeated write is no violation",
    [...UNANSWERED, HEAL, write(1, "B"), 1, retry(2, false), 1, read(1), 1],
    ["none no-majority committed", "ok committed", "ok repeated", "ok current"],
  ],
])("%s", (_, steps, rows) => {
  expect(play(...steps)).toMatchObject({ rows, violation: undefined });
});

test("only an unconfirmed write can be retried", () => {
  const refusals = [play(), play(read(1)), play(write(1)), play(write(1), 1)].map(
    ({ world }) => worldAfter(world, retry(1)).refusal,
  );
  expect(refusals).toEqual([
    "Request 1 is not a recent write.",
    "Request 1 is not a recent write.",
    "The client still waits for an answer.",
    "The client knows that this write is saved.",
  ]);
});

test("the list is bounded, and an unanswered write outlasts newer requests", () => {
  const { world } = play(...UNANSWERED, ...Array.from({ length: 20 }, () => localRead(1)));
  expect(clientRequestsOf(world).map(({ request }) => request.id)).toEqual([1, 18, 19, 20, 21]);
  expect(play(...Array.from({ length: 20 }, () => write(1))).rows).toHaveLength(8);
});

const requestsAfter = (...steps: readonly (Action | number)[]) =>
  clientRequestsOf(play(...steps).world).map(({ request }) => request);

test("only a retried write shows serial numbers, which outlast newer requests", () => {
  const retries = [retry(2, false), 1, retry(2), 1];
  const reads = Array.from({ length: 9 }, () => localRead(2));
  const requests = requestsAfter(...UNANSWERED, HEAL, write(1, "B"), 1, ...retries, ...reads);
  expect(requests.slice(0, 4).map(({ serial, outcome }) => [serial, outcome])).toEqual([
    [1, "committed"],
    [undefined, "committed"],
    [3, "repeated"],
    [1, "skipped"],
  ]);
});

test("a number is called forgotten only if it had been applied", () => {
  const others = Array.from({ length: 270 }, () => [write(2, "B"), 0.02]).flat();
  const expired = requestsAfter(...UNANSWERED, HEAL, 1, ...others, 1, retry(1), 1).at(-1);
  expect(expired).toMatchObject({ serial: 1, outcome: "repeated", forgotten: true });
  const lost = [...UNANSWERED, ...on(2, "time-out-now"), 1];
  const unseen = requestsAfter(...lost, retry(2, false), 1, retry(2), 1).at(-1);
  expect(unseen).toMatchObject({ serial: 1, outcome: "repeated" });
  expect(unseen).not.toHaveProperty("forgotten");
});

test("a retry is repeated even if the attempt that took effect is no longer listed", () => {
  const others = Array.from({ length: 7 }, () => write(1, "B"));
  const requests = requestsAfter(...UNANSWERED, retry(1, false), ...others, HEAL, 1);
  expect(requests[0]).toMatchObject({ id: 2, outcome: "repeated" });
});

test("a write is lost when the member with its last copy is removed", () => {
  const replaced = [...UNANSWERED, ...on(2, "time-out-now"), 1];
  expect(play(...replaced).rows[0]).toMatch(/uncommitted$/u);
  expect(play(...replaced, { type: "remove-node", node: 1 }, 30).rows[0]).toMatch(/lost$/u);
});

test("a write is lost once its last copy is overwritten, even if nothing is committed", () => {
  let { world } = play(...UNANSWERED, ...on(2, "time-out-now"));
  while (world.hosts[1]?.raft.role !== "leader") world = advance(world, world.now + 100).world;
  const actions: readonly Action[] = [...on(3, "crash"), HEAL];
  for (const action of actions) world = worldAfter(world, action).world;
  while (world.hosts[0]?.disk.entries.at(-1)?.term === 1) {
    world = advance(world, world.now + 100).world;
  }
  expect(world.hosts[1]?.raft.commitIndex).toBe(1);
  expect(clientRequestsOf(world)[0]?.request.outcome).toBe("lost");
});
