/** The sequence diagram: shown, searched, walked, scrubbed and saved. */
import { pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { Exporter } from "../exporter.ts";
import { expect, test } from "../fixtures.ts";
import { FIVE, UUIDS, event, heartbeats, node, nodechange, state } from "../wire.ts";
import { diagramKeyText, diagramText } from "../../src/app/sequence/diagram.text.ts";
import { pageText } from "../../src/app/parts/page.text.ts";
import { timeText } from "../../src/app/time/time.text.ts";

const [LEADER = "", SECOND = "", THIRD = ""] = UUIDS;

function diagramOf(page: Page) {
  const part = page.getByRole("region", { name: diagramText.label, exact: true });
  return {
    part,
    canvas: page.getByRole("application", { name: diagramText.canvas }),
    search: part.getByRole("searchbox", { name: diagramText.search }),
    caption: part.getByRole("paragraph").filter({ hasText: /messages? in / }),
    said: part.getByRole("status").first(),
    card: part.getByRole("region", { name: diagramText.selected }),
    choose: (view: string) =>
      page
        .getByRole("group", { name: diagramText.view, exact: true })
        .getByRole("button", { name: view })
        .click(),
  };
}

test("the diagram stands instead of the graph or beside it, and a link keeps which", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  const diagram = diagramOf(page);
  await expect(diagram.part).toBeHidden();
  await diagram.choose(diagramText.viewModes.diagram);
  await expect(diagram.canvas).toBeVisible();
  await expect(raftglass.graph).toBeHidden();
  await expect(page).toHaveURL(/view=diagram/);
  await page.keyboard.press("d");
  await expect(raftglass.graph).toBeVisible();
  await expect(diagram.canvas).toBeVisible();
  await expect(page).toHaveURL(/view=both/);
  await page.reload();
  await expect(raftglass.graph).toBeVisible();
  await expect(diagram.canvas).toBeVisible();
  await page.keyboard.press("D");
  await expect(diagram.part).toBeHidden();
  await expect(page).not.toHaveURL(/view=/);
});

test("its legend says what colours and lines mean, below it, and switches kinds", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.send(event(LEADER, SECOND, "heartbeat"), event(SECOND, LEADER, "heartbeat-reply"));
  const diagram = diagramOf(page);
  await diagram.choose(diagramText.viewModes.diagram);
  const legend = diagram.part.getByRole("region", { name: diagramKeyText.label });
  await expect(legend).toBeHidden();
  await diagram.part.getByRole("button", { name: diagramKeyText.label }).click();
  await expect(legend.getByRole("list", { name: diagramKeyText.lines })).toContainText("candidate");
  await expect(legend.getByRole("list", { name: diagramKeyText.arrows })).toContainText("refused");
  await expect(diagram.caption).toContainText("2 messages");
  await legend.getByRole("button", { name: "heartbeat-reply" }).click();
  await expect(diagram.caption).toContainText("1 message in");
  await expect(diagram.caption).toContainText("1 kind hidden");
  const [under, over] = [await diagram.canvas.boundingBox(), await legend.boundingBox()];
  expect(over?.y).toBeGreaterThanOrEqual((under?.y ?? 0) + (under?.height ?? 0));
  await diagram.part.getByRole("button", { name: diagramKeyText.label }).click();
  await expect(legend).toBeHidden();
});

test("it takes in what comes while the graph is not there, and says of a lost connection", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  const diagram = diagramOf(page);
  await diagram.choose(diagramText.viewModes.diagram);
  exporter.send(...heartbeats(), nodechange("update", node(3, "candidate")));
  await expect(diagram.caption).toContainText("8 messages in");
  await expect(raftglass.row("node-3")).toContainText("candidate");
  await exporter.kill();
  await expect(raftglass.badge).toHaveText("unreachable");
});

