/** The ring of votes, read from the canvas's pixels and from its text for screen readers. */
import type { Page } from "@playwright/test";
import { pattern, winSource } from "#tests/support/core/wins.ts";
import { Elections, uuidOf } from "../support/elections.ts";
import { expect, test } from "../support/fixtures.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { nodechange } from "../support/wire.ts";

test.use({ colorScheme: "light" });

/** The colours of the light theme that a ring has. */
const SIGNS: Readonly<Record<string, string>> = {
  "0,122,85": "granted",
  "255,255,255": "refused",
  "29,33,41": "notch",
};

/** Names the five segments of a member's ring, clockwise, with the notch between them. */
async function ringOf({ canvas }: Raftglass, member: number): Promise<string> {
  const colors = await canvas.evaluate((element: HTMLCanvasElement, uuid) => {
    const { x = 0, y = 0 } = window.raftglass.placeOf(uuid) ?? {};
    const [radius = 0] = window.raftglass.ringRadii;

    const colorAt = (fifths: number): string => {
      const angle = (2 * Math.PI * fifths) / 5;
      const image = element
        .getContext("2d")
        ?.getImageData(x + radius * Math.sin(angle), y - radius * Math.cos(angle), 1, 1);
      return image?.data.slice(0, 3).join() ?? "";
    };

    // The middle of a segment has its tick or bar.
    return [0, 1, 2, 3, 4].map((n) => ({ segment: colorAt(n + 0.25), end: colorAt(n + 1) }));
  }, uuidOf(member));

  return colors
    .map(({ segment, end }) => `${SIGNS[segment] ?? "open"}${SIGNS[end] === "notch" ? " |" : ""}`)
    .join(" ");
}

/** Whether the member's timer can be seen: the page looks different without it. */
async function showsTimer(raftglass: Raftglass, member: number): Promise<boolean> {
  const { page } = raftglass;
  const { x, y } = await raftglass.pointOf(uuidOf(member));
  const [radius = 0] = await page.evaluate(() => window.raftglass.ringRadii);
  const clip = { x, y, width: 1.3 * radius, height: 1 };
  const before = await page.screenshot({ clip });
  await page
    .locator(".election-timers")
    .evaluate((layer: HTMLElement) => layer.style.setProperty("opacity", "0"));
  return !before.equals(await page.screenshot({ clip }));
}

const spoken = (page: Page) => page.locator(".ring-texts");

for (const hasExtensions of [true, false]) {
  test.describe(hasExtensions ? "with terms and timers" : "without extensions", () => {
    const votes = new Elections(5, hasExtensions);

    test.beforeEach(async ({ raftglass, exporter, clock }) => {
      exporter.greeting = [votes.calm()];
      await raftglass.showAtRest(exporter.address);
      await clock.stop();
      exporter.send(...votes.wait(), votes.become(1, "inactive"));
    });

    test("a winner's votes reach the notch, and stay for a few seconds", async ({
      page,
      raftglass,
      exporter,
    }) => {
      exporter.send(...votes.stand(2), ...votes.grant(3, 2), ...votes.wait());
      await expect.poll(() => ringOf(raftglass, 2)).toBe("granted granted open | open open");
      if (hasExtensions) expect(await showsTimer(raftglass, 2)).toBe(true);
      await expect(
        page.locator(".legend-recent").getByText("votes", { exact: true }),
      ).toBeVisible();
      exporter.send(...votes.grant(4, 2), votes.become(2, "leader"), ...votes.wait());
      await expect.poll(() => ringOf(raftglass, 2)).toBe("granted granted granted | open open");
      await expect(spoken(page)).toHaveText(
        "node-2: 3 of 5 votes; a majority is 3. node-3 voted for node-2. node-4 voted for node-2.",
      );
      await expect(page.locator(".spoken-votes")).toHaveText("node-3 and node-4 voted for node-2.");
      exporter.send(...votes.wait(), ...votes.wait(), ...votes.wait());
      await expect(spoken(page)).toBeEmpty();

      await raftglass.summary.getByRole("button", { name: /slow motion/i }).click();
      await page.locator(".step-strip").getByRole("button").last().click();
      await expect.poll(() => ringOf(raftglass, 2)).toBe("granted granted granted | open open");
    });

    test("in a split vote, neither ring reaches the notch", async ({
      page,
      raftglass,
      exporter,
    }) => {
      exporter.send(
        ...votes.stand(2),
        ...votes.stand(3),
        ...votes.grant(4, 2),
        ...votes.grant(5, 3),
      );

      exporter.send(votes.refuse(3, 2), votes.refuse(5, 2), votes.refuse(2, 3), ...votes.wait());
      exporter.send(...votes.wait());
      await expect.poll(() => ringOf(raftglass, 2)).toBe("granted granted open | refused refused");
      await expect.poll(() => ringOf(raftglass, 3)).toBe("granted granted open | open refused");
      await expect(spoken(page)).toContainText("node-3: 2 of 5 votes, 1 refused");
    });

    test("a candidate without a majority keeps its ring, which isn't painted again", async ({
      page,
      raftglass,
      exporter,
    }) => {
      exporter.send(votes.become(3, "inactive"), votes.become(4, "inactive"));
      exporter.send(...votes.stand(2), ...votes.grant(5, 2));
      for (let n = 0; n < 35; n++) exporter.send(...votes.wait());

      // After a minute the labels stop counting seconds, so nothing in the picture changes.
      await expect
        .poll(() => page.evaluate(() => window.raftglass.details["node-1"]))
        .toMatch(/1\smin/);
      await expect.poll(() => ringOf(raftglass, 2)).toBe("granted granted open | open open");
      await raftglass.idle();
      const painted = await raftglass.frames();

      exporter.send(
        nodechange("update", { uuid: uuidOf(2), addr: "10.0.0.99:1" }),
        ...votes.wait(),
      );

      await expect(raftglass.row("node-2")).toContainText("10.0.0.99");
      await raftglass.idle();
      expect(await raftglass.frames()).toBe(painted);
      await expect(spoken(page)).toHaveText(
        "node-2: 2 of 5 votes; a majority is 3. node-5 voted for node-2.",
      );
    });
  });
}

