/** The picture: nothing jumps, what the viewer put somewhere stays there, and filters filter. */
import { Exporter } from "../support/exporter.ts";
import { expect, test } from "../support/fixtures.ts";
import { chooseInHeader, sourceMenu } from "../support/find.ts";
import { later } from "../support/page-clock.ts";
import { distance } from "../support/raftglass.ts";
import { FIVE, UUIDS, event, heartbeats, node, nodechange, state } from "../support/wire.ts";
import { timelineText } from "#workbench/app/timeline/time.text.ts";
import { pictureText } from "#workbench/app/graph/picture.text.ts";
import { inspectorText } from "#workbench/app/panels/inspector/inspector.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";

const [FIRST = "", SECOND = "", THIRD = ""] = UUIDS;

test("a node is selected by pointer and by keys", async ({ page, raftglass, exporter }) => {
  await raftglass.open(exporter.address);
  await raftglass.placesOnceThere(UUIDS);
  await raftglass.idle();
  const { x, y } = await raftglass.pointOf(FIRST);
  await page.mouse.click(x, y);
  await expect(raftglass.selected).toContainText("node-1");
  await raftglass.graph.focus();
  await page.keyboard.press("End");
  await expect(raftglass.selected).toContainText("node-5");

  await test.step("selection is one: table, graph and inspector agree", async () => {
    await raftglass.tab(pageText.panels.titles.nodes);
    await raftglass.row("node-4").click();
    await expect(raftglass.selected).toHaveText("node-4 selected, follower");
    const { x, y } = await raftglass.pointOf(SECOND);
    await page.mouse.click(x, y);
    await expect(raftglass.selected).toHaveText("node-2 selected, follower");
    await expect(page.getByRole("heading", { name: "node-2" })).toBeVisible();
    await raftglass.tab(pageText.panels.titles.nodes);
    await expect(raftglass.row("node-2")).toHaveAttribute("aria-current", "true");
    await expect(raftglass.row("node-4")).not.toHaveAttribute("aria-current");
    await raftglass.inspect();
    await expect(page.getByRole("heading", { name: "node-2" })).toBeVisible();
    await page.mouse.click(x + 60, y + 60);
    await expect(page.getByText(inspectorText.noSelection.title)).toBeVisible();
  });
});

test("nothing jumps: not when roles change, not when `state` comes again", async ({
  raftglass,
  exporter,
}) => {
  await raftglass.show(exporter.address);
  await raftglass.idle();
  const before = await raftglass.places(UUIDS);

  exporter.send(
    nodechange("update", node(1, "current|inactive")),
    nodechange("update", node(2, "candidate")),
    nodechange("update", node(3, "leader")),
    ...heartbeats(),
    // As pfsd says it in mid-stream: in another order, and with no word on the roles.
    state(...FIVE.toReversed().map((one) => ({ ...one, state: "unknown" }))),
    nodechange("update", { uuid: SECOND, commonName: "another name" }),
  );

  await expect(raftglass.row("another name")).toHaveCount(1);
  // Unknown is no information: the roles reported before stay.
  await expect(raftglass.health).toContainText("node-3 leads");
  await raftglass.idle();
  expect(await raftglass.places(UUIDS)).toEqual(before);
});

test("places survive a reload, for each cluster its own", async ({ page, raftglass, exporter }) => {
  const other = await Exporter.open();
  await raftglass.show(exporter.address);
  await raftglass.idle();
  const untouched = await raftglass.places(UUIDS);
  await raftglass.drag(SECOND, -60, 80);
  await chooseInHeader(page, pictureText.zoom.all);
  await raftglass.idle();
  const before = await raftglass.places(UUIDS);
  await page.reload();
  await raftglass.tab(pageText.panels.titles.nodes);
  await expect(raftglass.names).toHaveCount(5);
  await raftglass.idle();

  for (const [index, place] of (await raftglass.places(UUIDS)).entries()) {
    expect(distance(place, before[index] ?? { x: 0, y: 0 })).toBeLessThan(1);
  }

  await raftglass.show(other.address);
  await raftglass.idle();
  expect(await raftglass.places(UUIDS)).toEqual(untouched);
  await other.kill();

  await test.step("the theme follows the system, and can be switched for good", async () => {
    const darkness = () =>
      page.evaluate(() => {
        const { backgroundColor } = getComputedStyle(
          document.querySelector("[role=application]")?.parentElement ?? document.body,
        );
        return backgroundColor;
      });

    const LIGHT = "rgb(247, 245, 240)";
    const DARK = "rgb(21, 23, 28)";
    expect(await darkness()).toBe(LIGHT);
    await page.emulateMedia({ colorScheme: "dark" });
    expect(await darkness()).toBe(DARK);
    await chooseInHeader(page, headerText.more.themes.light);
    expect(await darkness()).toBe(LIGHT);
    await page.reload();
    await expect(raftglass.graph).toBeVisible();
    expect(await darkness()).toBe(LIGHT);
  });
});

