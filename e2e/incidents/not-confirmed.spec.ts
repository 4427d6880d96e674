/** Missing evidence is neither health nor an alarm: the page says so, and why. */
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";

const log = (index: number) => ({
  term: 1,
  commitIndex: index,
  lastLogIndex: index,
  lastLogTerm: 1,
});
const member = (uuid: string, state: string, index: number) => ({
  uuid,
  commonName: `node-${uuid}`,
  state,
  raft: log(index),
});
const update = (node: object): string =>
  JSON.stringify({ type: "nodechange", data: { action: "update", node } });
const event = (source: string, target: string, details: string): string =>
  JSON.stringify({ type: "event", data: { source, target, details, payload: { term: 1 } } });
const second = (): readonly string[] => [
  later(1_000),
  ...["b", "c"].flatMap((uuid) => [
    event("a", uuid, "heartbeat"),
    event(uuid, "a", "heartbeat-reply"),
  ]),
];

test("a voter that is sent a snapshot leaves health unconfirmed, without an alarm", async ({
  page,
  raftglass,
  exporter,
}) => {
  const nodes = [
    member("a", "current|leader", 500),
    member("b", "follower", 500),
    member("c", "follower", 20),
  ];

  const origin = { kind: "myraft", exporters: [] };
  exporter.greeting = [JSON.stringify({ type: "state", data: { nodes, origin } })];
  await raftglass.open(exporter.address);
  await raftglass.complete();

  exporter.send(event("a", "c", "install-snapshot"), ...Array.from({ length: 9 }, second).flat());
  await expect(raftglass.health).toContainText("3 of 3 voters up · health not confirmed");
  await expect(raftglass.summary).toContainText(
    "Health not confirmed: node-c is being sent a snapshot, and still lacks 480 entries.",
  );
  await expect(page.getByText(/^No problems/)).toHaveCount(0);

  exporter.send(update(member("c", "follower", 500)), ...second());
  await expect(raftglass.health).toContainText("3 of 3 voters up · tolerates 1 failure");
  await expect(page.getByRole("article")).toHaveCount(0);
});

test("a count of the voters heard has no warning colour, card or advice", async ({
  page,
  raftglass,
  exporter,
}) => {
  const states = { a: "current|leader", b: "follower", c: "follower" };
  const nodes = Object.entries(states).map(([uuid, state]) => ({ uuid, state }));
  exporter.greeting = [JSON.stringify({ type: "state", data: { nodes } })];
  await raftglass.open(exporter.address);
  await raftglass.complete();

  const colours = async () => {
    const parts = page
      .locator(".status, .status-headline")
      .or(raftglass.summary)
      .or(raftglass.pill);
    return parts.evaluateAll((all) =>
      all.map((part) => getComputedStyle(part)).map((style) => style.color + style.backgroundColor),
    );
  };

  await expect(raftglass.health).toContainText("3 of 3 voters up");
  const calm = await colours();

  const beats = [event("a", "b", "heartbeat"), event("a", "c", "heartbeat")];
  // Within half a period, one message for each call would pass for a reply.
  const round = [later(300), ...beats, later(700), event("b", "a", "put")];
  exporter.send(...Array.from({ length: 20 }, () => round).flat());

  // The new name shows that the page has read all of this.
  exporter.send(update({ uuid: "a", commonName: "first" }));
  await expect(raftglass.health).toContainText(/first leads.*2 of 3 voters heard/);
  expect(await colours()).toEqual(calm);
  await expect(raftglass.summary).not.toContainText(/answer|host|firewall/);
  await expect(page.getByRole("article")).toHaveCount(0);
});
