/** Every link, heading and source path that the Markdown files name exists. */
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { posix } from "node:path";
import { expect, it } from "vitest";
import { sourceTree } from "./source-tree.ts";

const urlOf = (path: string): URL => new URL(`../${path}`, import.meta.url);
const PAGES = ["", "docs/", "samples/", "src/", "server/", "bench/", "tests/"].flatMap((folder) =>
  readdirSync(urlOf(folder), { recursive: folder !== "", encoding: "utf8" })
    .filter((name) => name.endsWith(".md"))
    .map((name) => folder + name.replaceAll("\\", "/")),
);

/** A path from the root of the repository, or from `src`, in backquotes. */
const PATH =
  /`((?:src|server|testing|tests|tools|e2e|bench|clusters|verification|docs|core|app|classroom|diagnosis)\/[\w./-]+)`/g;

function proseOf(page: string): string {
  return readFileSync(urlOf(page), "utf8").replaceAll(/^ *```[^]*?^ *```/gm, "");
}

/** Those that GitHub derives from headings. */
function anchorsOf(page: string): readonly string[] {
  return Array.from(proseOf(page).matchAll(/(?<=^#+ ).+/gm), ([heading]) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, "")
      .replaceAll(" ", "-"),
  );
}

function leadsSomewhere(page: string, link: string): boolean {
  const [file = "", anchor] = link.split("#");
  const target = file === "" ? page : posix.join(posix.dirname(page), file);
  return existsSync(urlOf(target)) && (anchor === undefined || anchorsOf(target).includes(anchor));
}

it("links lead to a file, and to a heading in it", () => {
  const broken = PAGES.flatMap((page) =>
    Array.from(proseOf(page).matchAll(/\]\((?!https?:)([^)]+)\)/g), ([, link = ""]) => link)
      .filter((link) => !leadsSomewhere(page, link))
      .map((link) => `${page}: ${link}`),
  );
  expect(broken).toEqual([]);
});

it("the guide to troubleshooting quotes only words that the product has", () => {
  const product = [...sourceTree()]
    .filter(([path]) => !path.includes(".test."))
    .map(([, text]) => text)
    .concat(readFileSync(urlOf("clients/go-exporter/exportapi/server.go"), "utf8"))
    .join("\n");
  const quotes = proseOf("docs/guides/troubleshooting.md").match(/(?<=“)[^”]+/g);
  expect(quotes?.filter((quote) => !product.includes(quote))).toEqual([]);
});

it("paths name a file or a folder", () => {
  const roots = ["", "src/", "src/viewer/", "src/workbench/"];
  const missing = PAGES.flatMap((page) =>
    Array.from(proseOf(page).matchAll(PATH), ([, path = ""]) => path)
      // `NAME` stands for a folder that the reader adds.
      .filter((path) => !path.includes("NAME"))
      .filter((path) => !roots.some((root) => existsSync(urlOf(root + path))))
      .map((path) => `${page}: ${path}`),
  );
  expect(missing).toEqual([]);
});

it("the pages that the source names exist", () => {
  const named = [...sourceTree().values()].flatMap(
    (text) => text.match(/\bdocs\/[\w/-]+\.md/g) ?? [],
  );
  expect(PAGES).toEqual(expect.arrayContaining(named));
});