test("zoom, pan and fit; dragging pins a node", async ({ page, raftglass, exporter }) => {
  await raftglass.show(exporter.address);
  await raftglass.idle();
  const fitted = await raftglass.places(UUIDS);

  const spread = async (): Promise<number> => {
    const [a = { x: 0, y: 0 }, b = { x: 0, y: 0 }] = await raftglass.places([FIRST, THIRD]);
    return distance(a, b);
  };

  const whole = await spread();
  await chooseInHeader(page, pictureText.zoom.in);
  await expect.poll(spread).toBeCloseTo(whole * 1.3, 0);
  await chooseInHeader(page, pictureText.zoom.out);
  await raftglass.idle();
  expect(await spread()).toBeCloseTo(whole, 0);

  // The wheel zooms around the pointer: what lies under it stays there.
  const point = await raftglass.pointOf(SECOND);
  const under = await raftglass.placeOf(SECOND);
  await page.mouse.move(point.x, point.y);
  await page.mouse.wheel(0, 200);
  await expect.poll(spread).toBeLessThan(whole * 0.92);
  expect(distance(await raftglass.placeOf(SECOND), under)).toBeLessThan(0.5);

  // Dragging the ground moves all of it.
  const box = await raftglass.graph.boundingBox();
  const corner = { x: (box?.x ?? 0) + 30, y: (box?.y ?? 0) + 60 };
  await page.mouse.move(corner.x, corner.y);
  await page.mouse.down();
  await page.mouse.move(corner.x + 40, corner.y + 25, { steps: 4 });
  await page.mouse.up();
  await raftglass.idle();
  const panned = await raftglass.placeOf(SECOND);
  expect(distance(panned, { x: under.x + 40, y: under.y + 25 })).toBeLessThan(0.5);

  await chooseInHeader(page, pictureText.zoom.all);
  await raftglass.idle();

  for (const [index, place] of (await raftglass.places(UUIDS)).entries()) {
    expect(distance(place, fitted[index] ?? place)).toBeLessThan(0.5);
  }

  await test.step("dragging pins a node, a double click frees it", async () => {
    // By hand, so that the camera stays where it is.
    await chooseInHeader(page, pictureText.zoom.out);
    await raftglass.idle();
    const [before = { x: 0, y: 0 }, ...others] = await raftglass.places(UUIDS);
    await raftglass.drag(FIRST, 90, 60);
    const [dragged = { x: 0, y: 0 }, ...rest] = await raftglass.places(UUIDS);
    expect(distance(dragged, { x: before.x + 90, y: before.y + 60 })).toBeLessThan(1);
    expect(rest).not.toEqual(others);

    const pin = page.getByRole("button", { name: inspectorText.unpin, exact: true });
    await raftglass.row("node-1").click();
    await raftglass.inspect();
    await expect(pin).toHaveAttribute("aria-pressed", "true");
    const { x, y } = await raftglass.pointOf(FIRST);
    await page.mouse.dblclick(x, y);
    await expect(page.getByRole("button", { name: "Pin", exact: true })).toBeVisible();
    await raftglass.idle();
    expect(distance(await raftglass.placeOf(FIRST), dragged)).toBeGreaterThan(1);
  });

  await test.step("a node makes way for another, and Reset layout undoes it all", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const from = await raftglass.placeOf(FIRST);
    const to = await raftglass.placeOf(SECOND);
    await raftglass.drag(FIRST, to.x - from.x, to.y - from.y);
    expect(distance(await raftglass.placeOf(SECOND), to)).toBeGreaterThan(60);
    const reset = page.getByRole("button", { name: pictureText.resetLayout });
    await reset.click();
    await expect(reset).toHaveCount(0);
    await expect(raftglass.graph).toBeFocused();
    await expect.poll(() => raftglass.places(UUIDS)).toEqual(fitted);
  });
});

