/** What version 0.1.0 saved and linked to opens in the page of today: see released/README.md. */
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { openGroup, toOperatorView, toPlayground } from "../support/classroom.ts";
import { expect, test } from "../support/fixtures.ts";
import { saved } from "../support/saving.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { runText } from "#classroom/app/simulation.text.ts";

const pathOf = (name: string): string =>
  fileURLToPath(new URL(`../../tests/fixtures/released/0.1.0-a/${name}`, import.meta.url));

test("its links open, and a run says that it follows etcd", async ({ page, plain }) => {
  for (const { file, health } of [
    { file: "link-recording.txt", health: "node-3 leads" },
    { file: "link-run.txt", health: "node-4 leads" },
  ]) {
    const link = await readFile(pathOf(file), "utf8");
    await page.goto("about:blank");
    await plain.visit(link.slice(link.indexOf("#")).trim());
    if (link.includes("#run=")) await toOperatorView(page);
    await expect(plain.health).toContainText(health);
  }

  await toPlayground(page);
  await openGroup(page, "run");
  await expect(page.getByText(runText.rules.etcd)).toBeVisible();
});

test("its files open as recordings", async ({ page, plain }) => {
  for (const { file, nodes } of [
    { file: "recorded-in-page.ndjson", nodes: 3 },
    { file: "simulation.ndjson", nodes: 5 },
    { file: "lines-without-header.ndjson", nodes: 3 },
    { file: "replay-page-without-program.html", nodes: 3 },
  ]) {
    await page.goto("about:blank");
    await plain.open();
    await page.getByLabel("Recording").setInputFiles(pathOf(file));
    await plain.tab(pageText.panels.titles.nodes);
    await expect(plain.names, file).toHaveCount(nodes);
  }
});

/** What a script finds in a saved picture: its title, and each node by name. */
const partsOf = (svg: string): readonly string[] => [
  ...(/<title>[^<]*<\/title>\s*<desc>/.exec(svg) ?? []),
  ...Array.from(svg.matchAll(/<g class="node"[^>]*><title>(node-\d), /g), ([, name = ""]) => name),
];

test("a picture saved as SVG has the parts that it had", async ({ page, plain }) => {
  const old = partsOf(await readFile(pathOf("picture.svg"), "utf8"));
  expect(old).toHaveLength(4);
  await plain.open();
  await page.getByLabel("Recording").setInputFiles(pathOf("demo.ndjson"));
  await plain.tab("Nodes");
  await expect(plain.names).toHaveCount(3);
  const { bytes } = await saved(page, "image", shareText.image.graphSvg);
  expect(partsOf(bytes.toString())).toEqual(old);
});
