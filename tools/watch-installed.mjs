/** Watches an installed Raftglass in a browser: an election of its demo, and its recorded lecture. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { chromium } from "@playwright/test";

/** The check may run beside others, at a low priority. */
const TIMEOUT_MS = 300_000;

/** `home` is a project that has the package in its `node_modules`. */
export async function watchInstalled(home) {
  const words = ["demo", "--no-chaos", "--port", "0", "--export-port", "0", "--json"];
  const stdio = ["ignore", "pipe", "inherit"];
  const demo = spawn(join(home, "node_modules/.bin/raftglass"), words, { cwd: home, stdio });
  const [line] = await once(createInterface(demo.stdout), "line");
  const address = JSON.parse(line).page;
  const browser = await chromium.launch({ executablePath: process.env.RAFTGLASS_CHROMIUM });

  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(address);
    await page.getByRole("button", { name: "Crash", disabled: false }).click();
    await page.getByRole("region", { name: "Summary" }).getByText("was elected").waitFor();

    await page.goto(`${address}?sample=lecture`);
    await page.getByText("We recorded real ones").first().waitFor();
  } finally {
    await browser.close();
    demo.kill();
  }
}
