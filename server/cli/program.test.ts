import { createServer } from "node:http";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { listen } from "../http/listen.ts";
import { installHint } from "../shared/help.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { stoppedServer } from "#tests/support/server/stopped-server.ts";
import { tryToWatch, watch } from "#tests/support/server/test-viewer.ts";
import { factsAt } from "#tests/support/server/printed-link.ts";

/** A port that is taken while the test runs. */
async function takenPort(): Promise<number> {
  const server = createServer();
  const taken = await listen(server, { host: "127.0.0.1", port: 0, portOption: "" });
  onTestFinished(() => void server.close());
  return taken.ok ? taken.value : 0;
}

const STATE = '{"type":"state","data":{"nodes":[{"uuid":"a","state":"leader"}]}}';
const pageFolder = (): Promise<string> =>
  folderOf({
    "index.html": "<html><head></head></html>",
    "recordings/five-nodes-three-crashes.ndjson": `[10,${STATE}]\n[7500,${STATE}]\n`,
  });

describe("the command line", () => {
  it.each([
    ["--help"],
    ["help", "play"],
    ["serve", "--help"],
    ["play", "-h"],
    ["relay", "--help"],
    ["demo", "--help"],
    ["pfsd", "-h"],
    ["pfsd", "-help"],
    ["sim", "--help"],
    ["record", "--help"],
    ["check", "--help"],
    ["doctor", "--help"],
    ["relay", "--help"],
    ["bridge", "--help"],
    ["bridge", "--help"],
    ["bridge", "etcd", "--help"],
    ["bridge", "nats", "--help"],
  ])("helps with examples and exit codes: %s %s", async (...words) => {
    const { code, out, err } = await runCommand(words.filter((word) => word !== undefined));
    expect(code).toBe(0);
    expect(out).toContain("Examples:\n  raftglass");
    expect(out).toContain("Exit codes:");
    expect(err).toBe("");
  });

  it("tells how to get the command only where it was run by its path in a checkout", () => {
    expect(installHint("/home/me/raftglass/dist/server/cli.js")).toContain("npm install -g .");
    expect(installHint("/usr/local/bin/raftglass")).toBe("");
    const onWindows = "C:\\npm\\node_modules\\raftglass\\dist\\server\\cli.js";
    expect(installHint(onWindows)).toBe("");
  });

  it("says its version on stdout", async () => {
    expect(await runCommand(["--version"])).toEqual({ code: 0, out: "1.2.3", err: "" });
  });

  it.each([
    [["paly", "a.ndjson"], "Did you mean play?"],
    [["recrod", "a"], "Did you mean record?"],
    [["docter", "a"], "Did you mean doctor?"],
    [["--prot", "1"], "Did you mean --port?"],
    [["record", "a", "--outptu", "b"], "Did you mean --output?"],
    [["doctor", "a", "--second-cleint"], "Did you mean --second-client?"],
    [["play"], "missing required argument"],
    [["serve", "extra"], "too many arguments"],
    [["--port", "99999"], "0 to 65535"],
    [["--host", ""], "host name or an address"],
    [["--exporter", "ftp://a"], "ws://"],
    [["--exporter", "a", "--export-port", "1"], "cannot be used with"],
    [["play", "a", "--speed", "0"], "0.01"],
    [["play", "a", "--start", "-1"], "seconds"],
    [["--allow-origin", "a.example/x"], "origin"],
    [["relay"], "missing required argument"],
    [["relay", "ftp://a"], "ws://"],
    [["relay", "a", "--log-format", "xml"], "text, json"],
    [["demo", "--nodes", "0"], "from 1 to 101"],
    [["demo", "--seed", "1.5"], "whole number"],
    [["demo", "--exporter", "a", "--nodes", "3"], "cannot be used with"],
    [["demo", "--exporter", "a", "--no-chaos"], "cannot be used with"],
    [["pfsd", "-enable-exports"], "Did you mean --enable-export?"],
    [["pfsd", "-export-port", "x"], "0 to 65535"],
    [["pfsd", "-enable-export=perhaps"], "--enable-export=perhaps"],
    [["sim", "--faults", "votes-twice,nonsense"], 'no fault "nonsense"'],
    [["sim", "--rules", "raft"], "figure-2, hybrid or etcd"],
    [["sim", "--steps", "0"], "from 1 to"],
    [["bridge", "ectd", "a"], "Did you mean etcd?"],
    [["bridge", "etcd"], "missing required argument"],
    [["bridge", "nats"], "missing required argument"],
    [["bridge", "etcd", "a", "--every", "5"], "from 20 to 60000"],
  ])("answers %j with code 2 and a way on", async (words, hint) => {
    const { code, out, err } = await runCommand(words);
    expect(code).toBe(2);
    expect(err).toContain(hint);
    expect(err).toContain("--help");
    expect(out).toBe("");
  });
});

