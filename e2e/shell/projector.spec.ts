/** The projector view of a live cluster, and the wake lock that it shares with the classroom. */
import type { Page } from "@playwright/test";
import { headerText } from "#workbench/app/header/header.text.ts";
import { axeFinds } from "../support/axe.ts";
import { RUN } from "../support/classroom.ts";
import { Command } from "../support/command.ts";
import { DemoStage } from "../support/demo-stage.ts";
import { expect, test } from "../support/fixtures.ts";
import { overflowOf } from "../support/overflow.ts";
import { FIVE, state } from "../support/wire.ts";

test.use({ hasPanel: false, viewport: { width: 1280, height: 720 } });

/** A browser without a screen grants no lock. This one does, and lists each call on `<html>`. */
async function grantWakeLocks(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const calls: string[] = [];
    const note = (call: string): Promise<void> => {
      calls.push(call);
      document.documentElement.dataset["locks"] = calls.join(" ");
      return Promise.resolve();
    };
    const request = (type: string) => note(type).then(() => ({ release: () => note("released") }));
    Object.defineProperty(navigator, "wakeLock", { value: { request } });
  });
}

function setHidden(page: Page, isHidden: boolean): Promise<void> {
  return page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, isHidden);
}

test("Projector enlarges the live view, and keeps the screen awake", async ({
  page,
  raftglass,
  exporter,
}) => {
  const lastEntries = [{ index: 1, term: 1, kind: "write", label: "x = 7" }];
  const raft = { term: 1, lastLogIndex: 1, lastLogTerm: 1, commitIndex: 1, lastEntries };
  exporter.greeting = [state(...FIVE.map((node) => ({ ...node, raft })))];
  await grantWakeLocks(page);
  await raftglass.open(exporter.address);
  await page.getByRole("banner").getByRole("button", { name: headerText.more.name }).click();
  await page.getByRole("menuitemcheckbox", { name: headerText.more.projector }).click();
  await expect(page).toHaveURL(/projector/);
  const name = page.locator(".entry-cell > small").last();
  await expect(name).toHaveCSS("font-size", /^2\d[.p]/);
  await expect(name).toBeInViewport();
  expect(await axeFinds(page)).toEqual([]);
  const root = page.locator("html");
  await setHidden(page, true);
  await setHidden(page, false);
  await expect(root).toHaveAttribute("data-locks", "screen released screen");
  await page.keyboard.press("Shift+P");
  await expect(root).toHaveCSS("font-size", "16px");
  await expect(root).toHaveAttribute("data-locks", "screen released screen released");
});

test("a lesson on a projector keeps the screen awake", async ({ page, server }) => {
  await grantWakeLocks(page);
  await page.goto(`${server.page}?projector#lesson=election`);
  await expect(page.locator("html")).toHaveAttribute("data-locks", "screen");
});

const HALLS = [
  { width: 1_024, height: 768 },
  { width: 1_280, height: 720 },
  { width: 1_920, height: 1_080 },
];

/** The sizes in the graph or in the classroom's ring, in CSS pixels. */
function sizesIn(page: Page): Promise<Readonly<Record<string, number>>> {
  return page.evaluate(() => {
    const fontOf = (selector: string, within: ParentNode = document): number => {
      const element = within.querySelector(selector);
      return element ? Number.parseFloat(getComputedStyle(element).fontSize) : 0;
    };

    const servers = Array.from(document.querySelectorAll(".ring-server"), (server) => {
      const { x, y, width } = server.getBoundingClientRect();
      return {
        x,
        y,
        radius: width / 2,
        name: fontOf(".server-name", server),
        value: fontOf(".stored-value"),
      };
    });

    const discs = servers.length > 0 ? servers : window.raftglass.discs;
    const unit = servers.length > 0 ? 1 : fontOf("html") / 16;
    const all = (key: keyof (typeof discs)[number]) => discs.map((disc) => disc[key] * unit);
    const disc = 2 * Math.min(...all("radius"));
    const span = (key: "x" | "y"): number => Math.max(...all(key)) - Math.min(...all(key)) + disc;

    return {
      ring: span("x") * span("y"),
      disc,
      name: Math.max(...all("name")),
      value: Math.max(...all("value")),
    };
  });
}

/** Waits until the picture has followed a change of the window. */
async function settledSizes(page: Page): Promise<Readonly<Record<string, number>>> {
  const seen: string[] = [];
  await expect(async () => {
    await page.evaluate(() => new Promise(requestAnimationFrame));
    seen.unshift(JSON.stringify(await sizesIn(page)));
    expect(seen[0]).toBe(seen[2]);
  }).toPass({ intervals: [100] });
  return sizesIn(page);
}

async function expectLargerInEveryHall(page: Page, key: string): Promise<void> {
  for (const hall of HALLS) {
    await page.setViewportSize(hall);
    const usual = await settledSizes(page);
    await page.keyboard.press(key);
    const projected = await settledSizes(page);
    for (const [part, size] of Object.entries(usual)) {
      expect.soft(projected[part], `${part} at ${hall.width}`).toBeGreaterThan(1.03 * size);
    }
    expect(await overflowOf(page)).toEqual([0, 0]);
    await page.keyboard.press(key);
  }
}

test.describe("the ring, its names and its values grow, and nothing scrolls", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });

  test("in the demo, calm and split", async ({ page }) => {
    const command = await Command.start("demo", "--no-chaos", "--port=0", "--export-port=0");
    try {
      const stage = new DemoStage(page, command.page);
      await stage.open();
      await stage.endScript();
      await expectLargerInEveryHall(page, "Shift+P");
      await stage.press("Split");
      await expect(stage.raftglass.health).toContainText("Two leaders");
      await expectLargerInEveryHall(page, "Shift+P");
    } finally {
      await command.stop();
    }
  });

  for (const [name, hash] of [
    ["the playground", `#run=${RUN}`],
    ["a lesson with crashed servers", "#lesson=replication/two-down/question"],
  ]) {
    test(`in ${name}`, async ({ page, server }) => {
      await page.goto(`${server.page}${hash}`);
      await expect(page.locator(".stored-value").first()).toBeVisible();
      await expectLargerInEveryHall(page, "p");
    });
  }
});

test("a long sentence keeps off the top edge, and a request takes one line", async ({ page }) => {
  const command = await Command.start("demo", "--no-chaos", "--port=0", "--export-port=0");
  try {
    const stage = new DemoStage(page, command.page);
    await stage.open();
    await stage.endScript();
    await page.setViewportSize({ width: 1_920, height: 1_080 });
    await page.keyboard.press("Shift+P");
    const { row } = await stage.write("no answer", "More", "Crash followers and write");
    await expect(stage.sentence).toContainText("got no answer");
    expect((await stage.sentence.locator("> p").boundingBox())?.y).toBeGreaterThanOrEqual(10);

    const told = row.getByText(/no answer|not committed/);
    await expect(told).toHaveCount(2);

    for (const hall of HALLS) {
      await page.setViewportSize(hall);
      await expect.poll(() => told.evaluateAll(countLines)).toEqual([1, 1]);
    }
  } finally {
    await command.stop();
  }
});

function countLines(elements: Element[]): readonly number[] {
  return elements.map((element) =>
    Math.round(element.clientHeight / Number.parseFloat(getComputedStyle(element).lineHeight)),
  );
}
