/** The main path in the system's WebKit: the live view, the classroom file, slow motion, sharing. */
import { pathToFileURL } from "node:url";
import { pageServer } from "../support/embedding-page.ts";
import { expect, test as base } from "../support/fixtures.ts";
import { KEEP_RESULTS } from "../support/saving.ts";
import { PAGE, SUB_FOLDER } from "../support/servers.ts";
import { HAS_WEBKIT, NO_WEBKIT, WebKit } from "../support/webkit.ts";
import { headerText } from "#workbench/app/header/header.text.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { slowMotionText } from "#workbench/app/slow-motion/slow-motion.text.ts";
import { timeText } from "#workbench/app/timeline/time.text.ts";

/** As WebDriver writes them. */
const TAB = "\uE004";
const ESCAPE = "\uE00C";
const PAGE_DOWN = "\uE00F";

const test = base.extend<{ webkit: WebKit }>({
  // oxlint-disable-next-line eslint/no-empty-pattern -- where Playwright reads what a fixture needs
  webkit: async ({}, provide) => {
    if (!HAS_WEBKIT) throw new Error(NO_WEBKIT);
    const webkit = await WebKit.start();
    await provide(webkit);
    webkit.close();
  },
});

test("in WebKit: a live cluster, the classroom file, and sharing slow motion", async ({
  webkit,
  server,
  exporter,
}) => {
  test.slow();
  exporter.beat(200);
  await webkit.open(`${server.page}?exporter=${exporter.address}`);
  await expect.poll(() => webkit.text()).toContain("node-1 leads");
  await expect.poll(() => webkit.evaluate("raftglass.frames")).toBeGreaterThan(0);
  await webkit.activate(timeText.pause);
  await expect.poll(() => webkit.evaluate("raftglass.isPaused")).toBe(true);

  await test.step("the classroom file simulates from the disk", async () => {
    await webkit.open(pathToFileURL(`${PAGE}/../raftglass-classroom.html`).href);
    await expect.poll(() => webkit.text()).toContain("Crash S1");
  });

  await test.step("slow motion is copied, and filmed or said not to be", async () => {
    await webkit.open(`${server.page}?election=pfsd&step=1`);
    await webkit.activate(slowMotionText.next);
    await webkit.evaluate(KEEP_RESULTS);
    await webkit.activate(headerText.share);
    await expect.poll(() => webkit.evaluate("document.activeElement.matches('.share')")).toBe(true);
    await webkit.activate(shareText.link.copy);
    await expect.poll(() => webkit.evaluate("notices")).toContain(shareText.link.copied);
    await webkit.activate(shareText.report.title);
    await expect.poll(() => webkit.evaluate("notices")).toContain(shareText.report.copied);

    // Which formats WebKitGTK offers depends on its version.
    if (!(await webkit.evaluate('window.MediaRecorder?.isTypeSupported("video/mp4")'))) {
      expect(
        await webkit.evaluate("document.querySelector('.share-file:disabled').innerText"),
      ).toContain(shareText.video.unsupported);
      return;
    }

    await webkit.activate(shareText.video.title);

    // On a slow machine, the video may have ended by itself.
    const stopSoon = `(document.querySelector(".share-progress progress")?.value > 0 &&
      document.querySelector(".share-progress button").click(),
      document.querySelector(".share [role=alert]")?.innerText ?? window.savedFile ?? "")`;
    await expect.poll(() => webkit.evaluate(stopSoon)).not.toBe("");

    // WebKitGTK offers MP4, but records it only with the system's plug-ins.
    const outcome = String(await webkit.evaluate(stopSoon));
    if (await webkit.evaluate('"savedFile" in window')) {
      expect(Buffer.from(outcome, "base64").includes("mdat"), "an MP4 with pictures").toBe(true);
    } else {
      expect(outcome).toContain("This browser recorded an empty video.");
    }
  });
});

test("in WebKit: a frame of another site hands the keys back", async ({ webkit, site }) => {
  const server = await pageServer();
  const origin = `http://127.0.0.1:${site.port}`;
  const hasSaid = (type: string) => webkit.evaluate(`said.some(({ type }) => type === "${type}")`);

  for (const key of [PAGE_DOWN, ESCAPE]) {
    await webkit.open(`http://localhost:${server.port}/`);
    await webkit.evaluate(`(() => {
      const src = "${origin}${SUB_FOLDER}?embed#lesson=election/return/end";
      Object.assign(document.querySelector("iframe"), { width: 800, height: 450, src });
      document.body.insertAdjacentHTML("afterbegin", "<input>");
      document.querySelector("input").focus();
      window.keys = [];
      addEventListener("keydown", ({ key }) => keys.push(key));
    })()`);
    await expect.poll(() => hasSaid("ready")).toBe(true);

    // The answer comes once the lesson is open.
    await webkit.evaluate(`frames[0].postMessage({ raftglass: 1, type: "next" }, "${origin}")`);
    await expect.poll(() => hasSaid("done")).toBe(true);

    const focused = () => webkit.evaluate("document.activeElement.tagName");
    await webkit.press(TAB);
    await expect.poll(focused).toBe("IFRAME");
    await webkit.press("y");
    await webkit.press(key);
    await expect.poll(focused).not.toBe("IFRAME");
    await webkit.press("x");
    await expect.poll(() => webkit.evaluate("keys.join()")).toBe("Tab,x");
  }

  await server.close();
});