test("arrow keys walk the messages and the nodes, and each is said", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.send(event(LEADER, SECOND, "heartbeat"), event(SECOND, LEADER, "heartbeat-reply"));
  exporter.send(event(THIRD, THIRD, "write"));
  const diagram = diagramOf(page);
  await diagram.choose(diagramText.viewModes.diagram);
  await expect(diagram.caption).toContainText("3 messages in");
  await diagram.canvas.focus();
  await page.keyboard.press("ArrowRight");
  await expect(diagram.said).toHaveText(
    /^heartbeat from node-1 to node-2, at [\d:.]+, latency unknown$/,
  );
  await page.keyboard.press("ArrowRight");
  await expect(diagram.said).toHaveText(/^heartbeat-reply from node-2 to node-1/);
  await page.keyboard.press("ArrowRight");
  await expect(diagram.said).toHaveText(/^write from node-3 to itself/);
  await page.keyboard.press("Escape");
  await expect(diagram.said).toHaveText("");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  await expect(raftglass.selected).toContainText("node-2 selected");
  await raftglass.inspect();
  await expect(page.getByRole("heading", { name: "node-2" })).toBeVisible();
  // Now the messages of that node alone: node-3 wrote last.
  await page.keyboard.press("ArrowLeft");
  await expect(diagram.said).toHaveText("");
  await diagram.canvas.focus();
  await page.keyboard.press("ArrowLeft");
  await expect(diagram.said).toHaveText(/^heartbeat-reply from node-2 to node-1/);
});

test("a click on a name selects the node, a click on an arrow the message", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.send(event(LEADER, UUIDS[4] ?? "", "append-entries"));
  const diagram = diagramOf(page);
  await diagram.choose(diagramText.viewModes.diagram);
  await expect(diagram.caption).toContainText("1 message in");
  // Found and held, so that it stands still.
  await diagram.canvas.focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Alt+ArrowLeft");
  await page.keyboard.press("Escape");
  await expect(diagram.card).toBeHidden();
  const box = (await diagram.canvas.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
  // Time runs down: the arrow crosses the whole width at some height.
  const column = (box.width - 80) / 5;
  const places = (box.height - 60) / 4;
  for (let n = 0; n < places && !(await diagram.card.isVisible()); n += 1) {
    await page.mouse.click(box.x + 72 + column * 2, box.y + box.height - 8 - n * 4);
  }
  await expect(diagram.card).toContainText("append-entries from node-1 to node-5");
  await page.mouse.click(box.x + 72 + column * 2.5, box.y + 12);
  await expect(raftglass.selected).toContainText("node-3 selected");
});

test("who is selected in the table is walked in the diagram", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  for (const target of [SECOND, THIRD, SECOND]) exporter.send(event(LEADER, target, "heartbeat"));
  const diagram = diagramOf(page);
  await diagram.choose(diagramText.viewModes.diagram);
  await expect(diagram.caption).toContainText("3 messages in");
  await raftglass.row("node-3").click();
  await expect(raftglass.selected).toContainText("node-3 selected");
  await diagram.canvas.focus();
  await page.keyboard.press("ArrowRight");
  await expect(diagram.said).toContainText("from node-1 to node-3");
});

test("a link holds a search, and a search that can't be understood is answered", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await page.goto(`${page.url()}&find=${encodeURIComponent("kind:append-entries from:node-2")}`);
  const diagram = diagramOf(page);
  await expect(diagram.search).toHaveValue("kind:append-entries from:node-2");
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveCount(5);
  exporter.send(event(SECOND, THIRD, "append-entries"), ...heartbeats());
  exporter.send(event(LEADER, THIRD, "append-entries"));
  await expect(diagram.caption).toContainText("1 message in");
  await diagram.search.fill("host:node-2");
  await expect(diagram.part.getByText("Unknown filter “host:”")).toBeVisible();
  await expect(diagram.caption).toContainText("1 message in");
  await diagram.search.fill("-kind:heartbeat-reply");
  await expect(diagram.caption).toContainText("6 messages in");
  await expect(page).toHaveURL(/find=-kind%3Aheartbeat-reply/);
});

