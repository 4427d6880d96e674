/** Measures how soon the pages in one file have their controls, beside the same from many files. */
import { copyFileSync, cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { HAS_WEBKIT, NO_WEBKIT, WebKit } from "../e2e/support/webkit.ts";
import { CLASSROOM_FILE, createExporterPage } from "#workbench/app/share/page-file.ts";
import { openChromium } from "./chromium.ts";
import { FORM, sized } from "./form.ts";
import { servePages } from "./pages-server.ts";
import { startExporter } from "./processes.ts";
import { median } from "./table.ts";
import { judgeRatio } from "./targets.ts";

const DIST = fileURLToPath(new URL("../..", import.meta.url));
const SHARE = 1.5;

/** Runs in the page: the milliseconds from the navigation until it has these buttons. */
function timeOfControls(): Promise<number> {
  return new Promise((resolve) => {
    setInterval(() => {
      const buttons = [...document.querySelectorAll("button")];
      const names = buttons.map((button) => button.ariaLabel ?? button.textContent).join();
      if (names.includes("Share") && names.includes("Pause")) resolve(performance.now());
    }, 10);
  });
}

/** Writes each page in one file, and an ordinary page that opens the same screen. */
async function writePages(folder: string): Promise<void> {
  cpSync(join(DIST, "page"), folder, { recursive: true });
  copyFileSync(join(DIST, CLASSROOM_FILE), join(folder, "classroom-single.html"));
  const load = (path: string): Promise<string> => readFile(join(folder, path), "utf8");
  const write = (name: string, html: string, meta: string): void =>
    writeFileSync(join(folder, `${name}.html`), html.replace("<head>", `<head><meta ${meta}>`));
  const watches = 'name="raftglass-server" content="command"';
  write("classroom-ordinary", await load("index.html"), 'name="raftglass-classroom" content=""');
  write("exporter-ordinary", await load("index.html"), watches);
  write("exporter-single", await (await createExporterPage(load)).text(), watches);
}

async function compare(
  engine: string,
  folder: string,
  exporter: string,
  timeOf: (url: string) => Promise<number>,
): Promise<void> {
  for (const page of ["exporter", ...sized({ tiny: [], full: ["classroom"] })]) {
    const times = { single: [] as number[], ordinary: [] as number[] };
    for (let run = 0; run < sized({ tiny: 1, short: 3, full: 7 }); run++) {
      for (const [form, all] of Object.entries(times)) {
        // Nothing is cached for a new port.
        const site = await servePages(folder, { exporter });
        all.push(await timeOf(`${site.url}/${page}-${form}.html?offline=off`));
        site.close();
      }
    }

    const peer = [median(times.ordinary), "the ordinary page"] as const;
    judgeRatio(`the ${page}'s page in ${engine}`, [median(times.single), "ms"], peer, ["≤", SHARE]);
  }
}

export async function benchOneFile(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "raftglass-one-file-"));
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  await writePages(folder);
  const { url: exporter } = await startExporter();
  const chromium = await openChromium({ uncapped: false });

  await compare("Chromium", folder, exporter, async (url) => {
    const page = await chromium.newPage();
    await page.goto(url);
    await page.until(() => location.protocol === "http:");
    const ms = await page.evaluate(timeOfControls);
    await page.close();
    return ms;
  });

  await chromium.close();
  // A browser test already shows that WebKit can be driven.
  if (FORM === "tiny") return;
  if (!HAS_WEBKIT) return console.log(NO_WEBKIT);

  const webkit = await WebKit.start();
  await compare("WebKit", folder, exporter, async (url) => {
    await webkit.open(url);
    const ms = Number(await webkit.evaluate(`(${timeOfControls.toString()})()`));
    await webkit.open("about:blank");
    return ms;
  });

  webkit.close();
}
