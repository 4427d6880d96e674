/** A sentence that is too long for its row keeps its size, and leaves the rest to a card. */
import { headerText } from "#workbench/app/header/header.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { pattern, winSource } from "#tests/support/core/wins.ts";
import { expect, test } from "../support/fixtures.ts";
import { later } from "../support/page-clock.ts";
import { node, nodechange } from "../support/wire.ts";

const PLACES = ["amsterdam", "johannesburg", "montevideo", "wellington", "ulaanbaatar"];
const WARNING = "Two of the five hosts answer slowly. What is shown of them may be a minute old.";
const WINDOWS = [
  { width: 1_280, height: 720, mode: "" },
  { width: 1_280, height: 720, mode: "projector" },
  { width: 1_920, height: 1_080, mode: "projector" },
  { width: 800, height: 600, mode: "" },
  { width: 390, height: 664, mode: "" },
  { width: 844, height: 390, mode: "" },
];

const member = (number: number, words: string) => ({
  ...node(number, words),
  commonName: `${PLACES[number - 1]}-warehouse-metadata-${number}`,
});
const become = (number: number, words: string): string =>
  nodechange("update", member(number, words));

function calm(origin?: object): string {
  const nodes = PLACES.map((_, index) => member(index + 1, index === 0 ? "leader" : "follower"));
  return JSON.stringify({ type: "state", data: { nodes, origin } });
}

test.use({ hasPanel: false });

for (const { width, height, mode } of WINDOWS) {
  test(`a long sentence keeps its size and its caveat at ${width}x${height} ${mode}`, async ({
    page,
    raftglass,
    exporter,
    clock,
  }) => {
    const sentence = raftglass.summary.getByRole("paragraph");
    const card = page.locator(".whole-sentence");

    const measures = async () => ({
      row: await raftglass.summary.boundingBox(),
      ...(await sentence.evaluate((text) => ({
        size: getComputedStyle(text).fontSize,
        isCutOff: text.scrollHeight > text.clientHeight + 3,
      }))),
    });

    await page.setViewportSize({ width, height });
    exporter.greeting = [calm()];
    await raftglass.visit(`?exporter=${encodeURIComponent(exporter.address)}&${mode}`);
    await expect(sentence).toContainText(mode === "projector" ? "leads." : "Connected.");
    await clock.stop();
    const before = await measures();

    exporter.send(calm({ kind: "myraft", warning: WARNING }), later(1_000), become(5, "inactive"));
    exporter.send(later(1_000), become(1, "inactive"), become(2, "candidate"));
    exporter.send(later(1_000), become(2, "leader"), later(2_000));
    await expect(sentence).toHaveText(
      pattern`^${winSource("johannes.*")}.*\. See the warning under Incidents\.$`,
    );
    expect(await measures()).toEqual({ ...before, isCutOff: false });

    if (mode === "projector") {
      await page.getByRole("banner").getByRole("button", { name: headerText.more.name }).click();
      await page.getByRole("menuitem", { name: pageText.panels.titles.incidents }).click();
    }
    await raftglass.tab(pageText.panels.titles.incidents);
    await expect(card).toContainText(
      `is down too. The cluster tolerates no more failures. ${WARNING}`,
    );
    await expect.poll(measures).toMatchObject({ size: before.size, isCutOff: false });

    await page.setViewportSize({ width: 3_400, height: 600 });
    await expect(sentence).toContainText(WARNING);
    await expect(card).toHaveCount(0);
  });
}
