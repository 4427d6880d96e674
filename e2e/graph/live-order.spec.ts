/** An election of a few milliseconds is drawn cause before effect, while the truth waits for nothing. */
import type { Page } from "@playwright/test";
import { shareText } from "#workbench/app/share/export.text.ts";
import { toldWin } from "#tests/support/core/wins.ts";
import { EmbeddingPage, pageServer } from "../support/embedding-page.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { saved, share } from "../support/saving.ts";
import { SUB_FOLDER } from "../support/servers.ts";
import { FIVE, UUIDS, event, node, nodechange, state } from "../support/wire.ts";

declare const window: {
  readonly raftglass: { plates: readonly string[]; details: Record<string, string> };
  painted: string[];
};

const [OLD = "", NEW = "", ...VOTERS] = UUIDS;

const CRASH = nodechange("update", node(1, "current|inactive"));
const ELECTION = [
  [
    nodechange("update", node(2, "candidate")),
    ...VOTERS.map((to) => event(NEW, to, "request-vote")),
  ],
  VOTERS.map((voter) => event(voter, NEW, "vote-granted")),
  [nodechange("update", node(2, "leader")), ...VOTERS.map((to) => event(NEW, to, "heartbeat"))],
];
const LIVE = [CRASH, later(1_000), ...ELECTION.flatMap((frames) => [...frames, later(1)])];

/** The election comes after 1 s, and the recording goes on for 4 s. */
const RECORDING = [
  '{"format":"raftglass-recording","version":1}',
  ...[
    [0, state(...FIVE)],
    [100, event(OLD, NEW, "heartbeat")],
    [100, CRASH],
    ...ELECTION.flat().map((frame, n) => [n === 0 ? 800 : 0.2, frame]),
    ...Array.from({ length: 8 }, () => [500, event(NEW, VOTERS[0]!, "heartbeat")]),
  ].map(([pauseMs, frame]) => JSON.stringify([pauseMs, "f", frame])),
].join("\n");

/** The winner as the graph shows it, such as “candidate, 2 of 5 votes”. */
const winner = (page: Page) => () =>
  page.evaluate(() => {
    const { details, plates } = window.raftglass;
    return [details["node-2"], ...plates.filter((text) => text.endsWith("votes"))].join(", ");
  });

/** Keeps every text that is painted on a canvas. */
function notePaintedTexts(): void {
  window.painted = [];
  for (const { prototype } of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D]) {
    // oxlint-disable-next-line typescript/unbound-method -- it is called on each context below
    const { fillText } = prototype;
    prototype.fillText = function (...args) {
      window.painted.push(args[0]);
      fillText.apply(this, args);
    };
  }
}

test.describe("live", () => {
  test.beforeEach(async ({ page, raftglass, exporter, clock }) => {
    await raftglass.showAtRest(exporter.address);
    await clock.stop();
    exporter.send(...LIVE, later(300));
    await expect(page.locator(".spoken-votes")).toHaveText(
      "node-3, node-4 and node-5 voted for node-2.",
    );
  });

  test("the ring fills one by one, and header and sentence wait for the crown", async ({
    page,
    raftglass,
    clock,
  }) => {
    await expect.poll(winner(page)).toBe("candidate, 1 of 5 votes");
    await expect(raftglass.summary).toContainText("node-2 is asking for votes");

    await clock.pass(1_550);
    for (const votes of [2, 3, 4]) {
      await clock.pass(200);
      await expect.poll(winner(page)).toBe(`candidate, ${votes} of 5 votes`);
    }

    await expect(raftglass.summary).toContainText("node-2 is asking for votes");
    await expect(raftglass.health).toContainText(/No leader.*4 of 5 voters up/);
    await expect(raftglass.health).not.toContainText("node-2 leads");
    await clock.pass(250);
    await expect.poll(winner(page)).toBe("leader, 4 of 5 votes");
    await expect(raftglass.summary).toContainText(`${toldWin("node-2")} with 4 of 5 votes`);
    await expect(raftglass.health).toContainText("node-2 leads");
  });

  test("a saved image has the true moment", async ({ page }) => {
    await expect.poll(winner(page)).toBe("candidate, 1 of 5 votes");
    const svg = (await saved(page, "image", shareText.image.graphSvg)).bytes.toString();
    expect(svg).toContain("4 of 5 votes");
    expect(svg).toContain("voted for");
    expect(svg).not.toContain("1 of 5 votes");
  });

  test("a crash is drawn at once", async ({ page, exporter }) => {
    await expect.poll(winner(page)).toBe("candidate, 1 of 5 votes");
    exporter.send(nodechange("update", node(5, "inactive")));
    await expect.poll(winner(page)).toBe("leader, 4 of 5 votes");
  });

  test("a paused picture is true", async ({ page }) => {
    await expect.poll(winner(page)).toBe("candidate, 1 of 5 votes");
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await expect.poll(winner(page)).toBe("leader, 4 of 5 votes");
  });

  test("a tab that comes back shows the true moment", async ({ page, raftglass }) => {
    await expect.poll(winner(page)).toBe("candidate, 1 of 5 votes");
    await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
    await expect.poll(winner(page)).toBe("leader, 4 of 5 votes");
    await expect(raftglass.summary).toContainText(toldWin("node-2"));
  });
});

test("an embedded recording gets the order, and its messages don't wait", async ({
  page,
  site,
}) => {
  const server = await pageServer();
  const embedding = new EmbeddingPage(page);
  await embedding.open(
    `http://127.0.0.1:${server.port}/`,
    `http://127.0.0.1:${site.port}${SUB_FOLDER}?embed`,
  );
  await embedding.ready();
  await embedding.say({ type: "load", recording: RECORDING, id: 1 });
  await embedding.answer(1);

  const frame = page.frames()[1]!;
  const pass = (ms: number) => frame.evaluate(`window.testClock.pass(${ms})`);
  const drawn = () => frame.evaluate(() => window.raftglass.details["node-2"]);
  await frame.evaluate("window.testClock.stop()");
  await embedding.say({ type: "seek", at: 900 }, { type: "play", id: 2 });
  await embedding.answer(2);
  await expect.poll(drawn).toBe("follower");
  await frame.evaluate(() => new Promise(requestAnimationFrame));

  await pass(500);
  await expect.poll(drawn).toBe("candidate");
  await expect
    .poll(async () => (await embedding.said("state")).at(-1)?.sentence)
    .toContain("node-2 leads");

  await pass(2_400);
  await expect.poll(drawn).toBe("leader");
  await server.close();
});

test("a video gets the order, even if the page reduces motion", async ({ page, plain }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.addInitScript(notePaintedTexts);
  await plain.open();
  const file = { name: "a.ndjson", mimeType: "text/plain", buffer: Buffer.from(RECORDING) };
  await page.getByLabel("Recording").setInputFiles(file);
  await expect(plain.badge).toHaveText("recording over");

  const panel = await share(page);
  await panel.getByRole("button", { name: shareText.timeRange.titles.all, exact: true }).click();
  await page.evaluate(() => window.painted.splice(0));
  await saved(page, "video");

  // The recording has a candidate for 2 ms, and the video for over a second.
  const painted = await page.evaluate(() => window.painted);
  expect(painted.join("\n")).toContain("node-2 became candidate");
});
