import { describe, expect, test } from "vitest";
import { createClassroomPage, createExporterPage, createReplayPage } from "./page-file.ts";

const FILES: Readonly<Record<string, string>> = {
  "files.json": JSON.stringify({
    files: [
      "assets/features-g7.css",
      "assets/index-a1.js",
      "assets/index-b2.css",
      "assets/time-c3.js",
      "assets/simulation-d4.js",
      "assets/simulation-e5.js",
      "assets/worker-f6.js",
      "assets/pfsd-lecture-h8.js",
      "index.html",
    ],
  }),
  "assets/index-a1.js": 'const load=()=>import("./time-c3.js");load(__vite__mapDeps([0,1]))',
  "assets/features-g7.css": "body{color:blue}",
  "assets/index-b2.css": "body{color:red}",
  "assets/time-c3.js": 'import{a}from"./simulation-e5.js";a("é")',
  "assets/simulation-d4.js": "new Worker(new URL(`worker-f6.js`,import.meta.url).href)",
  "assets/worker-f6.js": "onmessage=()=>{}",
  "assets/pfsd-lecture-h8.js": "export const lecture=1",
  "licenses.md": "Copyright <a@b> </script>",
  "assets/simulation-e5.js": "export const a=(x)=>x+`<!--<script></script>😀`",
};
const load = (path: string): Promise<string> => {
  const text = FILES[path];
  return text === undefined ? Promise.reject(new Error(`no ${path}`)) : Promise.resolve(text);
};

async function made(title: string, text: string): Promise<string> {
  return (await createReplayPage({ title, text }, load)).text();
}

function scriptsIn(html: string): Readonly<Record<string, unknown>> {
  const found = [...html.matchAll(/data-file="assets\/([^"]*\.js)">(.*?)<\/script>/g)];
  return Object.fromEntries(
    found.map(([, name = "", text = ""]) => [name, JSON.parse(text) as unknown]),
  );
}

describe("a page in one file", () => {
  test("has each script that it needs, and what that imports, under a name", async () => {
    const html = await made("one", "[]");
    expect(scriptsIn(html)).toEqual({
      "index-a1.js": 'const load=()=>import("raftglass/time-c3.js");load([])',
      "simulation-e5.js": FILES["assets/simulation-e5.js"],
      "time-c3.js": 'import{a}from"raftglass/simulation-e5.js";a("é")',
    });
  });

  test("has the features' styles after the page's", async () => {
    expect((await made("one", "[]")).match(/(?<=body\{color:)\w+/g)).toEqual(["red", "blue"]);
  });

  test("whatever the recording and its name hold, they end nothing", async () => {
    const line = JSON.stringify([0, "f", "</script><script>alert(1)</script><!--"]);
    const html = await made('"><script>', line);
    expect(html).not.toContain("alert(1)</script>");
    expect(html.split("<script").length - 1).toBe(6);
    const data = /x-ndjson"[^>]*>([^]*?)<\/script>/.exec(html)?.[1] ?? "";
    expect(JSON.parse(data)).toEqual(JSON.parse(line));
  });

  test("the classroom has the simulation, which finds its worker by name", async () => {
    const html = await (await createClassroomPage("", load)).text();
    expect(scriptsIn(html)).toMatchObject({
      "simulation-d4.js": 'new Worker(import.meta.resolve("raftglass/worker-f6.js"))',
      "worker-f6.js": FILES["assets/worker-f6.js"],
    });
  });

  test("only the classroom holds the recorded lecture", async () => {
    const pages = [
      await createClassroomPage("", load),
      await createExporterPage(load),
      await createReplayPage({ title: "one", text: "[]" }, load),
    ];
    const texts = await Promise.all(pages.map((page) => page.text()));
    expect(texts.map((html) => "pfsd-lecture-h8.js" in scriptsIn(html))).toEqual([
      true,
      false,
      false,
    ]);
  });

  test("the place at which the classroom opens stays text", async () => {
    const html = await (await createClassroomPage('#run="><img src=x>', load)).text();
    expect(html).toContain('content="#run=&#34;&#62;&#60;img src=x&#62;"');
    expect(html).not.toContain("<img");
  });

  test("too much is refused in words", async () => {
    await expect(made("one", "x".repeat(64_000_001))).rejects.toThrow("64 million characters");
  });
});
