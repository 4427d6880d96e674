/** What is shared has no line and no text of a message, unless the viewer asks for them. */
import { expectAccessible } from "../support/axe.ts";
import { expect, test } from "../support/fixtures.ts";
import { closeShare, copied, outputsOf, share, svgOf } from "../support/saving.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { PRINTED_SECRETS } from "#tests/support/core/printed-secrets.ts";
import { SEED } from "#tests/support/core/seed.ts";
import { seededRandom } from "#tests/support/core/seeded-random.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { LOG_WITH_SECRETS, WRITES_WITH_SECRETS } from "#tests/support/core/unknown-secrets.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { sequenceOf } from "../support/sequence.ts";
import { later } from "../support/page-clock.ts";
import { UUIDS, event, nodechange } from "../support/wire.ts";

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

const WRITES = WRITES_WITH_SECRETS.slice(1).map((frame) =>
  frame.replace("birch", UUIDS[1] ?? "").replace("ash", UUIDS[0] ?? ""),
);
const PLANTED = seededRandom(SEED).oneOf(PRINTED_SECRETS).replaceAll("§", "x1MADEUPKEYzQzQzQzQ");
const JOURNAL = [
  ["info", "8e9e05c52164694d became leader at term 2"],
  ["fatal", "discovery failed", `https://root:MADEUPKEY@10.0.0.9:2379 is on fire: ${PLANTED} bad`],
].map(([level, msg, error], second) =>
  JSON.stringify({
    _HOSTNAME: "a",
    _CMDLINE: "etcd MADEUPKEY",
    MESSAGE: JSON.stringify({ level, ts: `2026-01-05T10:00:0${second}.123Z`, msg, error }),
  }),
);
const LOG = { name: "a.json", mimeType: "text/plain", buffer: Buffer.from(JOURNAL.join("\n")) };
const SOURCES = [
  ["a journal", LOG, "is on fire"],
  ["an older recording", "tests/fixtures/recordings/raw-evidence.ndjson", "raft.db: no space left"],
] as const;

for (const [name, file, words] of SOURCES) {
  test(`the lines of ${name} are shown, left out, or shared without secrets`, async ({
    page,
    plain,
  }) => {
    await plain.open();
    await page.getByLabel(startText.recording.input).setInputFiles(file);
    const panel = await share(page);
    await panel.getByRole("button", { name: shareText.timeRange.titles.all, exact: true }).click();
    const quoted = panel.getByText(/^Show \d+ quoted log line/);
    await expect(quoted).toHaveCount(0);

    const bare = await outputsOf(page);
    expect(bare.findIndex((text) => text.includes(words) || text.includes("MADEUPKEY"))).toBe(-1);
    expect(bare.findIndex((text) => !/crashed|disk is full/.test(text))).toBe(-1);

    await panel.getByRole("checkbox").check();
    await quoted.click();
    await expect(panel.getByRole("list")).toContainText(words);
    await expect(panel.getByRole("listitem").first()).toBeInViewport({ ratio: 0.9 });
    await expectAccessible(page, 100, "the shared lines");

    const outputs = await outputsOf(page);
    expect(outputs.findIndex((text) => /MADEUPKEY|_CMDLINE/.test(text))).toBe(-1);
    expect(outputs.slice(1).findIndex((text) => !text.includes(words))).toBe(-1);
  });
}

test("logs with unknown secrets are shared with their places only", async ({ page, plain }) => {
  await plain.open();
  const file = {
    name: "consul.log",
    mimeType: "text/plain",
    buffer: Buffer.from(LOG_WITH_SECRETS),
  };
  await page.getByLabel(startText.recording.input).setInputFiles(file);
  await expect((await share(page)).getByRole("checkbox")).not.toBeChecked();

  const outputs = await outputsOf(page);
  expect(outputs.join()).not.toContain("FAKE");
  const [link, report] = outputs.slice(-2);
  expect(link).toContain("consul.log");
  expect(report).toMatch(/no leader.*consul\.log:6/s);
});

