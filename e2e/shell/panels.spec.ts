/** The panels beside the picture: nodes, events, inspector and protocol. */
import { chooseInHeader } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import {
  FIVE,
  UUIDS,
  cluster,
  event,
  heartbeats,
  node,
  nodechange,
  state,
} from "../support/wire.ts";
import { nodesText } from "#workbench/app/panels/nodes/nodes.text.ts";
import { inspectorText } from "#workbench/app/panels/inspector/inspector.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { eventsTabText } from "#workbench/app/panels/events/events-tab.text.ts";
import { protocolText } from "#workbench/app/panels/protocol/protocol.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { pattern, winSource } from "#tests/support/core/wins.ts";

const [FIRST = "", SECOND = "", THIRD = ""] = UUIDS;

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

test("the table is equal to the picture, and sorts as a person counts", async ({
  page,
  raftglass,
  exporter,
}) => {
  exporter.greeting = [state(...cluster(11)), nodechange("update", node(3, "inactive|follower"))];
  await raftglass.show(exporter.address, 11);
  exporter.send(event(FIRST, SECOND, "heartbeat"), event(FIRST, THIRD, "heartbeat"));
  const first = raftglass.row("node-1");
  await expect(first.getByRole("cell").nth(0)).toHaveText("leader");
  await expect(first.getByRole("cell").nth(1)).toHaveAccessibleName("10.0.0.1:67890");
  const isCutOff = (cells: Element[]) => cells.some((cell) => cell.scrollWidth > cell.clientWidth);
  await expect
    .poll(() => page.locator(".node-select, td.cell-address").evaluateAll(isCutOff))
    .toBe(false);
  await expect(raftglass.row("node-3")).toContainText(/inactive/);
  await expect(first.getByRole("img", { name: nodesText.isExporter })).toBeVisible();
  await expect(raftglass.table.getByRole("caption")).toHaveText("11 nodes");

  // Who is down comes first, then the leader.
  const names = cluster(11).map(({ commonName }) => commonName);
  const calm = names.filter((name) => name !== "node-3");
  await expect(raftglass.names).toHaveText(["node-3", ...calm]);
  await expect(page.getByText(nodesText.groups.voters(10))).toBeVisible();
  const sortBy = (name: string) =>
    page.getByRole("columnheader", { name, exact: true }).getByRole("button");
  await sortBy("Node").click();
  await expect(raftglass.names).toHaveText(names);
  await sortBy("Node").click();
  await expect(raftglass.names).toHaveText(names.toReversed());

  await expect(page.getByRole("columnheader", { name: "Node" })).toHaveAttribute(
    "aria-sort",
    "descending",
  );

  await sortBy("Role").click();
  await expect(raftglass.names.first()).toHaveText("node-1");
  await page.getByRole("button", { name: nodesText.columns }).click();
  await page.getByRole("menuitemcheckbox", { name: /^In(?!\/)/ }).click();
  await sortBy("In").click();
  await expect(raftglass.names.first()).toHaveText("node-2");
  await expect(raftglass.row("node-3").getByRole("cell").last()).toHaveText("1");
  await sortBy(inspectorText.fields.addr).click();
  await expect(raftglass.names).toHaveText(names);

  await page.getByRole("searchbox", { name: nodesText.search(11) }).fill("node-1");
  await expect(raftglass.names).toHaveText(["node-1", "node-10", "node-11"]);
});

test("the feed: newest first, filtered by kind and node, and it can be paused", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await raftglass.tab(pageText.panels.titles.events);
  exporter.send(event(FIRST, SECOND, "write"), event(SECOND, THIRD, "a word of its own"));
  await expect(raftglass.feed.first()).toContainText(/node-2.*node-3.*a word of its own/);
  await expect(raftglass.feed.nth(1)).toContainText(/node-1.*node-2.*write/);

  const kind = page.getByRole("combobox", { name: "Kind" });
  const nodes = page.getByRole("combobox", { name: "Node" });
  await kind.selectOption({ label: "write" });
  await expect(raftglass.feed).toHaveCount(1);
  await kind.selectOption({ label: "All kinds" });
  await nodes.selectOption({ label: "node-3" });
  await expect(raftglass.feed).toHaveCount(2);
  await expect(raftglass.sentences).toHaveText(["node-3 is in the cluster, follower"]);
  await nodes.selectOption({ label: "All nodes" });

  await page.getByRole("button", { name: eventsTabText.pause }).click();
  exporter.send(...heartbeats());
  await expect(page.getByText(eventsTabText.paused(8))).toBeVisible();
  await expect(raftglass.feed.first()).toContainText("a word of its own");
  await page.getByRole("button", { name: eventsTabText.resume }).click();
  await expect(raftglass.feed.first()).toContainText("heartbeat-reply");

  await test.step("the feed tells changes in sentences", async () => {
    exporter.send(nodechange("update", node(1, "current|inactive")));
    await expect(raftglass.sentences.first()).toHaveText("node-1 went down, it was leader");

    exporter.send(
      nodechange("change", node(3, "leader")),
      nodechange("add", node(6)),
      nodechange("delete", node(5)),
      nodechange("delete", node(9)),
    );

    await page
      .getByRole("combobox", { name: "Kind" })
      .selectOption({ label: eventsTabText.filters.changesOnly });
    await expect(raftglass.sentences.first()).toHaveText("node-5 left the cluster");
    await expect(raftglass.sentences.nth(1)).toHaveText("node-6 joined the cluster as follower");
    await expect(raftglass.sentences.nth(2)).toHaveText(
      pattern`^${winSource("node-3", { shownBy: "change" })}(?:, [\d.]+ m?s)? after node-1 went down$`,
    );
  });
});