describe("a terminal", () => {
  const HOSTILE = "\u001b]0;mine\u0007\u202e\u009b2J\r";
  const OBEYED = /[^\P{Control}\n]|\u202e/u;

  it.each([
    [["play", `/nowhere/${HOSTILE}`]],
    [["play", `/nowhere/two\nlines${HOSTILE}`]],
    [["record", `ws://SERVER/${HOSTILE}`]],
    [[`pl${HOSTILE}ay`]],
    [["serve", `--${HOSTILE}`]],
    [["serve", "--port", HOSTILE]],
    [["sim", "--faults", HOSTILE]],
  ])("obeys nothing in what is said of %j", async (words) => {
    const host = await stoppedServer();
    const filled = words.map((word) => word.replace("SERVER", host));
    const { err, out, code } = await runCommand(filled);
    expect(code).not.toBe(0);
    expect(err).not.toBe("");
    expect(`${out}${err}`).not.toMatch(OBEYED);
  });

  it("obeys nothing of a recording that is complained about, or of its name", async () => {
    // Windows forbids the characters below the space in a name, but allows the other controls.
    const hostile = process.platform === "win32" ? "]0;mine\u202e\u009b2J" : `${HOSTILE}\n`;
    const name = `a${hostile}.ndjson`;
    const folder = await folderOf({ [name]: `[0,${STATE}]\n${HOSTILE}\n` });
    const running = startCommand(["play", join(folder, name), "--export-port", "0"]);
    await running.firstOutput;
    expect(running.err).toHaveLength(1);
    expect(running.out).toHaveLength(1);
    expect(running.out[0]).toContain("]0;mine");
    expect([...running.err, ...running.out].join("")).not.toMatch(OBEYED);
  });
});

describe("raftglass serve", () => {
  it("says one line, shows its own exporter, and ends cleanly", { tags: "long" }, async () => {
    const page = await pageFolder();
    const running = startCommand(["--port", "0", "--export-port", "0"], page);
    const line = await running.firstOutput;
    expect(line).toMatch(
      /^Raftglass shows ws:\/\/127\.0\.0\.1:\d+ at http:\/\/127\.0\.0\.1:\d+\/$/,
    );
    const exporter = addressIn(line, "ws");
    expect((await factsAt(addressIn(line, "http"))).exporter).toBe(exporter);

    // The capture begins where there is a leader: the greeting holds what was before.
    const viewer = await watch(exporter);
    await viewer.received(2);
    expect(viewer.texts[0]).toContain('"state":"leader"');
    expect(viewer.texts[1]).toBe(STATE);
    running.stop();
    expect(await running.code).toBe(0);
    expect(await viewer.closed).toEqual({ code: 1001, words: "the exporter was stopped" });
    expect(running.out).toEqual([line]);
    expect(running.err).toEqual([]);
  });

  it("shows the exporter that is named, and starts none", async () => {
    const page = await folderOf({ "index.html": "<head></head>" });
    const running = startCommand(["serve", "--port", "0", "--exporter", "pfsd-1"], page);
    const line = await running.firstOutput;
    expect(line).toMatch(/^Raftglass shows ws:\/\/pfsd-1:10100 at /);
    expect((await factsAt(addressIn(line, "http"))).exporter).toBe("ws://pfsd-1:10100");
    running.stop();
    expect(await running.code).toBe(0);
  });

  it("tells the page where a proxy serves the exporter", async () => {
    const page = await pageFolder();
    const ports = ["--port", "0", "--export-port", "0"];
    const running = startCommand(
      [...ports, "--public-exporter", "wss://class.example.org/stream"],
      page,
    );
    const { exporter } = await factsAt(addressIn(await running.firstOutput, "http"));
    expect(exporter).toBe("wss://class.example.org/stream");
  });

  it("warns of a host that others reach, and names the exporter as the page", async () => {
    const page = await pageFolder();
    const open = ["--host", "0.0.0.0", "--no-token", "--port", "0", "--export-port", "0"];
    const running = startCommand(open, page);
    const line = await running.firstOutput;
    expect(running.err).toEqual([expect.stringContaining("everyone who can reach 0.0.0.0")]);
    const url = addressIn(line, "http").replace("127.0.0.1", "localhost");
    expect((await factsAt(url)).exporter).toBe(
      addressIn(line, "ws").replace("127.0.0.1", "localhost"),
    );
  });

  it("gives the token to its page and to its exporter, in one line and nowhere else", async () => {
    const page = await pageFolder();
    const running = startCommand(["--host", "0.0.0.0", "--port", "0", "--export-port", "0"], page);
    const line = await running.firstOutput;
    const { searchParams, origin } = new URL(addressIn(line, "http"));
    const token = searchParams.get("token") ?? "";
    expect(token).toMatch(/^[0-9a-f]{32}$/);
    expect(running.err[0]).toContain("Only those who know the token can watch");
    expect((await fetch(`${origin}/?facts`)).status).toBe(401);
    const facts = await factsAt(addressIn(line, "http"));
    const exporter = facts.exporter ?? "";
    expect(addressIn(line, "ws")).toBe(`${exporter}/?token=${token}`);
    expect(JSON.stringify(facts)).not.toContain(token);
    expect(await tryToWatch(exporter)).toMatchObject({ status: 401 });
    await (await watch(`${exporter}/?token=${token}`)).received(1);
  });

  it("hides the token of another's exporter in its line and from the page", async () => {
    const page = await folderOf({ "index.html": "<head></head>" });
    const exporter = "ws://pfsd-1:10100/?token=a-secret-of-theirs";
    const running = startCommand(["--port", "0", "--exporter", exporter], page);
    const line = await running.firstOutput;
    expect(line).toContain("Raftglass shows ws://pfsd-1:10100/?token=*** at ");
    expect((await factsAt(addressIn(line, "http"))).exporter).toBe("ws://pfsd-1:10100/");
  });

  it.each([
    ["--port", "--export-port", "--port"],
    ["--export-port", "--port", "--exporter 127.0.0.1:"],
  ])("says which port is taken: %s", async (option, other, remedy) => {
    const port = await takenPort();
    const page = await pageFolder();
    const running = startCommand([option, `${port}`, other, "0"], page);
    expect(await running.code).toBe(1);
    expect(running.out).toEqual([]);
    expect(running.err).toHaveLength(1);
    expect(running.err[0]).toContain(`Port ${port} on 127.0.0.1 is taken`);
    expect(running.err[0]).toContain(option);
    expect(running.err[0]).toContain(remedy);
  });

  it("says when both ports are the same", async () => {
    const { code, err } = await runCommand(["--port", "4711", "--export-port", "4711"]);
    expect(code).toBe(2);
    expect(err).toContain("can't share a port");
  });

  it("says when the machine has no such address", async () => {
    const { code, err } = await runCommand([
      "--exporter",
      "a",
      "--host",
      "192.0.2.1",
      "--port",
      "0",
    ]);

    expect(code).toBe(1);
    expect(err).toBe("This machine has no address 192.0.2.1. Choose one of its own with --host.");
  });
});