test("messages are found by the term of who sent them, where terms are reported", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  const diagram = diagramOf(page);
  await diagram.choose(diagramText.viewModes.diagram);
  exporter.send(event(LEADER, SECOND, "heartbeat"));
  await diagram.search.fill("term:2..3");
  await expect(page).toHaveURL(/find=term%3A2\.\.3/);
  await expect(diagram.part).toContainText(diagramText.noTerms);
  await expect(diagram.caption).toContainText("0 messages in");
  exporter.send(nodechange("update", { uuid: LEADER, state: "current|leader", raft: { term: 3 } }));
  exporter.send(event(LEADER, SECOND, "heartbeat"), event(SECOND, LEADER, "heartbeat-reply"));
  await expect(diagram.caption).toContainText("1 message in");
  await expect(diagram.part).not.toContainText(diagramText.noTerms);
  await diagram.search.fill("-term:3");
  await expect(diagram.caption).toContainText("2 messages in");
  await expect(page).toHaveURL(/find=-term%3A3/);
  await page.reload();
  await expect(diagram.search).toHaveValue("-term:3");
});

test("repeats are folded into one arrow that says how many", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  // In one frame, so that all come at one instant.
  const beats = Array.from({ length: 38 }, () => event(LEADER, SECOND, "heartbeat"));
  exporter.send(`[${beats.join(",")}]`);
  const diagram = diagramOf(page);
  await diagram.choose(diagramText.viewModes.diagram);
  await expect(diagram.caption).toContainText("38 messages in");
  await diagram.canvas.focus();
  await page.keyboard.press("ArrowRight");
  await expect(diagram.said).toHaveText(/^38 heartbeats from node-1 to node-2, all at /);
});

test("the cluster is shown as it was when a message was seen", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  exporter.send(event(LEADER, SECOND, "heartbeat"));
  await expect.poll(() => raftglass.records()).toBeGreaterThan(6);
  exporter.send(nodechange("update", node(1, "inactive")));
  await expect(raftglass.row("node-1")).toContainText("down");
  const diagram = diagramOf(page);
  await diagram.choose(diagramText.viewModes.diagram);
  await diagram.canvas.focus();
  await page.keyboard.press("ArrowRight");
  await diagram.card.getByRole("button", { name: diagramText.seek }).click();
  await expect(raftglass.row("node-1")).toContainText("leader");
  // What came later is still in the diagram.
  await expect(diagram.card).toContainText("heartbeat from node-1 to node-2");
  await page.getByRole("button", { name: timeText.goLive }).click();
  await expect(raftglass.row("node-1")).toContainText("down");
});

test("what is in view is saved as an SVG, whatever the names hold", async ({
  page,
  raftglass,
}, info) => {
  const names = [`<script>alert(1)</script>`, `" onload="alert(1)`, "]]>&amp;"];
  const nodes = names.map((commonName, n) => ({ ...(FIVE[n] ?? node(1)), commonName }));
  const hostile = await Exporter.open({ greeting: [state(...nodes)] });
  await raftglass.show(hostile.address, 3);
  hostile.send(event(LEADER, SECOND, `"><img src=x onerror=alert(1)>`));
  const diagram = diagramOf(page);
  await diagram.choose(diagramText.viewModes.diagram);
  await expect(diagram.caption).toContainText("1 message in");
  await diagram.part.getByRole("button", { name: diagramText.menu }).click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("menuitem", { name: diagramText.save("SVG") }).click(),
  ]);
  expect(download.suggestedFilename()).toBe("raftglass-diagram.svg");
  // As whoever gets the file opens it.
  const path = info.outputPath("diagram.svg");
  await download.saveAs(path);
  const opened = await page.context().newPage();
  await opened.goto(pathToFileURL(path).href);
  const found = await opened.evaluate(() => {
    const all = [...document.querySelectorAll("*")];
    return {
      root: document.documentElement.localName,
      scripts: all.filter(({ localName }) => ["script", "img"].includes(localName)).length,
      handlers: all.flatMap((one) => one.getAttributeNames()).filter((key) => key.startsWith("on")),
      titles: [...document.querySelectorAll("g > title")].map(({ textContent }) => textContent),
    };
  });
  expect(found).toMatchObject({ root: "svg", scripts: 0, handlers: [] });
  // The last titles are those of the lanes: a name, then its role.
  const lanes = found.titles.slice(-names.length).map((title) => title.replace(/, \w+$/, ""));
  expect(lanes.toSorted()).toEqual(names.toSorted());
  expect(found.titles[0]).toContain(`"><img src=x onerror=alert(1)> from <script>`);
  await hostile.kill();
});
