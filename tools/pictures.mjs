/**
 * `npm run pictures` takes every picture in docs/images from the built product.
 * `npm run pictures -- graph lesson` takes only those.
 */
import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { chromium } from "@playwright/test";
import { exportAllRoles } from "./pictures-roles.mjs";
import { encodeSmallPng } from "./small-png.mjs";

const CLI = "dist/server/cli.js";
const FULL_DISK = "samples/full-disk";
/** Time for the layout and the labels to come to rest. */
const SETTLE_MS = 1_500;
/** How long a step of slow motion is shown, and a frame of a film. */
const STEP_MS = 2_200;
const FILM_FRAME_MS = 200;
/** The last frame stays, so that the result can be read. */
const LAST_FRAME_MS = 4_000;
const MOST_BYTES = 1_500_000;

const servers = [];

/** Starts a command that listens, and returns its addresses. */
function serve(...words) {
  const server = spawn("node", [CLI, ...words, "--port", "0", "--export-port", "0", "--json"]);
  servers.push(server);
  return new Promise((resolve, reject) => {
    createInterface(server.stdout).once("line", (line) => resolve(JSON.parse(line)));
    server.once("exit", () => reject(new Error(`raftglass ${words.join(" ")} ended.`)));
  });
}

async function open(page, words, link = "") {
  await page.goto((await serve(...words)).page + link);
}

/** Returns the buttons of the steps in the recorded election of three pfsd daemons. */
async function openElection(page) {
  await open(page, ["serve"], "?election=pfsd");
  const steps = page.locator(".step-strip button");
  await steps.first().waitFor();
  return steps;
}

const waitForText = (page, text) =>
  page.getByText(text).filter({ visible: true }).first().waitFor();

async function shoot(page, part = page) {
  await page.mouse.move(0, 0);
  await page.waitForTimeout(SETTLE_MS);
  return { screenshot: await part.screenshot(), ms: STEP_MS };
}

async function shootSteps(page, steps) {
  const frames = [];
  for (const step of await steps.all()) {
    await step.click();
    frames.push(await shoot(page));
  }
  return frames;
}

/** Takes frames for as long as `play` runs. A slow machine takes fewer, but keeps the pace. */
async function film(page, play) {
  const session = await page.context().newCDPSession(page);
  const played = play().then(() => true);
  const frames = [];
  let isOver = false;
  while (!isOver) {
    const start = performance.now();
    const due = Promise.race([played, setTimeout(FILM_FRAME_MS, false)]);
    // Playwright's own screenshots take too long.
    const shot = session.send("Page.captureScreenshot", { optimizeForSpeed: true });
    const [{ data }, hasEnded] = await Promise.all([shot, due]);
    frames.push({ screenshot: Buffer.from(data, "base64"), ms: performance.now() - start });
    isOver = hasEnded;
  }

  return frames;
}

/** A crash, an election, and a write that is lost in a split. */
async function loseLeaderAndWrite(page) {
  const actions = page.getByRole("group", { name: "Act on this cluster" });
  const summary = page.getByRole("region", { name: "Summary" });

  const press = async (name) => {
    const button = actions.getByRole("button", { name, disabled: false });
    // The film has no pointer, so the button lights up for a moment first.
    await button.hover();
    await button.click({ delay: 400 });
    await page.mouse.move(0, 0);
  };

  const read = async (text, ms) => {
    await summary.getByText(text).waitFor();
    await setTimeout(ms);
  };

  await setTimeout(1_200);
  await press("Crash");
  await read("was elected", 2_200);
  await press("Restart");
  await read("is back", 1_000);
  await press("Split");
  await read("can't commit", 300);
  await press("Write");
  await read("got no answer", 0);

  await page
    .getByRole("banner")
    .getByText(/only \S+ can commit/)
    .waitFor();

  await setTimeout(2_500);
  await press("Heal");
  await read("was lost", 300);
}

