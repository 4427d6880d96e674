/** The live view as a first visit finds it: the graph has the screen, and the rest unfolds. */
import type { Page } from "@playwright/test";
import { demoText } from "#workbench/app/demo/demo.text.ts";
import { pattern, winSource } from "#tests/support/core/wins.ts";
import { axeFinds } from "../support/axe.ts";
import { Command } from "../support/command.ts";
import { Exporter } from "../support/exporter.ts";
import { chooseView } from "../support/find.ts";
import { expect, test } from "../support/fixtures.ts";
import { findIntersections, findLayoutFaults } from "../support/on-top.ts";
import { STATES } from "../support/page-states.ts";
import { Raftglass } from "../support/raftglass.ts";
import { FIVE, UUIDS, node, nodechange, state } from "../support/wire.ts";

test.use({ hasPanel: false, viewport: { width: 1_280, height: 720 } });

test("the graph keeps its room, and a problem that lasts opens the panel beside it", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  const panel = page.getByRole("complementary", { name: "Panels" });
  const incidents = raftglass.summary.getByRole("button", { name: "Incidents" });
  await raftglass.open(exporter.address);
  await expect(raftglass.summary).toContainText("Connected.");
  await page.getByRole("button", { name: "Fold the latest messages" }).click();
  const box = await raftglass.graph.boundingBox();
  expect(((box?.width ?? 0) * (box?.height ?? 0)) / (1_280 * 720)).toBeGreaterThan(0.7);

  const election = [node(1, "inactive"), node(2, "candidate"), node(2, "leader")];
  exporter.send(...election.map((changed) => nodechange("update", changed)));
  await expect(raftglass.summary).toContainText(
    pattern`${winSource("node-2")} .*, after node-1 went down`,
  );
  await expect(incidents).toHaveText("Incidents 1");
  expect(await raftglass.graph.boundingBox()).toEqual(box);

  await test.step("the full legend opens beside the graph, and Esc closes it", async () => {
    await page.getByRole("button", { name: "Full legend" }).click();
    const legend = page.getByRole("region", { name: "Legend", exact: true });
    expect((await legend.boundingBox())?.x).toBe((await raftglass.graph.boundingBox())?.width);
    await raftglass.graph.press("Escape");
    await expect(legend).toHaveCount(0);
  });

  await page.getByRole("button", { name: "Latest", exact: true }).click();
  await raftglass.graph.focus();
  exporter.send(nodechange("update", node(2, "follower")));
  await expect(raftglass.summary).toContainText("No leader");
  await clock.pass(11_000);
  await expect(panel).toBeVisible();
  await expect(raftglass.graph).toBeFocused();
  expect(await axeFinds(page)).toEqual([]);
  await panel.getByRole("button", { name: "Fold the panel" }).click();
  await clock.pass(11_000);
  await expect(incidents).toBeFocused();
  await incidents.press("Enter");
  await expect(panel.getByRole("tab", { name: "Incidents" })).toBeFocused();
});

for (const [width, height, hasLog, opens] of [
  [1_920, 1_080, true, false],
  [1_280, 720, true, false],
  [1_920, 1_080, false, true],
  [1_280, 720, false, true],
  [820, 1_100, false, false],
  [390, 664, false, false],
] as const) {
  test(`a problem that lasts doesn't move the graph at ${width}x${height}, ${hasLog ? "with" : "without"} a log`, async ({
    page,
    clock,
    raftglass,
    exporter,
  }) => {
    const raft = hasLog && { raft: { term: 1, lastLogIndex: 1, lastLogTerm: 1, commitIndex: 1 } };
    exporter.greeting = [state(...FIVE.map((each) => ({ ...each, ...raft })))];
    await page.setViewportSize({ width, height });
    await raftglass.open(exporter.address);
    await expect(raftglass.summary).toContainText("Connected.");
    const box = await raftglass.graph.boundingBox();

    exporter.send(nodechange("update", node(1, "follower")));
    await expect(raftglass.summary).toContainText("No leader");
    await clock.pass(11_000);
    await expect(page.getByRole("complementary", { name: "Panels" })).toBeVisible({
      visible: opens,
    });
    expect(await raftglass.graph.boundingBox()).toEqual(box);
  });
}

test("a recording has the panel, and the host field leads on to live", async ({
  page,
  plain,
  exporter,
}) => {
  await STATES.recording({ page, raftglass: plain, exporter, nodes: [] });
  await expect(page.getByRole("tablist")).toBeVisible();
  await plain.hosts.fill(`http://${exporter.address}`);
  await plain.hosts.press("Enter");
  await expect(plain.hosts).toHaveAccessibleDescription(/speaks WebSocket/);

  const standby = await Exporter.open({
    greeting: [state(node(1, "leader"), node(2, "current|follower"))],
  });
  await plain.hosts.fill(`${exporter.address},${standby.address}`);
  await plain.hosts.press("Enter");
  await expect(plain.badge).toHaveText("live");
  await expect(page.getByRole("tablist")).toHaveCount(0);
  await exporter.kill();
  await expect(plain.hosts).toHaveValue(`${standby.address}, ${exporter.address}`);
  await standby.kill();
});