describe("raftglass play", () => {
  it("prints the address with the token, where others reach it", async () => {
    const folder = await folderOf({ "a.ndjson": `[0,${STATE}]\n[60000,${STATE}]\n` });
    const words = ["play", join(folder, "a.ndjson"), "--export-port", "0", "--host", "0.0.0.0"];
    const running = startCommand(words);
    const address = addressIn(await running.firstOutput, "ws");
    expect(await tryToWatch(new URL(address).origin)).toMatchObject({ status: 401 });
    await (await watch(address)).received(1);
  });

  it("plays to the end, says goodbye and ends", { tags: "long" }, async () => {
    const folder = await folderOf({ "a.ndjson": `[0,${STATE}]\nrubbish\n[1000,[]]\n` });
    const running = startCommand(["play", join(folder, "a.ndjson"), "--export-port", "0"]);
    const line = await running.firstOutput;
    expect(line).toMatch(/^Raftglass plays a\.ndjson \(2 frames, 1\.0 s\) at ws:/);
    const viewer = await watch(addressIn(line, "ws"));
    expect(await viewer.closed).toEqual({ code: 1000, words: "end of recording" });
    expect(viewer.texts.at(-1)).toBe("[]");
    expect(await running.code).toBe(0);
    expect(running.err).toEqual(["Line 2 is no frame: “rubbish”"]);
  });

  it.each([
    ["missing.ndjson", "there is no such file"],
    ["empty.ndjson", "This file is empty"],
    ["rubbish.ndjson", "It is not a recording"],
    [".", "It is not a recording"],
  ])("says in a sentence why %s can't be played", async (name, why) => {
    const folder = await folderOf({ "empty.ndjson": "", "rubbish.ndjson": "rubbish" });
    const { code, out, err } = await runCommand(["play", join(folder, name)]);
    expect(code).toBe(1);
    expect(err).toContain(why);
    expect(err.split("\n")).toHaveLength(1);
    expect(out).toBe("");
  });

  it("says when the start is after the end", async () => {
    const folder = await folderOf({ "a.ndjson": `[1500,${STATE}]` });
    const { code, err } = await runCommand(["play", join(folder, "a.ndjson"), "--start", "2"]);
    expect(code).toBe(1);
    expect(err).toBe("a.ndjson is over after 0 s. Choose an earlier --start.");
  });
});
