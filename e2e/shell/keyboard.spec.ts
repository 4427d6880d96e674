/** The keyboard alone: the mouse only opens a panel to begin in. */
import { expect, test } from "../support/fixtures.ts";
import { sourceMenu } from "../support/find.ts";
import { distance } from "../support/raftglass.ts";
import { UUIDS, event, nodechange } from "../support/wire.ts";
import { tabTo } from "../support/classroom.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { pictureText } from "#workbench/app/graph/picture.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { inspectorText } from "#workbench/app/panels/inspector/inspector.text.ts";
import { eventsTabText } from "#workbench/app/panels/events/events-tab.text.ts";
import { helpText } from "#workbench/app/help/help.text.ts";
import { toldWin } from "#tests/support/core/wins.ts";

const [FIRST = "", SECOND = ""] = UUIDS;

test("goes to the graph first, walks the nodes and inspects one", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("live");
  await raftglass.idle();
  await page.keyboard.press("Tab");
  await expect(page.getByRole("link", { name: pageText.skipToPicture })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(raftglass.graph).toBeFocused();
  await expect(page.getByText("select a node")).toBeVisible();

  await page.keyboard.press("Home");
  await expect(raftglass.selected).toHaveText("node-1 selected, leader");

  // The ring is read clockwise from the top.
  await page.keyboard.press("ArrowRight");
  await expect(raftglass.selected).toHaveText("node-2 selected, follower");
  await page.keyboard.press("ArrowDown");
  await expect(raftglass.selected).toHaveText("node-3 selected, follower");
  await page.keyboard.press("ArrowLeft");
  await expect(raftglass.selected).toHaveText("node-4 selected, follower");
  await page.keyboard.press("End");
  await expect(raftglass.selected).toHaveText("node-5 selected, follower");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("heading", { name: "node-5" })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(raftglass.selected).toHaveText("");

  await test.step("zooms, pans and shows all", async () => {
    await raftglass.graph.focus();
    await raftglass.idle();

    const spread = async (): Promise<number> => {
      const [a = { x: 0, y: 0 }, b = { x: 0, y: 0 }] = await raftglass.places([FIRST, SECOND]);
      return distance(a, b);
    };

    const whole = await spread();
    await page.keyboard.press("+");
    await expect.poll(spread).toBeCloseTo(whole * 1.25, 0);
    const place = await raftglass.placeOf(FIRST);
    await page.keyboard.press("Alt+ArrowRight");
    await expect.poll(() => raftglass.placeOf(FIRST)).toEqual({ x: place.x - 48, y: place.y });
    await page.keyboard.press("0");
    await expect.poll(spread).toBeCloseTo(whole, 0);
  });

  await test.step("moves, pins and frees a node", async () => {
    // Once moved by hand, the camera stays where it is.
    await page.keyboard.press("-");
    await page.keyboard.press("Home");
    await raftglass.idle();
    const [before = { x: 0, y: 0 }, other = before] = await raftglass.places([FIRST, SECOND]);
    await page.keyboard.press("Shift+ArrowDown");
    await page.keyboard.press("Shift+ArrowRight");
    await raftglass.idle();
    const [moved = before, pulled = other] = await raftglass.places([FIRST, SECOND]);
    expect(moved.x).toBeGreaterThan(before.x + 5);
    expect(moved.y).toBeGreaterThan(before.y + 5);

    // Its link pulls the other node part of the way.
    expect(pulled.x - other.x).toBeGreaterThan(0);
    expect(pulled.x - other.x).toBeLessThan((moved.x - before.x) / 2);

    await page.keyboard.press("Enter");
    await expect(
      page.getByRole("button", { name: inspectorText.unpin, exact: true }),
    ).toBeVisible();
    await page.keyboard.press("p");
    await expect(page.getByRole("button", { name: "Pin", exact: true })).toBeVisible();
    await page.keyboard.press("p");
    await expect(
      page.getByRole("button", { name: inspectorText.unpin, exact: true }),
    ).toBeVisible();
  });
});

test("goes through the table, the tabs, the filters and the dialogs", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await tabTo(page, page.getByRole("tab", { name: pageText.panels.titles.nodes }));
  await tabTo(page, page.getByRole("button", { name: "node-1", exact: true }));
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(raftglass.selected).toHaveText("node-2 selected, follower");

  // Back to the tabs, and along them.
  await page.getByRole("tab", { name: pageText.panels.titles.nodes }).focus();
  await page.keyboard.press("ArrowRight");

  await expect(page.getByRole("tab", { name: pageText.panels.titles.events })).toHaveAttribute(
    "aria-selected",
    "true",
  );

  await tabTo(page, page.getByRole("combobox", { name: "Kind" }));
  await page.keyboard.press("ArrowDown");
  await expect(page.getByRole("combobox", { name: "Kind" })).toHaveValue("n");
  await tabTo(page, page.getByRole("button", { name: eventsTabText.pause }));
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: eventsTabText.resume })).toBeFocused();

  await test.step("opens and closes dialogs, and has the focus back", async () => {
    const source = sourceMenu(page);
    await source.press("Enter");
    await expect(page.getByRole("menuitem", { name: headerText.source.change })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(page.getByLabel(startText.connect.label)).toBeFocused();
    await page.keyboard.press("Escape");
    await expect(source).toBeFocused();
    await page.keyboard.press("?");
    await expect(page.getByRole("dialog", { name: helpText.title })).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await page.keyboard.press("s");
    await expect(page.getByRole("tablist")).toHaveCount(0);
    await page.keyboard.press("Escape");
    await expect(page.getByRole("tablist")).toHaveCount(1);
  });

  await test.step("switches a kind off", async () => {
    exporter.send(event(FIRST, "", "write"));
    await page.getByRole("button", { name: pictureText.legend.open }).press("Enter");
    const kind = page.getByRole("button", { name: /^write \d/ });
    await expect(kind).toBeVisible();
    await tabTo(page, kind);
    await page.keyboard.press("Space");
    await expect(kind).toHaveAttribute("aria-pressed", "false");
    await page.keyboard.press("Escape");
  });

  await test.step("a live region tells when the leader changes, but not who stands", async () => {
    await raftglass.tab(pageText.panels.titles.nodes);
    exporter.send(nodechange("update", { uuid: SECOND, state: "candidate" }));
    await expect(raftglass.row("node-2")).toContainText("candidate");
    await expect(raftglass.announced).not.toContainText("candidate");
    exporter.send(nodechange("update", { uuid: FIRST, state: "inactive" }));
    exporter.send(nodechange("update", { uuid: SECOND, state: "leader" }));
    await expect(raftglass.announced).toContainText(toldWin("node-2", { shownBy: "change" }));
  });
});
