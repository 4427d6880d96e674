/** The sequence diagram: shown, searched, walked, scrubbed and saved. */
import { pathToFileURL } from "node:url";
import { expect, test } from "../support/fixtures.ts";
import { FIVE, UUIDS, event, heartbeats, node, nodechange, state } from "../support/wire.ts";
import { sequenceOf, sequenceWith } from "../support/sequence.ts";
import { later } from "../support/page-clock.ts";
import { sequenceText } from "#workbench/app/sequence/sequence.text.ts";
import { sequenceKeyText } from "#workbench/app/sequence/sequence-key.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

const [LEADER = "", SECOND = "", THIRD = ""] = UUIDS;

test("its legend says what colours and lines mean, beside it, and switches kinds", async ({
  raftglass,
  exporter,
}) => {
  const beat = [event(LEADER, SECOND, "heartbeat"), event(SECOND, LEADER, "heartbeat-reply")];
  const sequence = await sequenceWith(raftglass, exporter, ...beat);
  const legend = raftglass.page.getByRole("region", { name: sequenceKeyText.label });
  await expect(legend).toBeHidden();
  await sequence.part.getByRole("button", { name: sequenceKeyText.open }).click();
  await expect(legend.getByRole("list", { name: sequenceKeyText.lines })).toContainText(
    "candidate",
  );
  await sequence.fold.uncheck();
  await expect(legend.getByRole("list", { name: sequenceKeyText.arrows })).toContainText("refused");
  await sequence.expectCaption("2 messages");
  await legend.getByRole("button", { name: "heartbeat-reply" }).click();
  await sequence.expectCaption("1 message in");
  await sequence.expectCaption("1 kind hidden");
  const under = await sequence.canvas.boundingBox();
  const over = await legend.boundingBox();
  expect(over?.x).toBeGreaterThanOrEqual((under?.x ?? 0) + (under?.width ?? 0));
  await raftglass.page.keyboard.press("Escape");
  await expect(legend).toBeHidden();
  await expect(sequence.part.getByRole("button", { name: sequenceKeyText.open })).toBeFocused();
});

test("a click on a name selects the node, a click on an arrow the message", async ({
  page,
  raftglass,
  exporter,
}) => {
  const message = event(LEADER, UUIDS[4] ?? "", "append-entries");
  const sequence = await sequenceWith(raftglass, exporter, message);
  await sequence.expectCaption("1 message in");
  await sequence.canvas.focus();
  await page.keyboard.press("ArrowLeft");
  await sequence.fold.uncheck();
  await expect(sequence.card, "the selection outlasts the rows").toContainText("append-entries");
  await expect(page).toHaveURL(/fold=off/);
  await sequence.canvas.press("End");

  // Found and held, so that it stands still.
  await sequence.canvas.focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Alt+ArrowLeft");
  await page.keyboard.press("Escape");
  await expect(sequence.card).toBeHidden();
  const box = (await sequence.canvas.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };

  // Time runs down: the arrow crosses the whole width at some height.
  const column = (box.width - 100) / 5;
  const places = (box.height - 60) / 4;
  for (let n = 0; n < places && !(await sequence.card.isVisible()); n += 1) {
    await page.mouse.click(box.x + 92 + column * 2, box.y + box.height - 8 - n * 4);
  }

  await expect(sequence.card).toContainText("append-entries from node-1 to node-5");
  await page.mouse.click(box.x + 92 + column * 2.5, box.y + 12);
  await expect(raftglass.selected).toContainText("node-3 selected");
});

test("a link holds a search, and a search that can't be understood is answered", async ({
  page,
  raftglass,
  exporter,
  clock,
}) => {
  const find = encodeURIComponent("kind:append-entries from:node-2");
  await raftglass.visit(`?exporter=${exporter.address}&find=${find}`);
  const sequence = sequenceOf(page);
  await expect(sequence.search).toHaveValue("kind:append-entries from:node-2");
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveCount(5);
  await clock.stop();
  exporter.send(later(300), event(SECOND, THIRD, "append-entries"), ...heartbeats());
  exporter.send(event(LEADER, THIRD, "append-entries"), later(300));
  await expect.poll(() => raftglass.records()).toBeGreaterThanOrEqual(16);
  await sequence.expectCaption("1 message in");
  await sequence.search.fill("host:node-2");
  await expect(sequence.part.getByText("Unknown filter “host:”")).toBeVisible();
  await sequence.expectCaption("1 message in");
  await sequence.search.fill("-kind:heartbeat-reply");
  await sequence.expectCaption("6 messages in");
  await expect(page).toHaveURL(/find=-kind%3Aheartbeat-reply/);

  await test.step("messages are found by their sender's term, where it is reported", async () => {
    await sequence.search.fill("term:2..3");
    await expect(page).toHaveURL(/find=term%3A2\.\.3/);
    await expect(sequence.part).toContainText(sequenceText.noTerms);
    await sequence.expectCaption("0 messages in");

    const inTerm = nodechange("update", {
      uuid: LEADER,
      state: "current|leader",
      raft: { term: 3 },
    });

    exporter.send(later(300), inTerm, later(300));
    exporter.send(event(LEADER, SECOND, "heartbeat"), event(SECOND, LEADER, "heartbeat-reply"));
    await sequence.expectCaption("1 message in");
    await expect(sequence.part).not.toContainText(sequenceText.noTerms);
    await sequence.search.fill("-term:3");
    await sequence.expectCaption("11 messages in");
    await expect(page).toHaveURL(/find=-term%3A3/);
    await page.reload();
    await expect(sequence.search).toHaveValue("-term:3");
  });
});

test("what is in view is saved as an SVG, whatever the names hold", async ({
  page,
  raftglass,
  exporter,
}, info) => {
  const names = [`<script>alert(1)</script>`, `" onload="alert(1)`, "]]>&amp;"];
  const nodes = names.map((commonName, n) => ({ ...(FIVE[n] ?? node(1)), commonName }));
  exporter.greeting = [state(...nodes)];
  const message = event(LEADER, SECOND, `"><img src=x onerror=alert(1)>`);
  const sequence = await sequenceWith(raftglass, exporter, message);
  await sequence.expectCaption("1 message in");
  await sequence.part.getByRole("button", { name: sequenceText.menu }).click();

  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("menuitem", { name: sequenceText.save("SVG") }).click(),
  ]);

  expect(download.suggestedFilename()).toBe("raftglass-diagram.svg");
  // As whoever gets the file opens it.
  const path = info.outputPath("sequence.svg");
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
  expect(found.titles.join("\n")).toContain(`"><img src=x onerror=alert(1)> from <script>`);
});
