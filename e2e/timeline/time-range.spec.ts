/** A time range as a link: copied by one viewer, opened by another. */
import { randomBytes } from "node:crypto";
import { expect, test } from "../support/fixtures.ts";
import { saved, share, sharePanel } from "../support/saving.ts";
import { UUIDS, event, node, nodechange, takeover, heartbeats } from "../support/wire.ts";
import { changeSource, source } from "../support/find.ts";
import { later, PageClock } from "../support/page-clock.ts";
import { captureText } from "#workbench/app/capture/capture.text.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { timelineText, timeText } from "#workbench/app/timeline/time.text.ts";

test.use({ hasTimeline: true });

const { link } = shareText;

/** Two seconds of a calm cluster. */
const calm = (): readonly string[] =>
  Array.from({ length: 4 }, () => [later(500), ...heartbeats()]).flat();

test("a link carries title and time range, and plays it again and again elsewhere", async ({
  page,
  context,
  raftglass,
  another,
  exporter,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await raftglass.open(exporter.address);
  await expect(page.getByRole("button", { name: captureText.record, exact: true })).toBeVisible();

  // A while of it, so that it can be seen again.
  exporter.send(...calm(), ...takeover(), later(1_500), ...takeover().slice(-1));
  await expect(raftglass.health).toContainText("node-2 leads");
  const panel = await share(page);
  await panel.getByRole("textbox", { name: shareText.name }).fill("node-2 took <over> 🎉");
  await panel.getByRole("button", { name: link.copy }).click();
  await expect(page.getByRole("status").filter({ hasText: link.copied })).toBeVisible();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toContain("#recording=");
  expect(copied).not.toContain("exporter");
  const { attempts } = exporter;

  await another.page.goto(copied);
  await expect(another.hosts).toHaveValue("node-2 took <over> 🎉");
  await another.tab(pageText.panels.titles.nodes);
  await expect(another.names).toHaveCount(5);

  // It opens at the takeover, and once it plays, it begins anew after its end.
  await expect(another.health).toContainText("node-2 leads");
  await another.page.getByRole("button", { name: timeText.play, exact: true }).click();
  const clock = new PageClock(another.page);
  await clock.stop();

  for (const leads of ["node-2 leads", "node-1 leads"]) {
    await expect(async () => {
      await clock.pass(1_000);
      await expect(another.health).toContainText(leads, { timeout: 200 });
    }).toPass({ intervals: [0] });
  }

  expect(exporter.attempts).toBe(attempts);
});

test("a marked time range has its own title, whatever happened since", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await raftglass.complete();
  exporter.send(...calm());
  exporter.beat(500);
  await expect.poll(() => raftglass.records()).toBeGreaterThan(32);
  const timeline = page.getByRole("slider", { name: timelineText.label });
  await timeline.press("b");
  for (let step = 0; step < 3; step++) await timeline.press("ArrowLeft");
  await timeline.press("b");
  exporter.send(...takeover());
  await page.getByRole("button", { name: timeText.goLive }).first().click();
  await expect(raftglass.health).toContainText("node-2 leads");
  const panel = await share(page);
  await expect(panel.getByRole("textbox", { name: shareText.name })).toHaveValue("node-1 leads");
});

test("a time range that is too long for a link says so at once, and offers the file", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await expect(page.getByRole("button", { name: captureText.record, exact: true })).toBeVisible();

  // Random data does not compress.
  const noise = Array.from({ length: 200 }, () => randomBytes(100).toString("hex"));
  exporter.send(...noise.map((kind) => event(UUIDS[0] ?? "", UUIDS[1] ?? "", kind)));
  await expect.poll(() => raftglass.records()).toBeGreaterThan(200);
  const panel = await share(page);
  await expect(panel.getByText(/too long for a link .* a link holds 8\.0 kB/)).toBeVisible();
  await expect(panel.getByRole("button", { name: link.copy })).toBeHidden();
  const coming = page.waitForEvent("download");
  await panel.getByRole("button", { name: shareText.replay.save }).click();
  expect((await coming).suggestedFilename()).toBe("raftglass-replay.html");

  const { download } = await saved(page, "data", shareText.data.recording);
  await changeSource(page);
  await page.getByLabel("Recording").setInputFiles(await download.path());
  await expect(source(page)).toContainText("recording");
});