/** Each sets up the page. It returns its frames, unless the picture is simply the whole page. */
const PICTURES = {
  async raftglass(page) {
    await page.emulateMedia({ colorScheme: "dark", reducedMotion: "no-preference" });
    await open(page, ["demo", "--no-chaos"]);
    await page.getByRole("button", { name: "Crash", disabled: false }).waitFor();
    await page.waitForTimeout(SETTLE_MS);
    return film(page, () => loseLeaderAndWrite(page));
  },
  async roles(page) {
    await page.setViewportSize({ width: 900, height: 720 });
    const exporter = await exportAllRoles();
    page.once("close", exporter.close);
    await open(page, [exporter.url]);
    await waitForText(page, "leads");
    await page.waitForTimeout(SETTLE_MS);
    exporter.startElection();
    return [await shoot(page, page.locator(".stage"))];
  },
  async partition(page) {
    await open(page, ["serve"], "?sample=partition");
    const steps = page.locator(".step-strip button");
    await steps.first().waitFor();
    return shootSteps(page, steps);
  },
  async pfsd(page) {
    await (await openElection(page)).last().click();
  },
  async graph(page) {
    await open(page, ["demo"]);
    await waitForText(page, "Watch it in slow motion");
  },
  async sequence(page) {
    await PICTURES.pfsd(page);
    await page.keyboard.press("d");
  },
  async timeline(page) {
    await open(page, ["public/recordings/five-nodes-three-crashes.ndjson"]);
    await waitForText(page, "leads");
    return [await shoot(page, page.locator(".time-bar"))];
  },
  async lesson(page) {
    await open(page, ["serve"], "#lesson=old-terms/c/question");
    await page.locator(".lesson-stage").waitFor();
  },
  async rules(page) {
    await open(page, ["serve"], "#lesson=old-terms/b/end");
    await waitForText(page, "term 3");
    await page.getByRole("button", { name: "Open in playground" }).click();
    await page.getByRole("button", { name: "Choose S2" }).click();
    await page.getByRole("button", { name: "Rules" }).click();
    await waitForText(page, "voteGranted = false");
    await page.getByRole("button", { name: "Back", exact: true }).click();
  },
  async "problem-card"(page) {
    await open(page, [FULL_DISK]);
    await waitForText(page, "df -h");
  },
  async following(page) {
    const logs = ["a", "b", "c"].map((id) => `samples/election/etcd-${id}.log`);
    await open(page, ["--follow", ...logs]);
    await waitForText(page, "Last known");
    // The panel may have opened by itself.
    const name = "Incidents";
    await page.getByRole("button", { name }).or(page.getByRole("tab", { name })).click();
    await waitForText(page, "Watch it in slow motion");
  },
  async bridge(page) {
    await open(page, ["tests/support/bridge/recordings/split-then-leader-dies.ndjson.gz"]);
    await page.setViewportSize({ width: 1280, height: 860 });
    await page.getByRole("button", { name: "Pause" }).click();
    await page.locator(".timeline-host").click({ position: { x: 600, y: 90 } });
  },
  async "broken-rule"(page) {
    await open(page, ["samples/own-raft.ndjson"]);
    await waitForText(page, "S2 applied 102");
    await page.getByRole("button", { name: "Dismiss" }).click();
  },
  async "failed-lab-test"(page) {
    await open(page, ["samples/lab-test.ndjson.gz"]);
    await waitForText(page, "snapshot decode error");
  },
  async sharing(page) {
    await page.setViewportSize({ width: 1280, height: 960 });
    await PICTURES["problem-card"](page);
    await page.getByRole("button", { name: "Share…" }).first().click();
    await waitForText(page, "Replay file");
  },
  async hosting(page) {
    const { exporter } = await serve("demo", "--no-chaos");
    await open(page, ["relay", exporter]);
    await waitForText(page, "leads");
  },
};

const known = Object.keys(PICTURES);
const names = process.argv.length > 2 ? process.argv.slice(2) : known;
if (!names.every((name) => known.includes(name))) {
  console.error(`Choose among these pictures: ${known.join(", ")}.`);
  process.exit(2);
}

const browser = await chromium.launch({
  executablePath: process.env.RAFTGLASS_CHROMIUM,
  args: ["--no-sandbox", "--disable-gpu", "--disable-background-networking"],
  ignoreDefaultArgs: ["--hide-scrollbars"],
});
for (const name of names) {
  const path = `docs/images/${name}.png`;
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    reducedMotion: "reduce",
    serviceWorkers: "block",
    locale: "en",
    timezoneId: "UTC",
  });
  try {
    const frames = (await PICTURES[name](page)) ?? [await shoot(page)];
    // A live page would go on drawing, and slow the encoding down.
    await page.close();
    frames.at(-1).ms = LAST_FRAME_MS;
    const picture = await encodeSmallPng(browser, frames);
    const size = `${Math.round(picture.length / 1_000)} kB`;
    if (picture.length >= MOST_BYTES) {
      throw new Error(`It has ${size}, and must stay under ${MOST_BYTES / 1_000} kB.`);
    }

    writeFileSync(path, picture);
    const seconds = Math.round(frames.reduce((sum, { ms }) => sum + ms, 0) / 1_000);
    const length = frames.length > 1 ? `, ${frames.length} frames in ${seconds} s` : "";
    console.log(`${path}: ${size}${length}`);
  } catch (error) {
    console.error(`${path} was not taken: ${error.message}`);
    process.exitCode = 1;
  } finally {
    for (const server of servers.splice(0)) server.kill("SIGINT");
    await page.close();
  }
}
await browser.close();