test("a test's commands are shared as hashes", async ({ page, plain }) => {
  const lines = [
    { members: ["S1", "S2", "S3"] },
    { node: "S1", role: "leader", term: 1 },
    ...["S1", "S2"].map((node) => ({ node, applied: 1, command: `put FAKE-${node}` })),
  ];
  const buffer = Buffer.from(lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  await plain.open();
  await page
    .getByLabel(startText.recording.input)
    .setInputFiles({ name: "run.txt", mimeType: "text/plain", buffer });
  const panel = await share(page);
  await panel.getByRole("button", { name: shareText.timeRange.titles.all, exact: true }).click();

  const outputs = await outputsOf(page);
  expect(outputs.join()).not.toContain("FAKE");
  expect(outputs[0]).toContain("Different commands applied at one index");
  await panel.getByRole("checkbox").check();
  expect((await outputsOf(page))[0]).toContain("FAKE-S2");
});

test("a stream's messages are shared by their kinds, and stay whole in the viewer's page", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.open(exporter.address);
  await expect(raftglass.health).toContainText("leads");
  exporter.beat(200, () => WRITES);
  await raftglass.tab(pageText.panels.titles.events);
  await expect(page.getByText(/FAKE-details/).first()).toBeVisible();

  const outputs = await outputsOf(page);
  const graph = await svgOf(page, shareText.image.graphSvg);
  expect([...outputs, graph].join()).not.toMatch(/FAKE|db\/pr/);
  expect(outputs.slice(2, 5).filter((text) => !text.includes("write-request …"))).toEqual([]);
  expect(graph).toContain("write-request");

  await (await share(page)).getByRole("checkbox").check();
  expect(await svgOf(page, shareText.image.graphSvg)).toContain("write-request db/pr");
  const whole = (await outputsOf(page)).slice(2, 5);
  expect(whole.filter((text) => !/FAKE-details.*FAKE-payload/s.test(text))).toEqual([]);
});

test("values in kinds and states are cut everywhere, and the panel says which", async ({
  page,
  raftglass,
  exporter,
}) => {
  const [first = "", second = "", third = ""] = UUIDS;
  await raftglass.visit(`?exporter=${exporter.address}&view=both`);
  await expect(raftglass.health).toContainText("leads");
  exporter.send(nodechange("update", { uuid: third, state: "inactive|FAKE refused" }));
  exporter.beat(200, () => [event(second, first, "auth FAKE")]);
  await expect(page.getByText("auth FAKE").first()).toBeVisible();

  const note = (await share(page)).getByRole("note");
  await expect(note).toContainText(/"FAKE refused" and "auth FAKE".*hyphenated/);
  await expect(note).toBeInViewport({ ratio: 0.9 });
  expect((await outputsOf(page)).join()).not.toContain("FAKE");

  const { graphSvg, sequenceSvg } = shareText.image;
  const images = [await svgOf(page, graphSvg), await svgOf(page, sequenceSvg)];
  await sequenceOf(page).fold.uncheck();
  images.push(await svgOf(page, sequenceSvg));
  expect(images.join()).not.toContain("FAKE");
  expect(images.map((svg) => svg.includes("auth α"))).toEqual([true, true, true]);

  await (await share(page)).getByRole("checkbox").check();
  await expect(note).toBeHidden();
});

test("images of the sequence and of slow motion name messages by their kinds", async ({
  page,
  raftglass,
  exporter,
  another,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const [first = "", second = "", ...voters] = UUIDS;
  await raftglass.visit(`?exporter=${exporter.address}&view=diagram`);
  await expect(raftglass.health).toContainText("leads");
  exporter.send(
    nodechange("update", { uuid: first, state: "inactive" }),
    later(500),
    nodechange("update", { uuid: second, state: "candidate" }),
    ...voters.map((voter) => event(second, voter, "canvass k=FAKE")),
    later(500),
    event(voters[0] ?? "", second, "aye FAKE"),
    later(500),
    nodechange("update", { uuid: second, state: "leader" }),
  );
  await expect(raftglass.health).toContainText("node-2 leads");

  const expectKindsOnly = async (...formats: string[]): Promise<void> => {
    for (const format of formats) {
      const box = (await share(page)).getByRole("checkbox");
      await box.check();
      expect(await svgOf(page, format)).toContain("FAKE");
      await box.uncheck();
      const svg = await svgOf(page, format);
      expect(svg).toMatch(/canvass|aye/);
      expect(svg).not.toContain("FAKE");
    }
    await closeShare(page);
  };

  const { sequenceSvg, graphSvg } = shareText.image;
  const election = await svgOf(page, graphSvg);
  expect(election).toContain(">aye α<");
  expect(election).not.toContain("FAKE");

  await expectKindsOnly(sequenceSvg);
  const fold = sequenceOf(page).fold;
  await fold.uncheck();
  await expectKindsOnly(sequenceSvg);
  await fold.check();

  await raftglass.summary.getByRole("button", { name: slowMotionText.watch, exact: true }).click();
  const sentence = page.locator(".step-sentence");
  await expect(async () => {
    await page.keyboard.press("ArrowRight");
    await expect(sentence).toContainText("“canvass k=FAKE”", { timeout: 500 });
  }).toPass();
  await expectKindsOnly(sequenceSvg, graphSvg);

  await another.page.goto(await copied(page, shareText.link.copy));
  await expect(another.page.locator(".step-sentence")).toContainText("“canvass k=α…”");
});
