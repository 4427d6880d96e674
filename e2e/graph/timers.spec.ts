/** The rings of the election timers: the browser turns them, and the canvas sleeps. */
import type { Page } from "@playwright/test";
import { expect, test } from "../support/fixtures.ts";
import { distance } from "../support/raftglass.ts";
import { UUIDS } from "../support/wire.ts";

const [LEADER = "", FOLLOWER = ""] = UUIDS;
/** Long enough for a slow machine to look at it. */
const TIMEOUT_MS = 600_000;

function timer(share: number): string {
  const electionTimer = { timeoutMs: TIMEOUT_MS, leftMs: share * TIMEOUT_MS };
  const data = { action: "update", node: { uuid: FOLLOWER, electionTimer } };
  return JSON.stringify({ type: "nodechange", data });
}

/** Whether the ring turns, and how many hundredths of it are left. */
function ringOf(page: Page): Promise<string> {
  return page.locator(".election-timer").evaluate((ring) => {
    // The half that turns last ends with the timer.
    const half = ring.getAnimations({ subtree: true }).at(-1);
    const left = 1 - Number(half?.currentTime) / Number(half?.effect?.getComputedTiming().endTime);
    return `${half?.playState} ${Math.round(left * 10) * 10}`;
  });
}

test("a timer runs without a painted frame, and stands still in a pause", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.showAtRest(exporter.address);
  await expect(page.locator(".election-timer")).toHaveCount(0);
  await expect(page.getByText("election timer")).toHaveCount(0);
  exporter.send(timer(0.6));
  await expect.poll(() => ringOf(page)).toBe("running 60");
  await raftglass.idle();
  const { x = 0, y = 0, width = 0 } = (await page.locator(".election-timer").boundingBox()) ?? {};
  const middle = { x: x + width / 2, y: y + width / 2 };
  expect(distance(middle, await raftglass.pointOf(FOLLOWER))).toBeLessThan(1.5);

  const painted = await raftglass.frames();
  exporter.send(timer(0.9));
  await expect.poll(() => ringOf(page)).toBe("running 90");
  expect(await raftglass.frames()).toBe(painted);
  await expect(page.getByText("election timer")).toBeVisible();

  // While nodes move the ring is painted, and afterwards it is an element again.
  await raftglass.drag(FOLLOWER, -40, 20);
  await expect.poll(() => ringOf(page)).toBe("running 90");

  await raftglass.graph.focus();
  await page.keyboard.press("Space");
  await expect.poll(() => ringOf(page)).toBe("paused 90");
  await raftglass.idle();
  const paused = await raftglass.frames();
  exporter.send(timer(0.3));
  await page.evaluate(() => new Promise(requestAnimationFrame));
  expect([await ringOf(page), await raftglass.frames()]).toEqual(["paused 90", paused]);
});

test("with reduced motion a ring doesn't turn, and it goes when the stream ends", async ({
  page,
  raftglass,
  exporter,
}) => {
  await raftglass.showAtRest(exporter.address, { reducedMotion: "reduce" });
  exporter.send(timer(0.4));
  await expect.poll(() => ringOf(page)).toBe("paused 50");
  await exporter.kill();
  await expect(page.locator(".election-timer")).toHaveCount(0);
  await expect.poll(() => page.evaluate(() => document.getAnimations().length)).toBe(0);
});

test("a range of timeouts gives a ring with a dashed stretch, which only a reply fills", async ({
  page,
  raftglass,
  exporter,
}) => {
  const send = (type: string, data: object) => exporter.send(JSON.stringify({ type, data }));
  await raftglass.showAtRest(exporter.address);
  const raft = { electionTimeoutMinMs: TIMEOUT_MS / 2, electionTimeoutMaxMs: TIMEOUT_MS };
  send("nodechange", { action: "update", node: { uuid: FOLLOWER, raft } });
  send("event", { source: LEADER, target: FOLLOWER, details: "heartbeat" });
  await expect(page.getByText("election timer", { exact: true })).toBeVisible();
  await expect(page.locator(".election-timer")).toHaveCount(0);

  send("event", { source: FOLLOWER, target: LEADER, details: "heartbeat-reply" });
  await expect.poll(() => ringOf(page)).toBe("running 100");

  // The gaps cover the right half, which runs down last.
  const ring = await page.locator(".election-timer").boundingBox();
  const gaps = await page.locator(".election-timer path").evaluate((path: SVGPathElement) => {
    const { x, width } = path.getBBox();
    return { x, width };
  });
  expect(gaps.x / ring!.width).toBeCloseTo(0.5, 1);
  expect(gaps.width / ring!.width).toBeCloseTo(0.5, 1);
});
