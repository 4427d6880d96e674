/** Filters, searches and selections end with their source. */
import { readFileSync, readdirSync } from "node:fs";
import type { Page } from "@playwright/test";
import { changeSource } from "../support/find.ts";
import { eventsTabText } from "#workbench/app/panels/events/events-tab.text.ts";
import { sequenceText } from "#workbench/app/sequence/sequence.text.ts";
import { viewSwitchText } from "#workbench/app/sequence/view-switch.text.ts";
import { startText } from "#workbench/app/start/start.text.ts";
import { pageText } from "#workbench/app/ui/page.text.ts";
import { logsText } from "#diagnosis/app/logs.text.ts";
import { expect, test } from "../support/fixtures.ts";
import { cluster, state } from "../support/wire.ts";

const { titles } = pageText.panels;

interface NamedFile {
  readonly name: string;
  readonly bytes: readonly number[];
}

function sample(name: string): readonly NamedFile[] {
  const folder = new URL(`../../samples/${name}/`, import.meta.url);
  return readdirSync(folder).map((file) => ({
    name: file,
    bytes: [...readFileSync(new URL(file, folder))],
  }));
}

/** Pastes the files, which leaves the panel as it is. */
async function open(page: Page, files: readonly NamedFile[]): Promise<void> {
  await page.evaluate((all) => {
    const clipboardData = new DataTransfer();
    for (const { name, bytes } of all) {
      clipboardData.items.add(new File([new Uint8Array(bytes)], name));
    }
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, files);
  await expect(page).toHaveTitle(new RegExp(files[0]?.name ?? ""));
}

test("other logs are listed whole, but another clock keeps the choices", async ({
  page,
  plain,
}) => {
  const member = page.getByRole("combobox", { name: logsText.member });
  const search = page.getByRole("searchbox", { name: logsText.search });
  const reader = page.getByRole("region", { name: logsText.around });
  await plain.open();
  await expect(page.getByLabel(startText.recording.input)).toBeAttached();
  await open(page, sample("election"));
  await plain.tab(titles.logs);
  await member.selectOption("etcd-b");
  await search.fill("became");
  await page.getByRole("list", { name: logsText.list }).getByRole("button").first().click();
  await expect(reader).toContainText("became");

  await page.locator(".log-lines > details > summary").click();
  const clock = page.getByLabel(logsText.members.clock("etcd-b"));
  await clock.fill("1.5");
  await clock.press("Enter");
  await expect(page.getByRole("button", { name: logsText.members.reset })).toBeVisible();
  await expect(member).toHaveValue("etcd-b");
  await expect(search).toHaveValue("became");
  await expect(reader).toBeVisible();

  await open(page, sample("full-disk"));
  await expect(search).toHaveValue("");
  await expect(page.getByText(/^[1-9][\d,]* lines about Raft$/)).toBeVisible();
  await open(page, sample("election"));
  await expect(member).toHaveValue("");
  await expect(reader).toHaveCount(0);
});

test("the nodes, the messages and the sequence of another cluster are unfiltered", async ({
  page,
  raftglass,
  exporter,
}) => {
  const moveTo = async (path: string): Promise<void> => {
    await raftglass.hosts.fill(`ws://${exporter.address}/${path}`);
    await raftglass.hosts.press("Enter");
    await expect.poll(() => exporter.path).toContain(path);
  };

  exporter.greeting = [state(...cluster(12))];
  await raftglass.show(exporter.address, 12);
  await page.getByRole("searchbox", { name: /^Find one of/ }).fill("node-12");
  await expect(raftglass.names).toHaveCount(1);
  await moveTo("second");
  await expect(raftglass.names).toHaveCount(12);

  await raftglass.tab(titles.events);
  const node = page.getByRole("combobox", { name: eventsTabText.filters.node });
  await node.selectOption("node-3");
  await page.getByRole("button", { name: viewSwitchText.viewModes.diagram, exact: true }).click();
  const search = page.getByRole("searchbox", { name: sequenceText.search });
  await search.fill("from:node-3");
  await expect(page).toHaveURL(/find=/);

  await moveTo("third");
  await expect(node.locator("option:checked")).toHaveText(eventsTabText.filters.allNodes);
  await expect(search).toHaveValue("");
  await expect(page).not.toHaveURL(/find=/);
});

test("Change source shows the progress of a file that it is opening", async ({ page, plain }) => {
  await plain.visit("");
  await open(page, sample("election"));
  await changeSource(page);
  const dialog = page.getByRole("dialog", { name: startText.change.title });

  // The file never arrives.
  await page.evaluate(() => {
    const never = () => new Promise<never>(() => {});
    Object.assign(Blob.prototype, { stream: () => new ReadableStream(), arrayBuffer: never });
    Object.assign(Worker.prototype, { postMessage: () => {} });
  });
  const file = { name: "slow.log", mimeType: "text/plain", buffer: Buffer.from("a line") };
  await dialog.getByLabel(startText.recording.input).setInputFiles(file);
  await expect(dialog.getByRole("progressbar")).toBeInViewport();
});