test("the panel leaves with the selection that opened it, and unpinning opens none", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  const [first = ""] = UUIDS;
  const panel = page.getByRole("complementary", { name: "Panels" });
  await raftglass.open(exporter.address);
  await raftglass.complete();
  await raftglass.idle();
  await raftglass.drag(first, 60, 40);
  await raftglass.idle();
  const pinned = await raftglass.pointOf(first);
  await page.mouse.click(pinned.x, pinned.y);
  await expect(panel.getByRole("button", { name: "Unpin", exact: true })).toBeVisible();
  await raftglass.graph.click({ position: { x: 5, y: 5 } });
  await expect(panel).toHaveCount(0);

  await raftglass.idle();
  const { x, y } = await raftglass.pointOf(first);
  await page.mouse.dblclick(x, y);
  await clock.pass(1_000);
  await expect(raftglass.selected).toContainText("node-1");
  await expect(panel).toHaveCount(0);
  await page.keyboard.press("Enter");
  await expect(panel.getByRole("button", { name: "Pin", exact: true })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(panel).toHaveCount(0);
});

/** A phone held both ways, a laptop at 200 % zoom, and a projector, which has room for both. */
const WINDOWS = [
  { width: 1_024, height: 768, hasBoth: true },
  { width: 844, height: 390, hasBoth: false },
  { width: 640, height: 360, hasBoth: false },
  { width: 390, height: 664, hasBoth: false },
];

/** What reaches beyond the window, and the parts of the log that reach beyond their place. */
function overflowsIn(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const { scrollHeight, clientHeight } = document.documentElement;
    const place = document.querySelector(".log-pane")?.parentElement?.getBoundingClientRect();
    const outside = [...document.querySelectorAll(".log-row, .log-legend > *")].filter((part) => {
      const { right, bottom } = part.getBoundingClientRect();
      return place !== undefined && (right > place.right + 1 || bottom > place.bottom + 1);
    });
    const wrongs = outside.map((part) => `“${part.textContent}” is cut off`);
    return scrollHeight > clientHeight ? [...wrongs, "the page scrolls"] : wrongs;
  });
}

/** Checks graph and log in every window, and ends on the phone with the graph. */
async function expectWhole({ page, graph }: Raftglass, state: string): Promise<void> {
  const log = page.getByRole("region", { name: "Replicated log" });
  for (const { width, height, hasBoth } of WINDOWS) {
    await page.setViewportSize({ width, height });
    for (const view of hasBoth ? ["both"] : ["Log", "Graph"]) {
      const message = `${state}, ${width}x${height}, ${view}`;
      if (!hasBoth) await chooseView(page, view);
      await expect(graph, message).toBeVisible({ visible: view !== "Log" });
      await expect(log.locator(".log-grid").getByRole("row"), message).toHaveCount(
        view === "Graph" ? 0 : 5,
      );
      await expect(page.locator(".time-bar"), message).toBeInViewport({ ratio: 0.99 });

      const wrongs = async () => [
        ...(await overflowsIn(page)),
        ...(await findIntersections(page)),
        ...(await findLayoutFaults(page, [])),
      ];

      await expect.poll(wrongs, { message, intervals: [100] }).toEqual([]);
      // Axe is slow, so it sees one view in each window.
      if (view !== (width === 844 ? "Log" : "Graph")) {
        expect(await axeFinds(page), message).toEqual([]);
      }
    }
  }
}

test("a small window shows the demo's graph or its log, whole", async ({ page }) => {
  test.slow();
  const options = ["--port=0", "--export-port=0", "--no-chaos", "--speed=5"];
  const command = await Command.start("demo", ...options);
  const raftglass = new Raftglass(page, command.page);
  const action = (name: string) =>
    page.getByRole("group", { name: demoText.group }).getByRole("button", { name });
  const sentence = raftglass.summary.locator("p");

  const measures = async () => [
    await raftglass.graph.boundingBox(),
    await sentence.evaluate((element) => getComputedStyle(element).fontSize),
  ];

  await page.emulateMedia({ reducedMotion: "reduce" });
  await raftglass.open();
  await expect(action("Split")).toBeEnabled();

  await test.step("a link leads to the buttons, where an arrow key stays in the present", async () => {
    for (const key of ["Tab", "Tab", "Enter", "Tab", "Tab"]) await page.keyboard.press(key);
    await expect(action("Crash the leader")).toBeFocused();
    await page.keyboard.press("ArrowLeft");
  });

  await expectWhole(raftglass, "calm");
  await expect(page.getByRole("button", { name: "Back to live" })).toHaveCount(0);
  const calm = await measures();
  await action("Split").click();
  await action("Write").click();
  await expect(raftglass.health).toContainText(/only node-\d can commit/);
  await expectWhole(raftglass, "split");
  expect(await measures(), "nothing jumps").toEqual(calm);

  await action("Heal").click();
  await expect(sentence).toContainText("lost");
  const watch = raftglass.summary.getByRole("button", { name: /slow motion/ });
  await watch.press("Enter");
  await expect(page.getByRole("region", { name: "Replicated log" })).toBeVisible();
  await expectWhole(raftglass, "a write's replay");
  await page.getByRole("button", { name: "Back to live" }).press("Escape");
  await expect(watch).toBeFocused();
  expect(await measures()).toEqual(calm);

  await test.step("going back stops at the first state", async () => {
    await page.getByRole("button", { name: "Pause" }).press("Home");
    await expect(page.getByRole("button", { name: "Back to live" })).toBeVisible();
    await expect(raftglass.summary).toContainText("node-1");
    await expect(page.locator(".empty-note")).toHaveCount(0);
  });

  await command.stop();
});
