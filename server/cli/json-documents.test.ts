/** Compares the commands, their options and their JSON output with the reference in docs/. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, test } from "vitest";
import { WebSocketServer } from "ws";
import { requireValue } from "#viewer/core/base/index.ts";
import type { EnvironmentCommand } from "./environment-command.ts";
import { createProgram } from "./program.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { stoppedServer } from "#tests/support/server/stopped-server.ts";

const REFERENCE = new URL("../../docs/reference/", import.meta.url);
const COMMANDS_PAGE = readFileSync(new URL("commands.md", REFERENCE), "utf8");
const JSON_PAGE = readFileSync(new URL("json.md", REFERENCE), "utf8");

/** The example of that name in the document. */
function documented(name: string): unknown {
  const block = new RegExp(`\`\`\`json ${name}\n([^\`]*)\`\`\``).exec(JSON_PAGE)?.[1];
  return JSON.parse(requireValue(block, "the document has an example"));
}

/** Names and types; of a list, those of its first. Null stands for whatever may be there. */
function shapeOf(value: unknown): unknown {
  if (value === null) return "null";
  if (Array.isArray(value)) return value.slice(0, 1).map(shapeOf);
  if (typeof value !== "object") return typeof value;
  return Object.fromEntries(Object.entries(value).map(([name, of]) => [name, shapeOf(of)]));
}

const STATE = '{"type":"state","data":{"nodes":[{"uuid":"a","state":"leader"}]}}';
const TWO = '{"type":"state","data":{"nodes":[{"uuid":"a","state":"leader|follower"}]}}';

const pageFolder = (): Promise<string> => folderOf({ "index.html": "<head></head>" });

/** What a command prints that listens, and is then stopped. */
async function listening(words: readonly string[]): Promise<string> {
  const running = startCommand([...words, "--json"], await pageFolder());
  const line = await running.firstOutput;
  running.stop();
  expect(await running.code).toBe(0);
  expect(running.out).toEqual([line]);
  return line;
}

describe("the document on JSON is true of", () => {
  test.each([
    ["demo", ["demo", "--port", "0", "--export-port", "0"]],
    ["relay", ["relay", "SERVER", "--port", "0", "--export-port", "0"]],
  ])("%s", async (_name, words) => {
    const host = await stoppedServer();
    const filled = words.map((word) => word.replace("SERVER", host));
    expect(shapeOf(JSON.parse(await listening(filled)))).toEqual(shapeOf(documented("listening")));
  });

  test.each([
    ["pfsd, which serves no page", ["pfsd", "-enable-export", "-export-port", "0"]],
    ["serve, which may have no title", ["serve", "--port", "0", "--exporter", "a"]],
  ])("%s", async (_name, words) => {
    const printed = JSON.parse(await listening(words)) as Readonly<Record<string, unknown>>;
    expect(Object.keys(printed)).toEqual(["page", "exporter", "title"]);
    expect([printed["page"], printed["title"]]).toContain(null);
  });

  test("record", async () => {
    const folder = await folderOf({ "a.ndjson": `[0,${STATE}]\n[100,[]]\n` });
    const playing = startCommand([
      "play",
      join(folder, "a.ndjson"),
      "--export-port",
      "0",
      "--loop",
    ]);

    const url = addressIn(await playing.firstOutput, "ws");
    const { out } = await runCommand(["record", url, "-o", join(folder, "b.ndjson"), "--json"]);
    expect(shapeOf(JSON.parse(out))).toEqual(shapeOf(documented("record")));
  });

  test("check", async () => {
    const folder = await folderOf({ "a.ndjson": `[0,${TWO}]\n` });
    const { out } = await runCommand(["check", join(folder, "a.ndjson"), "--json"]);
    const printed = JSON.parse(out) as { readonly findings: readonly unknown[] };
    expect(shapeOf(printed)).toEqual(shapeOf(documented("check")));
    expect(printed.findings).toHaveLength(1);
  });

  test("doctor", async () => {
    const server = new WebSocketServer({ host: "127.0.0.1", port: 0 });
    await new Promise((resolve) => server.once("listening", resolve));
    const address = server.address();
    const port = typeof address === "object" && address !== null ? address.port : 0;
    const words = ["doctor", `ws://127.0.0.1:${port}`, "--wait", "0.1", "--json"];
    const { out } = await runCommand(words);
    server.close();
    const printed = JSON.parse(out) as { readonly steps: readonly { verdict: string }[] };
    const steps = printed.steps.filter(({ verdict }) => verdict !== "good");
    expect(shapeOf({ ...printed, steps })).toEqual(shapeOf(documented("doctor")));
  });

  test("sim", async () => {
    const { out } = await runCommand(["sim", "--steps", "50", "--json"]);
    expect(shapeOf(JSON.parse(out))).toEqual(shapeOf(documented("sim")));
  });

  test("sim --judge", async () => {
    const links = new URL(
      "../../tests/fixtures/released/0.1.0-b/links-to-judge.txt",
      import.meta.url,
    );
    const [ann = ""] = readFileSync(links, "utf8").split("\n");
    const folder = await folderOf({ links: `${ann}\nMary ${ann}` });
    const { out } = await runCommand(["sim", "--judge", join(folder, "links"), "--json"]);
    expect(shapeOf(JSON.parse(out.split("\n")[0] ?? ""))).toEqual(shapeOf(documented("judge")));
  });
});

describe("the document on the command line names", () => {
  const stopped = new AbortController();
  const nothing = (): void => {};
  const io = { out: nothing, err: nothing, data: nothing, stop: stopped.signal };
  const { commands } = createProgram(io, { version: "1.2.3", pageFolder: "" }, nothing);

  it("every option, and no other", () => {
    const options = new Set<string>();
    const collect = (command: EnvironmentCommand["commands"][number]): void => {
      for (const { long } of command.options) if (long != null) options.add(long);
      command.commands.forEach(collect);
    };
    commands.forEach(collect);
    const section = /\n## Options([^]*?)\n## /.exec(COMMANDS_PAGE)?.[1] ?? "";
    const named = new Set(section.match(/--[a-z]+(-[a-z]+)*/g));
    expect([...named].toSorted()).toEqual([...options].toSorted());
  });

  it("every command", () => {
    for (const command of commands) {
      expect(COMMANDS_PAGE).toMatch(new RegExp(`^\\| \\[?\`${command.name()}[\` ]`, "m"));
    }
  });
});