test("the last seconds stay until they are chosen again", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("live");
  await clock.pass(12_000);
  const panel = await share(page);
  const { titles } = shareText.timeRange;
  const range = panel.getByText(/^\d\d:\d\d:\d\d to /);
  const opened = (await range.textContent()) ?? "";

  const records = await raftglass.records();
  exporter.send(...calm());
  await expect.poll(() => raftglass.records()).toBeGreaterThan(records);
  await clock.pass(12_000);
  await expect(range).toHaveText(opened);
  await expect(panel.getByRole("button", { pressed: true })).toHaveText(titles.recent);

  await panel.getByRole("button", { name: titles.recent }).click();
  await expect(range).not.toHaveText(opened);
});

test("the last seconds take in a later election, and then stay", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("live");
  await clock.pass(12_000);
  const panel = await share(page);
  const title = panel.getByRole("textbox", { name: shareText.name });
  const range = panel.getByText(/^\d\d:\d\d:\d\d to /);

  exporter.send(...calm(), nodechange("update", node(1, "inactive")));
  await expect(raftglass.health).toContainText("No leader");
  await clock.pass(2_000);
  await expect(title).toHaveValue(/^node-1 went down/);

  exporter.send(
    nodechange("update", node(2, "candidate")),
    nodechange("update", node(2, "leader")),
  );
  await expect(raftglass.health).toContainText("node-2 leads");
  await clock.pass(4_000);
  const withElection = (await range.textContent()) ?? "";

  await clock.pass(12_000);
  await expect(title).toHaveValue(/^node-1 went down: no leader for/);
  await expect(range).toHaveText(withElection);
});

test("an image shows the present, though the last seconds stay", async ({
  page,
  clock,
  raftglass,
  exporter,
}) => {
  const caption = async (): Promise<string> => {
    const svg = (await saved(page, "image", shareText.image.graphSvg)).bytes.toString();
    return svg.slice(svg.indexOf('class="caption"'));
  };

  await raftglass.open(exporter.address);
  await expect(raftglass.badge).toHaveText("live");
  await clock.pass(12_000);
  const panel = await share(page);
  const title = panel.getByRole("textbox", { name: shareText.name });
  const range = panel.getByText(/^\d\d:\d\d:\d\d to /);
  const ofRange = await title.inputValue();
  expect(await caption()).toContain(ofRange);

  exporter.send(...calm(), ...takeover());
  await expect(raftglass.health).toContainText("node-2 leads");
  await clock.pass(2_000);
  const present = await caption();
  expect(present).toContain("node-2 leads");
  expect(present).not.toContain(ofRange);

  await clock.pass(4_000);
  await title.fill("What I see");
  expect(await caption()).toMatch(/What I see.*node-2 leads/s);

  await test.step("a range with a typed title stays even at an election", async () => {
    const titled = (await range.textContent()) ?? "";
    const election = [node(2, "inactive"), node(3, "candidate"), node(3, "leader")];
    exporter.send(...election.map((changed) => nodechange("update", changed)));
    await expect(raftglass.health).toContainText("node-3 leads");
    await clock.pass(4_000);

    expect(await caption()).toMatch(/What I see.*node-3 leads/s);
    await expect(range).toHaveText(titled);
  });
});

test("the first seconds grow with the live view, until they have a title", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  exporter.beat(500);
  const panel = await share(page);
  await expect(panel).toBeFocused();
  const { titles } = shareText.timeRange;
  const range = panel.getByText(/^\d\d:\d\d:\d\d to /);
  const chosen = panel.getByRole("button", { pressed: true });
  await expect(chosen).toHaveText(titles.recent);
  await expect(range).not.toHaveText((await range.textContent()) ?? "");
  await panel.getByRole("textbox", { name: shareText.name }).fill("What I have seen");
  await expect(chosen).toHaveText(titles.marked);
  const held = (await range.textContent()) ?? "";
  const records = await raftglass.records();
  exporter.send(...calm());
  await expect.poll(() => raftglass.records()).toBeGreaterThan(records + 40);
  await expect(range).toHaveText(held);

  // Esc closes the panel, and the focus goes back to the button that opened it.
  await page.keyboard.press("Escape");
  await expect(sharePanel(page)).toBeHidden();
  await expect(page.getByRole("button", { name: /^Share/ }).first()).toBeFocused();
});
