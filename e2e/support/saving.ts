/** Saves files from the page, and reads them. */
import { readFile } from "node:fs/promises";
import { inflateRawSync } from "node:zlib";
import type { BrowserContext, Download, Locator, Page } from "@playwright/test";
import { expect } from "./fixtures.ts";
import { Raftglass } from "./raftglass.ts";
import { shareText } from "#workbench/app/share/export.text.ts";
import { headerText } from "#workbench/app/header/header.text.ts";

/** The panel that shares. */
export const sharePanel = (page: Page): Locator =>
  page.getByRole("complementary", { name: shareText.title, exact: true });

/** Opens the panel, unless it is open. */
export async function share(page: Page): Promise<Locator> {
  const panel = sharePanel(page);
  if (!(await panel.isVisible())) {
    const header = page.getByRole("banner");
    await header.getByRole("button", { name: headerText.share, exact: true }).click();
  }
  await expect(panel).toBeVisible();
  return panel;
}

export async function closeShare(page: Page): Promise<void> {
  await sharePanel(page).getByRole("button", { name: "Close", exact: true }).click();
  await expect(sharePanel(page)).toBeHidden();
}

/** Chooses a kind of file, and a format where the button has a menu. */
export async function saved(
  page: Page,
  kind: "image" | "video" | "replay" | "data",
  format?: string,
): Promise<{ download: Download; bytes: Buffer }> {
  const panel = await share(page);
  const coming = page.waitForEvent("download");
  await panel.getByRole("button", { name: new RegExp(`^${shareText[kind].title}`) }).click();
  if (format !== undefined) {
    await page.getByRole("menuitem", { name: format, exact: true }).click();
  }
  const download = await coming;
  return { download, bytes: await readFile(await download.path()) };
}

/** A replay file holds the page's own scripts, which have samples of log lines. */
const PROGRAM = /<script [^>]*data-file="assets\/[^<]*<\/script>/g;

export async function copied(page: Page, name: string): Promise<string> {
  const read = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await (await share(page)).getByRole("button", { name }).click();
  await expect.poll(read).not.toBe("");
  return read();
}

export async function svgOf(page: Page, format: string): Promise<string> {
  return String((await saved(page, "image", format)).bytes);
}

/** Decompressed. The CSV comes first. */
export async function outputsOf(page: Page): Promise<readonly string[]> {
  const { csv, json, recording } = shareText.data;
  const outputs: Buffer[] = [];
  for (const format of [csv, json, recording]) {
    outputs.push((await saved(page, "data", format)).bytes);
  }

  const replay = String((await saved(page, "replay")).bytes);
  outputs.push(Buffer.from(replay.replaceAll(PROGRAM, "")));
  const [compressed = ""] = /[\w-]+$/.exec(await copied(page, shareText.link.copy)) ?? [];
  outputs.push(inflateRawSync(Buffer.from(compressed, "base64url")));

  return [...outputs.map(String), await copied(page, shareText.report.title)];
}

/** Opens a page that was saved as a file, from the disk and without a network. */
export async function replayed(context: BrowserContext, download: Download): Promise<Raftglass> {
  const file = `${await download.path()}.html`;
  await download.saveAs(file);
  await context.setOffline(true);
  const opened = await context.newPage();
  await opened.goto(`file://${file}`);
  return new Raftglass(opened, "");
}

export interface SeenImage {
  readonly width: number;
  readonly height: number;
  readonly colors: number;
  /** The part of the height, in the upper two thirds, where something is drawn. */
  readonly filled: number;
  /** The part of the caption's pixels that are written on. */
  readonly written: number;
}

/** What a PNG shows: a picture above, a caption in its lowest quarter. */
export function seenImage(page: Page, png: Buffer): Promise<SeenImage> {
  expect(png.subarray(1, 4).toString()).toBe("PNG");
  return page.evaluate(
    async (bytes) => {
      const image = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const { width, height } = image;
      const context = new OffscreenCanvas(width, height).getContext("2d");
      context?.drawImage(image, 0, 0);
      const pixels = new Uint32Array(
        context?.getImageData(0, 0, width, height).data.buffer ?? new ArrayBuffer(0),
      );
      const ground = pixels[0];
      const rowsWithInk = Array.from({ length: height }, (_, row) =>
        pixels.subarray(row * width, (row + 1) * width).filter((pixel) => pixel !== ground),
      ).map(({ length }) => length);
      const picture = rowsWithInk.slice(0, Math.floor(height * 0.66));
      const caption = rowsWithInk.slice(Math.ceil(height * 0.78));
      const inked = caption.reduce((sum, count) => sum + count, 0);

      return {
        width,
        height,
        colors: new Set(pixels).size,
        filled: picture.filter((count) => count > 0).length / picture.length,
        written: inked / (caption.length * width),
      };
    },
    [...png],
  );
}

export interface Film {
  readonly width: number;
  readonly height: number;
  /** In seconds: as the file says before it is played, and as it plays. */
  readonly duration: number;
  readonly length: number;
  /** How many of some frames, evenly spread, differ from the one before. */
  readonly moves: number;
}

const LOOKS = 8;

/** A film as a browser plays it. `blank`: a page of nobody's; ours may play no films. */
export async function watchedFilm(blank: Page, webm: Buffer): Promise<Film> {
  // EBML, as WebM begins.
  expect(webm.subarray(0, 4).toString("hex")).toBe("1a45dfa3");
  return blank.evaluate(
    async ([base64, looks]) => {
      const video = document.createElement("video");
      const once = (name: string): Promise<void> =>
        new Promise((resolve, reject) => {
          video.addEventListener(name, () => resolve(), { once: true });
          video.addEventListener("error", () => reject(new Error(video.error?.message)));
        });

      const data = Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0));
      video.src = URL.createObjectURL(new Blob([data], { type: "video/webm" }));
      await once("loadeddata");
      const { duration } = video;

      const to = async (seconds: number): Promise<void> => {
        const there = once("seeked");
        video.currentTime = seconds;
        await there;
      };

      await to(1e6);
      const length = video.currentTime;
      const canvas = new OffscreenCanvas(video.videoWidth, video.videoHeight);
      const context = canvas.getContext("2d");
      let moves = 0;
      let last: Uint8ClampedArray | undefined;
      for (let look = 0; look < looks; look += 1) {
        await to((length * (look + 0.5)) / looks);
        context?.drawImage(video, 0, 0);
        const next = context?.getImageData(0, 0, canvas.width, canvas.height).data;
        if (
          last !== undefined &&
          next?.some((part, at) => Math.abs(part - (last?.[at] ?? 0)) > 64)
        ) {
          moves += 1;
        }

        last = next;
      }

      return { width: video.videoWidth, height: video.videoHeight, duration, length, moves };
    },
    [webm.toString("base64"), LOOKS] as const,
  );
}

/** Keeps confirmations, which soon vanish, and the file that would open a dialog of the system. */
export const KEEP_RESULTS = `(() => {
  window.notices = "";
  new MutationObserver(() => (notices += document.querySelector(".share .notice")?.innerText ?? ""))
    .observe(document.body, { subtree: true, childList: true, characterData: true });
  HTMLAnchorElement.prototype.click = () => {};
  URL.createObjectURL = (file) => {
    const reader = new FileReader();
    reader.onload = () => (window.savedFile = reader.result.split(",")[1]);
    reader.readAsDataURL(file);
  };
})()`;
