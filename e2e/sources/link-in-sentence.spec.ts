/** A link opens with the full stop or bracket of the sentence that it was copied from. */
import { readFileSync } from "node:fs";
import { copyFile } from "node:fs/promises";
import { deflateRawSync } from "node:zlib";
import { accessText } from "#workbench/app/access/access.text.ts";
import { exerciseText } from "#classroom/app/exercises/exercises.text.ts";
import { sequenceText } from "#workbench/app/sequence/sequence.text.ts";
import { RUN } from "../support/classroom.ts";
import { CAPTURE, Command } from "../support/command.ts";
import { expect, test } from "../support/fixtures.ts";

test.use({ expected: /status of 401/ });

const FIRST_LINES = readFileSync(CAPTURE, "utf8").split("\n").slice(0, 30).join("\n");
const SERVED = "?recording=recordings/five-nodes-three-crashes.ndjson";

test("each kind of link opens", async ({ page, raftglass, exporter }) => {
  const playground = page.getByRole("button", { name: "Crash node-1", exact: true });
  const leader = raftglass.health.filter({ hasText: /leads|No leader for/ });
  const lesson = page.locator(".lesson");

  for (const [link, sign, shown] of [
    [`#recording=${deflateRawSync(FIRST_LINES).toString("base64url")}`, ".", leader],
    [SERVED, ").", leader],
    [`?exporter=${exporter.address}`, ",", leader],
    [`#run=${RUN}`, ")", playground],
    [`${SERVED}&view=diagram`, ".", page.locator("#sequence")],
    ["#lesson=election/votes", ">", lesson],
    ["?lecture=election/votes", "]", lesson],
    ["#exercise=two-leaders", ".", page.getByRole("region", { name: exerciseText.label })],
  ] as const) {
    await page.goto("about:blank");
    await raftglass.visit(link + sign);
    await expect(shown, link).toBeVisible();
    expect(decodeURIComponent(page.url()).endsWith(sign), link).toBe(false);
  }

  await test.step("also in a tab that has the page open", async () => {
    await raftglass.visit("#lesson=election/votes).");
    await expect(lesson).toBeVisible();
    await expect(page).toHaveURL(/#lesson=election\/votes$/);
  });
});

test("a printed link opens, in the page, its dialog and a command", async ({
  page,
  raftglass,
  another,
  exporter,
}) => {
  const relay = await Command.start("relay", exporter.address, "--port=0", "--export-port=0");
  await page.goto(`${relay.page}).`);
  await expect(raftglass.badge).toHaveText("live");
  await page.goto(`${relay.bareAddress}).`);
  await expect(raftglass.badge).toHaveText("live");
  await another.open(`${relay.stream}.`);
  await expect(another.badge).toHaveText("live");
  await another.hosts.fill(`ws://${exporter.address}/other).`);
  await another.hosts.press("Enter");
  await expect.poll(() => exporter.path).toMatch(/^\/other(\?|$)/);
  expect((await Command.run("status", `${relay.stream}).`, "--for=1")).out).toContain("node-1");

  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await page.getByRole("textbox", { name: accessText.field }).fill(`${relay.page}.`);
  await page.keyboard.press("Enter");
  await expect(raftglass.badge).toHaveText("live");
  await relay.stop();
});

test("a search, a password and a file's name keep their last dot", async ({
  page,
  raftglass,
  exporter,
}, info) => {
  const search = page.getByRole("searchbox", { name: sequenceText.search });
  await raftglass.visit(`${SERVED}&find=10.0.`);
  await expect(search).toHaveValue("10.0.");
  await search.fill("10.1.");
  await expect(page).toHaveURL(/find=10\.1\./);
  await page.goto(`${page.url()}.`);
  await expect(search).toHaveValue("10.1.");

  await raftglass.open(`ws://${exporter.address}/?token=secret.`);
  await expect.poll(() => exporter.path).toContain("token=secret.&");

  await copyFile(CAPTURE, info.outputPath("run."));
  const shown = await Command.start(info.outputPath("run."), "--port=0", "--no-token");
  await page.goto(shown.page);
  await expect(raftglass.health).toContainText("leads");
  await page.reload();
  await expect(raftglass.health).toContainText("leads");
  await shown.stop();
});