test("names lose what all of them share, and the pointer tells them in full", async ({
  page,
  raftglass,
  exporter,
}) => {
  const nodes = FIVE.map((one, i) => ({ ...one, commonName: `raft-eu-central-${"abcde"[i]}` }));
  exporter.greeting = [state(...nodes)];
  await raftglass.show(exporter.address);
  await expect(raftglass.names).toHaveText(["a", "b", "c", "d", "e"]);
  await expect(page.getByText("All names begin with raft-eu-central-")).toBeVisible();
  await raftglass.idle();
  const { x, y } = await raftglass.pointOf(SECOND);
  await page.mouse.move(x, y);
  const pointed = page.getByText(/^raft-eu-central-b · follower/);
  await expect(pointed).toBeVisible();
  const tip = (await pointed.boundingBox()) ?? { x: 0, y: 0, width: 0 };
  expect(tip.x < x && x < tip.x + tip.width && Math.abs(tip.y - y) < 100).toBe(true);

  await test.step("the name stays while the timeline moves on", async () => {
    const timeline = page
      .getByRole("slider", { name: timelineText.label })
      .locator("canvas")
      .first();

    const pixels = () => timeline.evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
    const before = await pixels();

    // While the exporter is silent, the timeline looks the same.
    const afterMessage = () => {
      exporter.send(state(...nodes));
      return pixels();
    };

    await expect.poll(afterMessage).not.toBe(before);
    await expect(pointed).toBeVisible();
  });

  await test.step("the legend names the kinds that fly, and switches them off", async () => {
    const open = page.getByRole("button", { name: pictureText.legend.open });
    await open.click();
    await expect(page.getByText(pictureText.legend.noMessage)).toBeVisible();
    exporter.send(...heartbeats());
    const row = page.locator(".legend-recent");
    await expect(row.getByText(pictureText.legend.reply, { exact: true })).toBeVisible();
    const legend = page.getByRole("region", { name: pictureText.legend.name });
    const beat = legend.getByRole("button", { name: /^heartbeat \d/ });
    const reply = legend.getByRole("button", { name: /^heartbeat-reply \d/ });
    await expect(beat).toHaveText("heartbeat4");
    await expect(beat).toHaveAttribute("aria-pressed", "true");
    await beat.click();
    await expect(beat).toHaveAttribute("aria-pressed", "false");
    exporter.send(...heartbeats());
    await expect(beat).toHaveText("heartbeat8");
    await page.keyboard.press("Escape");
    await raftglass.tab(pageText.panels.titles.events);
    await expect(raftglass.feed.filter({ hasText: /heartbeat$/ })).toHaveCount(8);

    await open.click();
    await legend.getByRole("button", { name: "Only heartbeat", exact: true }).click();
    await expect(beat).toHaveAttribute("aria-pressed", "true");
    await expect(reply).toHaveAttribute("aria-pressed", "false");
    await legend.getByRole("button", { name: "Only heartbeat", exact: true }).click();
    await expect(reply).toHaveAttribute("aria-pressed", "true");
    await page.keyboard.press("Escape");
    await expect(legend).toHaveCount(0);
    await expect(open).toBeFocused();
  });
});

test("a split between neighbours moves nobody", async ({ page, clock, raftglass, exporter }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await raftglass.show(exporter.address);
  await raftglass.idle();
  const before = await raftglass.places(UUIDS);
  await clock.stop();
  const beat = (from: number, to: number) => event(node(from).uuid, node(to).uuid, "heartbeat");
  for (let round = 0; round < 6; round++) {
    exporter.send(later(1_000), beat(1, 5), beat(2, 3), beat(2, 4));
  }

  await expect(raftglass.summary).toContainText(
    "The cluster has split: node-1 and node-5 get no messages from the others.",
  );

  // With reduced motion, a member would be in its new place by the next frame.
  const frames = await raftglass.frames();
  exporter.send(later(1_000), beat(1, 5), beat(2, 3), beat(2, 4));
  await expect.poll(() => raftglass.frames()).toBeGreaterThan(frames);
  expect(await raftglass.places(UUIDS)).toEqual(before);
});

test("the sides of a split that no line can part move apart, and come back", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await raftglass.show(exporter.address);
  await raftglass.idle();
  const before = await raftglass.places(UUIDS);
  await clock.stop();
  const beat = (from: number, to: number) => event(node(from).uuid, node(to).uuid, "heartbeat");
  for (let round = 0; round < 6; round++) {
    exporter.send(later(1_000), beat(1, 3), beat(2, 4), beat(2, 5));
  }

  await expect(raftglass.summary).toContainText(
    "The cluster has split: node-1 and node-3 get no messages from the others.",
  );
  const gap = async () => (await raftglass.placeOf(FIRST)).x - (await raftglass.placeOf(SECOND)).x;
  await expect.poll(gap).toBeGreaterThan(250);
  exporter.send(...heartbeats());
  await expect.poll(() => raftglass.places(UUIDS)).toEqual(before);
});