test("a lesson draws the same ring, and shows the notch once it has asked for it", async ({
  page,
  plain,
}) => {
  await plain.visit("#lesson=election/votes");
  const ring = page.locator(".vote-ring");
  await expect(ring.locator("[data-part=open]")).toHaveCount(4);
  await expect(ring.locator("[data-part=notch]")).toHaveCount(0);
  await expect(
    page.getByRole("img", { name: "S2: candidate, term 1, 1 of 5 votes" }),
  ).toBeVisible();
  await page.getByRole("button", { name: "Show the answer" }).click();
  await expect(ring.filter({ has: page.locator("[data-part=notch]") })).toHaveText("3/5");
  await expect(ring).toHaveCount(0);
});

test.describe("on a projector", () => {
  test.use({ hasPanel: false, viewport: { width: 1_280, height: 720 } });

  test("the sentence keeps its size when it grows and gets a button", async ({
    raftglass,
    exporter,
    clock,
  }) => {
    const votes = new Elections(5, false);
    const sentence = raftglass.summary.getByRole("paragraph");
    exporter.greeting = [votes.calm()];
    await raftglass.visit(`?projector&exporter=${encodeURIComponent(exporter.address)}`);
    await expect(raftglass.health).toContainText("leads");
    await clock.stop();
    exporter.send(...votes.wait(), votes.become(3, "inactive"), ...votes.wait());
    exporter.send(votes.become(1, "inactive"), ...votes.stand(2), ...votes.wait());
    await expect(sentence).toContainText("asking for votes");
    const size = await sentence.evaluate((element) => getComputedStyle(element).fontSize);
    exporter.send(...votes.grant(4, 2), ...votes.grant(5, 2), votes.become(2, "leader"));
    exporter.send(...votes.wait());
    await expect(sentence).toHaveText(pattern`^${winSource("node-2")}.*tolerates no more failures`);
    await expect(raftglass.summary.getByRole("button", { name: /slow motion/i })).toBeVisible();
    await expect(sentence).toHaveCSS("font-size", size);
  });
});

test("slow motion's legend explains the vote request that flies", async ({ page, plain }) => {
  await plain.visit("?election=pfsd");
  await expect(page.locator(".legend-recent").getByText("request-vote")).toBeVisible();
});

test.describe("beside the ballot table", () => {
  test.use({ hasPanel: false, viewport: { width: 1_920, height: 1_080 } });

  test("a refusal is in the legend only while the table is away, and the graph stays put", async ({
    page,
    raftglass,
    exporter,
  }) => {
    const votes = new Elections(5, true);
    exporter.greeting = [votes.calm()];
    await raftglass.open(exporter.address);
    await expect(raftglass.summary).toContainText("Connected.");
    const box = await raftglass.graph.boundingBox();
    exporter.send(
      votes.become(1, "inactive"),
      ...votes.stand(2),
      votes.refuse(3, 2),
      ...votes.wait(),
    );

    const entry = page.locator(".legend-row").getByText("refused", { exact: true });
    await expect(page.getByRole("table", { name: "Who voted for whom" })).toContainText("refused");
    await expect(entry).toHaveCount(0);
    await page.keyboard.press("v");
    exporter.send(votes.refuse(4, 2));
    await expect(entry).toBeVisible();
    await page.keyboard.press("v");
    await expect(entry).toHaveCount(0);
    expect(await raftglass.graph.boundingBox()).toEqual(box);
  });
});
