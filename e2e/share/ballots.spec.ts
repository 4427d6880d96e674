/** An image that is saved while the ballot table shows has that table. */
import type { Page } from "@playwright/test";
import { ballotText } from "#workbench/app/ballots/ballots.text.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { Elections } from "../support/elections.ts";
import type { Exporter } from "../support/exporter.ts";
import { expect, test } from "../support/fixtures.ts";
import type { Raftglass } from "../support/raftglass.ts";
import { saved, svgOf } from "../support/saving.ts";

test.use({ viewport: { width: 1_280, height: 720 }, hasPanel: false });

const tableOf = (page: Page) => page.getByRole("table", { name: ballotText.title });

/** node-1 goes down, node-3 votes for node-2, and node-5 refuses it. */
async function watchVoting(raftglass: Raftglass, exporter: Exporter): Promise<Elections> {
  const elections = new Elections(5, true);
  exporter.greeting = [elections.calm()];
  await raftglass.showAtRest(exporter.address);
  await raftglass.page.getByRole("button", { name: "Fold the panel" }).click();

  exporter.send(...elections.wait(), elections.become(1, "inactive"), ...elections.wait());
  exporter.send(...elections.stand(2), elections.refuse(5, 2), ...elections.grant(3, 2));
  exporter.send(...elections.wait());
  await expect(tableOf(raftglass.page).getByRole("cell", { name: "for node-2" })).toHaveCount(1);
  return elections;
}

async function savedTable(page: Page): Promise<string> {
  const [, table = ""] = (await svgOf(page, shareText.image.graphSvg)).split('class="ballots"');
  return [...table.matchAll(/>([^<]+)<\/text>/g)].map(([, text]) => text).join(" ");
}

/** The share of the PNG's right third that has the gold of a leader's cell. */
async function goldInPng(page: Page): Promise<number> {
  const { bytes } = await saved(page, "image", shareText.image.graphPng);
  return page.evaluate(async (base64) => {
    const file = Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0));
    const image = await createImageBitmap(new Blob([file]));
    const width = Math.floor(image.width / 3);
    const context = new OffscreenCanvas(width, image.height).getContext("2d");
    context?.drawImage(image, width - image.width, 0);
    const data = context?.getImageData(0, 0, width, image.height).data ?? [];

    let gold = 0;
    for (let at = 0; at < data.length; at += 4) {
      const [red = 0, green = 0, blue = 0] = data.slice(at, at + 3);
      if (red > 230 && green > 150 && green < 200 && blue < 90) gold += 1;
    }
    return gold / (width * image.height);
  }, bytes.toString("base64"));
}

for (const colorScheme of ["light", "dark"] as const) {
  test(`the image has the table of its own moment, ${colorScheme}`, async ({
    page,
    raftglass,
    exporter,
  }) => {
    await page.emulateMedia({ colorScheme });
    const elections = await watchVoting(raftglass, exporter);

    const voting = await savedTable(page);
    expect(voting).toContain(ballotText.title);
    expect(voting).toMatch(/node-2 for itself node-3 for node-2 node-4 node-5 refused/);
    expect(voting).toContain("Term 2 Voting");
    const oneLeader = await goldInPng(page);
    expect(oneLeader).toBeGreaterThan(0.01);

    exporter.send(...elections.grant(4, 2), elections.become(2, "leader"), ...elections.wait());
    await expect.poll(() => savedTable(page)).toContain("Term 2 node-2 wins: 3 votes");
    expect(await savedTable(page)).toContain("node-4 for node-2");
    expect(await goldInPng(page)).toBeGreaterThan(1.8 * oneLeader);
  });
}

test("the image has no table once the viewer has switched it off", async ({
  page,
  raftglass,
  exporter,
}) => {
  await watchVoting(raftglass, exporter);
  await page.keyboard.press("v");
  await expect(tableOf(page)).toHaveCount(0);
  expect(await savedTable(page)).toBe("");
});