test("the legend has room for all that an election draws, and keeps it", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  await page.setViewportSize({ width: 1_180, height: 720 });
  await raftglass.show(exporter.address);
  await raftglass.complete();
  await clock.stop();
  const kinds = ["request-vote", "vote-granted", "vote-refused", "append-entries"];
  exporter.send(...heartbeats(), ...kinds.map((kind) => event(SECOND, THIRD, kind)), later(400));

  for (const name of [
    "request-vote",
    "granted",
    "refused",
    "append-entries",
    "heartbeat",
    "reply",
  ]) {
    await expect(page.locator(".legend-row").getByText(name, { exact: true })).toBeInViewport({
      ratio: 0.9,
    });
  }

  const row = page.locator(".legend-recent");
  const before = await row.textContent();
  const records = () => page.evaluate(() => window.raftglass.records);
  const known = await records();
  exporter.send(later(60_000), ...heartbeats());
  // If the 2 s passed first, the marks would be idle for all of that minute.
  await expect.poll(records).toBeGreaterThan(known);
  await clock.pass(2_000);
  await expect(row).toHaveText(before ?? "");

  await page.setViewportSize({ width: 1_100, height: 620 });
  await page.getByRole("button", { name: pictureText.legend.open }).click();
  const spilled = await page
    .locator(".legend-statuses .legend-kind")
    .evaluateAll((all) => all.filter((each) => each.scrollHeight > each.clientHeight + 1).length);
  expect(spilled).toBe(0);
});

test("a real cluster's legend forgets a mark a minute after it was last drawn", async ({
  page,
  raftglass,
  exporter,
}) => {
  const row = page.locator(".legend-recent");
  const passSeconds = async (seconds: number): Promise<void> => {
    for (let passed = 0; passed < seconds; passed += 2) {
      exporter.send(later(2_000), ...heartbeats());
    }
    await expect(row).toContainText("heartbeat");
  };

  await raftglass.show(exporter.address);
  exporter.send(...heartbeats(), event(SECOND, THIRD, "request-vote"));
  await expect(row).toContainText("request-vote");
  await passSeconds(40);
  exporter.send(event(THIRD, FIRST, "install-snapshot"));
  await expect(row).toContainText("install-snapshot");
  await expect(row).toContainText("request-vote");

  await expect(async () => {
    await passSeconds(10);
    await expect(row).not.toContainText("request-vote", { timeout: 600 });
  }).toPass({ intervals: [0] });
  await expect(row).toContainText("heartbeat");
});

test("in a full legend, marks that are over give way to one that is drawn", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  const entry = (name: string) => page.locator(".legend-recent").getByText(name, { exact: true });
  await page.setViewportSize({ width: 360, height: 664 });
  // No packet waits then, so all marks of the election come and go together.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await raftglass.show(exporter.address);
  await raftglass.complete();
  await clock.stop();

  const election = [
    "request-vote",
    "vote-granted",
    "vote-refused",
    "append-entries",
    "timeout-now",
  ];

  exporter.send(...heartbeats(), ...election.map((kind) => event(SECOND, THIRD, kind)));
  exporter.beat(500, () => [...heartbeats(), event(THIRD, FIRST, "install-snapshot")]);
  await expect(entry("request-vote")).toBeInViewport({ ratio: 0.9 });
  await expect(entry("install-snapshot")).toBeAttached();
  await expect(entry("install-snapshot")).not.toBeInViewport();

  // The election's arrows lose their colour after 10 s, and its entries their places 15 s later.
  exporter.send(later(11_000));
  await expect(entry("install-snapshot")).not.toBeInViewport();

  await expect(async () => {
    exporter.send(later(2_000));
    await expect(entry("install-snapshot")).toBeInViewport({ ratio: 0.9, timeout: 600 });
  }).toPass();

  for (const name of ["install-snapshot", "heartbeat", "reply"]) {
    await expect(entry(name)).toBeInViewport({ ratio: 0.9 });
  }

  await expect(entry("request-vote")).not.toBeInViewport();

  // So many requests get no label.
  exporter.send(...Array.from({ length: 5 }, () => event(SECOND, THIRD, "request-vote")));
  await expect(entry("request-vote")).toBeInViewport({ ratio: 0.9 });
  await expect(entry("install-snapshot")).toBeInViewport({ ratio: 0.9 });
});

test("the legend keeps nothing of the last source", async ({ page, raftglass, exporter }) => {
  const row = page.locator(".legend-recent");
  const other = await Exporter.open();
  try {
    await raftglass.open(exporter.address);
    exporter.beat(500, () => [event(FIRST, SECOND, "gossip"), event(FIRST, THIRD, "heartbeat")]);
    await expect(row).toContainText("gossip");
    await sourceMenu(page).click();
    await raftglass.hosts.fill(other.address);
    await raftglass.hosts.press("Enter");
    other.beat(500, () => [event(FIRST, SECOND, "ping")]);
    await expect(row).toContainText("ping");
    await expect(row).not.toContainText(/gossip|heartbeat/);
  } finally {
    await other.kill();
  }
});
