/** axe-core finds nothing in any view: both themes, desk and telephone, usual and large text. */
import type { Locator } from "@playwright/test";
import { changeSource, chooseInHeader, chooseView, playButton } from "../support/find.ts";
import { LOOKS, expectAccessible } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import type { Exporter } from "../support/exporter.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { FIVE, UUIDS, event, heartbeats, node, nodechange, state } from "../support/wire.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { pictureText } from "#workbench/app/graph/picture.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { sequenceText } from "#workbench/app/sequence/sequence.text.ts";
import { viewSwitchText } from "#workbench/app/sequence/view-switch.text.ts";

const [FIRST = ""] = UUIDS;

/** Every state, and something in every panel. */
function busy(exporter: Exporter): void {
  exporter.greeting = [
    state(...FIVE.slice(0, 4), node(5, "unknown")),
    nodechange("update", node(2, "candidate")),
    nodechange("update", node(3, "inactive|leader")),
    ...heartbeats(),
    event(FIRST, "ghost-1", "a word of its own"),
    "{not json",
  ];
}

/** A click would reach it: nothing lies on it. */
function isUncovered(element: Locator): Promise<void> {
  return element.click({ trial: true });
}

for (const { viewport, colorScheme, text } of LOOKS) {
  test.describe(`${viewport.width} pixels wide, ${colorScheme}, text at ${text} %`, () => {
    test.use({ viewport, colorScheme });
    const isPhone = viewport.width < 600;

    const look = async ({ page }: Raftglass, view: string): Promise<void> => {
      await expect(page.locator("main:not(.needs-server)")).toHaveCount(1);
      await expectAccessible(page, text, view);
    };

    test("the start page", async ({ page, plain }) => {
      await page.emulateMedia({ reducedMotion: "reduce" });
      await plain.open();
      await look(plain, "start");
      await page.getByText(startText.exporter.question).click();
      await page.getByLabel(startText.connect.label).fill("ftp://x");
      await page.keyboard.press("Enter");
      await expect(page.getByText("ftp:// is not a WebSocket")).toBeVisible();
      await look(plain, "a problem");
      await page.getByRole("button", { name: pageText.help }).click();
      await expect(page.getByRole("dialog")).toBeVisible();
      await look(plain, "help");
      await plain.open("two words");
      await expect(page.getByRole("alert")).toBeVisible();
      await look(plain, "an error message");
      await plain.open("exporter.invalid:1");
      await expect(page.getByText("A link wants to connect")).toBeVisible();
      await look(plain, "a question");
    });

    test("the workbench", async ({ page, raftglass, exporter }) => {
      busy(exporter);
      await raftglass.show(exporter.address, 6);
      await raftglass.row("node-1").click();

      for (const tab of [
        pageText.panels.titles.incidents,
        pageText.panels.titles.nodes,
        pageText.panels.titles.events,
        pageText.panels.titles.protocol,
      ] as const) {
        await raftglass.tab(tab);
        await expect(page.getByRole("tabpanel", { name: tab })).toBeVisible();
        if (tab === pageText.panels.titles.protocol) {
          await page.locator("summary", { hasText: "not-json" }).click();
        }
        await look(raftglass, tab);
      }

      await raftglass.inspect();
      await look(raftglass, "details of a node");
      const toggle = page.getByRole("button", {
        name: pictureText.legend.open,
        includeHidden: true,
      });
      const toggleLegend = () =>
        isPhone ? chooseInHeader(page, pictureText.legend.open) : toggle.click();
      await toggleLegend();
      await expect(toggle).toHaveAttribute("aria-expanded", "true");
      await expect(page.getByRole("region", { name: pictureText.legend.name })).toBeVisible();
      await look(raftglass, "legend open");
      await toggleLegend();
      await changeSource(page);
      await expect(page.getByRole("dialog")).toBeVisible();
      await look(raftglass, "change source");
      await page.keyboard.press("Escape");
      await expect(page.getByRole("dialog")).toHaveCount(0);
      await chooseInHeader(page, headerText.more.panel);
      await expect(page.getByRole("tablist")).toHaveCount(0);
      await look(raftglass, "panels hidden");
      await isUncovered(raftglass.pill);
      await chooseInHeader(page, headerText.more.stageOnly);
      await expect(page.getByRole("button", { name: /^Show panels/ })).toBeVisible();
      await look(raftglass, "stage only");
      await isUncovered(raftglass.pill);
    });

    test("the sequence", async ({ page, raftglass, exporter }) => {
      busy(exporter);
      // Neither an alarm nor the notice of a silent stream comes over the sequence meanwhile.
      exporter.greeting = exporter.greeting.filter((text) => !text.includes("nodechange"));
      await raftglass.show(exporter.address, 6);
      const views = page.getByRole("group", { name: viewSwitchText.view });
      if (isPhone) await page.getByRole("button", { name: pageText.panels.hide }).click();
      await chooseView(page, viewSwitchText.viewModes.diagram);
      const sequence = page.getByRole("region", { name: sequenceText.label, exact: true });
      await expect(sequence).toContainText("9 messages in");
      await playButton(page).click();
      await look(raftglass, "sequence");
      await isUncovered(views.getByRole("button").last());
      await isUncovered(sequence.getByRole("button", { name: sequenceText.menu }));
      await sequence.getByRole("searchbox").fill("no:such");
      await expect(sequence.getByText("Unknown filter “no:”")).toBeVisible();
      await look(raftglass, "a search that is not understood");
      await sequence.getByRole("searchbox").fill("");
      await page.getByRole("application", { name: sequenceText.canvas }).focus();
      await page.keyboard.press("ArrowRight");
      await expect(sequence.getByRole("region", { name: sequenceText.selected })).toBeVisible();
      await look(raftglass, "a selected message");
      await isUncovered(sequence.getByRole("button", { name: sequenceText.findSimilar }));
      await chooseView(page, viewSwitchText.viewModes.both);
      await look(raftglass, "graph and sequence");
      await isUncovered(sequence.getByRole("button", { name: sequenceText.menu }));
    });

    test("the workbench when the stream is gone", async ({ raftglass, exporter }) => {
      busy(exporter);
      await raftglass.show(exporter.address, 6);
      await exporter.kill();
      await expect(raftglass.badge).toHaveText("unreachable");
      await look(raftglass, "refused");

      // The summary offers another exporter instead.
      await raftglass.tab(pageText.panels.titles.incidents);
      const button = raftglass.banner.getByRole("button", { name: "Reconnect" });
      await button.scrollIntoViewIfNeeded();
      await expect(button).toBeInViewport();
      await raftglass.tab(pageText.panels.titles.nodes);
      await raftglass.row("node-1").click();
      await raftglass.inspect();
      await look(raftglass, "inspector of the past");
    });
  });
}

