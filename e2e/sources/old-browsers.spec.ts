/** The page in the oldest browsers, which Chromium imitates, and where its script doesn't run. */
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { headerText } from "#workbench/app/header/header.text.ts";
import { createExporterPage, createReplayPage } from "#workbench/app/share/page-file.ts";
import { newerFeatures } from "../../tools/newer-functions.ts";
import { expect, test } from "../support/fixtures.ts";
import { FIVE, state } from "../support/wire.ts";

const CLASSROOM = pathToFileURL("dist/raftglass-classroom.html").href;
const load = (path: string) => Promise.resolve(readFileSync(`dist/page/${path}`, "utf8"));

test.use({ hasPanel: false });

test("the live page and its menu work without any newer function", async ({
  page,
  raftglass,
  exporter,
}) => {
  // Chromium would still enforce Trusted Types, which an old Safari ignores.
  const features = [...newerFeatures()].filter((feature) => !/trusted/i.test(feature));
  await page.addInitScript((all) => {
    for (const feature of all) {
      const [owner = "", member] = feature.split("/");
      const type = Reflect.get(window, owner) as { prototype?: object } | undefined;
      const holder = member?.endsWith("_static") ? type : type?.prototype;
      if (member === undefined) continue;
      if (owner === "Window") {
        Reflect.deleteProperty(window, member);
      } else if (holder) {
        Reflect.deleteProperty(holder, member.replace("_static", ""));
      }
    }
  }, features);

  exporter.greeting = [state(...FIVE)];
  await page.setViewportSize({ width: 390, height: 664 });
  await raftglass.open(exporter.address);
  expect(await page.evaluate(() => "canParse" in URL || "checkVisibility" in document.body)).toBe(
    false,
  );
  await expect(page.getByRole("banner")).toContainText("leads");
  await page.getByRole("banner").getByRole("button", { name: headerText.more.name }).click();
  await expect(page.getByRole("menu")).toBeVisible();
  await page.goto(CLASSROOM);
  await expect(page.getByRole("button", { name: /Crash/ })).toBeEnabled();
  await expect(page.locator(".not-started")).toBeHidden();
});

test("a lesson has its colours and timers without light-dark()", async ({ page }) => {
  // This file has all scripts and styles of the classroom.
  expect(readFileSync(new URL(CLASSROOM), "utf8").includes("light-dark(")).toBe(false);
  await page.goto(`${CLASSROOM}#lesson=election/votes/end`);
  const timer = page.locator(".moving-parts circle[pathLength]").first();
  await page.emulateMedia({ colorScheme: "light" });
  await expect(timer).toHaveCSS("stroke", /srgb 0\.43\d* 0\.45\d* 0\.50/);
  await page.emulateMedia({ colorScheme: "dark" });
  await expect(timer).toHaveCSS("stroke", /srgb 0\.52\d* 0\.55\d* 0\.6/);
});

test("a projector link asks for its wake lock again at the first key", async ({ page }) => {
  await page.addInitScript(() => {
    const request = () => {
      const { dataset } = document.body;
      dataset["lock"] = dataset["lock"] ? "granted" : "refused";
      if (dataset["lock"] === "refused") return Promise.reject(new Error("No gesture yet."));
      return Promise.resolve({ release() {} });
    };
    Object.defineProperty(navigator, "wakeLock", { value: { request } });
  });

  await page.goto(`${CLASSROOM}?projector#lesson=clients`);
  await expect(page.locator("body")).toHaveAttribute("data-lock", "refused");
  await page.keyboard.press("ArrowRight");
  await expect(page.locator("body")).toHaveAttribute("data-lock", "granted");
});

test("says what to do if the main script can't be fetched", async ({
  page,
  browser,
  raftglass,
}) => {
  await raftglass.open();
  const other = await browser.newPage({ reducedMotion: "reduce" });
  await other.route("**/assets/index-*.js", (route) => route.abort());
  await other.goto(page.url());
  await expect(other.getByText("check that the server can be reached")).toBeVisible();
  await other.goto("about:blank");
  const whole = await (await createExporterPage(load)).text();
  await other.setContent(whole.slice(0, whole.length / 2));
  await expect(other.getByText("Check that the server can be reached")).toBeVisible();
  await other.close();
});

test("every page says what to do without scripts", async ({ page, browser, raftglass }) => {
  await raftglass.open();
  const other = await browser.newPage({ javaScriptEnabled: false });

  const expectAdvice = async (advice: string) => {
    const text = await other.locator("body").innerText();
    expect(text).toContain(`Raftglass needs JavaScript. ${advice}`);
    expect(text).not.toContain("Loading");
  };

  await other.goto(page.url());
  await expectAdvice("Allow it");
  await other.goto(CLASSROOM);
  await expectAdvice("Open this file in a browser on a computer");

  for (const [file, advice] of [
    [await createExporterPage(load), "Allow it"],
    [await createReplayPage({ title: "A replay", text: "" }, load), "Open this file"],
  ] as const) {
    const body = await file.text();
    await other.route("**/one-file", (route) => route.fulfill({ body, contentType: "text/html" }));
    await other.goto(new URL("one-file", page.url()).href);
    await expectAdvice(advice);
  }

  await other.close();
});