test("the inspector: all that is known, observed or reported, and a uuid to copy", async ({
  page,
  raftglass,
  exporter,
}) => {
  const raft = {
    term: 7,
    commitIndex: 41,
    votedFor: SECOND,
    lateHeartbeats: 9,
    slowDiskWrites: 5,
  };

  const leader = { ...node(1, "current|leader|learner"), raft };
  exporter.greeting = [state(leader, ...FIVE.slice(1)), ...heartbeats()];
  await raftglass.show(exporter.address);
  exporter.send(nodechange("update", { ...leader, state: "current|inactive|learner" }));
  await raftglass.row("node-1").click();
  await raftglass.inspect();
  const panel = page.getByRole("tabpanel");
  await expect(panel.getByText("inactive, was leader")).toBeVisible();
  await expect(raftglass.fact(inspectorText.fields.addr)).toHaveText("10.0.0.1:67890");
  await expect(raftglass.fact(inspectorText.facts.uuid)).toContainText(FIRST);
  await expect(raftglass.fact(inspectorText.facts.otherWords)).toHaveText("learner");
  await expect(raftglass.fact("Term")).toHaveText("7");
  await expect(raftglass.fact("Voted for")).toHaveText("node-2");
  await expect(raftglass.fact(inspectorText.raft.facts.lateHeartbeats)).toHaveText("9");
  await expect(raftglass.fact(inspectorText.raft.facts.slowDiskWrites)).toHaveText("5");
  await expect(raftglass.fact(inspectorText.facts.sent)).toHaveText("4");
  await expect(panel.getByText("node-1 went down, it was leader")).toBeVisible();

  for (const title of [
    inspectorText.facts.lastChange,
    inspectorText.facts.received,
    inspectorText.history.title,
    inspectorText.peers.title,
  ]) {
    await expect(panel.getByText(new RegExp(`^${title}\\s*observed$`))).toBeVisible();
  }

  await panel.getByRole("button", { name: inspectorText.facts.copyUuid }).click();
  await expect(panel.getByRole("status").filter({ hasText: pageText.copied })).toHaveCount(1);
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(FIRST);

  // From a peer to the peer's own page.
  await panel.getByRole("button", { name: "node-2" }).click();
  await expect(page.getByRole("heading", { name: "node-2" })).toBeVisible();

  // It reports nothing of Raft, and nothing is shown that only a simulation knows.
  await expect(panel.getByText(inspectorText.facts.sent)).toBeVisible();
  await expect(panel.getByText(inspectorText.raft.title)).toHaveCount(0);

  for (const fact of [
    "Term",
    "Voted for",
    inspectorText.raft.facts.commitIndex,
    "Election timeout",
  ]) {
    await expect(raftglass.fact(fact)).toHaveCount(0);
  }

  await expect(page.getByRole("tab", { name: "Simulation" })).toHaveCount(0);
  await expect(page.getByText("SIMULATION", { exact: true })).toHaveCount(0);
  await expect(page.getByRole("region", { name: "Logs" })).toHaveCount(0);
});

test("the protocol: counts, refusals with reason and raw text, and a copy as JSON", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.send(
    ...heartbeats(),
    "{not json",
    `{"type":"gossip","data":{}}`,
    nodechange("explode", node(1)),
    nodechange("update", { uuid: "" }),
    Buffer.from([1, 2, 255]),
    nodechange("update", node(2, "leader|candidate")),
  );

  await raftglass.tab(pageText.panels.titles.protocol);
  await expect(raftglass.fact("event")).toHaveText("8");
  await expect(raftglass.fact("state")).toHaveText("1");
  await expect(raftglass.fact(protocolText.connections)).toHaveText("1");
  await expect(raftglass.fact(protocolText.contradictions)).toHaveText("1");

  for (const reason of [
    "not-json",
    "unknown-type",
    "unknown-action",
    "empty-uuid",
    "not-text",
    "two-roles",
  ]) {
    await expect(raftglass.fact(reason)).toHaveText("1");
  }

  await expect(page.getByText("6 invalid messages, newest first")).toBeVisible();
  await expect(page.getByText(/^\d+ of [\d,]+ messages stored$/)).toBeVisible();
  await page.locator("summary", { hasText: "not-json" }).click();
  await expect(page.locator("pre", { hasText: "{not json" })).toBeVisible();

  await page.getByRole("button", { name: protocolText.copy }).click();
  await expect(page.getByText(pageText.copied)).toBeVisible();
  const copied: unknown = JSON.parse(await page.evaluate(() => navigator.clipboard.readText()));

  expect(copied).toMatchObject({
    messages: { state: 1, event: 8 },
    refused: 6,
    refusedBy: { "not-json": 1, "unknown-type": 1 },
    lastRefusals: [
      { reason: "two-roles" },
      { reason: "not-text" },
      {},
      {},
      {},
      { excerpt: "{not json" },
    ],
  });

  await test.step("stage only: the picture and the health line, and back", async () => {
    await raftglass.tab(pageText.panels.titles.nodes);
    await chooseInHeader(page, headerText.more.stageOnly);
    await expect(raftglass.table).toHaveCount(0);
    await expect(raftglass.health).toContainText("Two leaders");

    // Even alone, the picture must not be taken for a live one.
    await expect(raftglass.pill).toBeInViewport();
    await page.keyboard.press("Escape");
    await expect(raftglass.names).toHaveCount(5);
    await chooseInHeader(page, headerText.more.panel);
    await expect(raftglass.table).toHaveCount(0);
    await chooseInHeader(page, headerText.more.panel);
    await expect(raftglass.names).toHaveCount(5);
  });
});