test("with text of twice the size the picture is pointed at where it is", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await page.evaluate(() => {
    document.documentElement.style.fontSize = "200%";
  });
  await raftglass.idle();

  for (const [index, uuid] of UUIDS.slice(0, 2).entries()) {
    const { x, y } = await raftglass.pointOf(uuid);
    await page.mouse.click(x, y);
    await expect(raftglass.selected).toContainText(`node-${index + 1} selected`);
    await raftglass.idle();
  }

  // Else the camera would follow, to show the whole cluster.
  await chooseInHeader(page, pictureText.zoom.in);
  await raftglass.idle();
  const before = await raftglass.placeOf(FIRST);
  await raftglass.drag(FIRST, 30, 40);
  const after = await raftglass.placeOf(FIRST);
  expect(after.x - before.x).toBeCloseTo(30, 0);
  expect(after.y - before.y).toBeCloseTo(40, 0);
});

test("on a telephone everything can be reached and used", async ({ page, raftglass, exporter }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await raftglass.show(exporter.address);
  await expect(raftglass.health).toBeInViewport();
  await expect(raftglass.pill).toBeInViewport();
  await expect(raftglass.canvas).toBeInViewport();
  await raftglass.row("node-2").click();
  await raftglass.inspect();
  await expect(page.getByRole("heading", { name: "node-2" })).toBeInViewport();
  await chooseInHeader(page, pictureText.zoom.all);
  await changeSource(page);
  await expect(page.getByRole("button", { name: startText.recording.choose })).toBeInViewport();
});
