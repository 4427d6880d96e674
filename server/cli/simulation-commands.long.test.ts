import { describe, expect, it } from "vitest";
import { FAULTS } from "#classroom/core/raft/index.ts";
import { MAX_NODES as MOST_SIMULATED } from "#classroom/core/simulation/index.ts";
import { fromGoFlags } from "./simulation-commands.ts";
import { MAX_NODES_OPTION } from "../shared/option-parsers.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { addressIn, runCommand, startCommand } from "#tests/support/server/run-command.ts";
import { watch } from "#tests/support/server/test-viewer.ts";
import { factsAt } from "#tests/support/server/printed-link.ts";

const pageFolder = (): Promise<string> => folderOf({ "index.html": "<html><head></head></html>" });

describe("raftglass demo", () => {
  it("says one line, shows a simulation, and ends cleanly", async () => {
    const words = ["demo", "--port", "0", "--export-port", "0", "--nodes", "3", "--seed", "7"];
    const running = startCommand(words, await pageFolder());
    const line = await running.firstOutput;
    expect(line).toMatch(
      /^Raftglass shows ws:\S+ \(a simulation, 3 nodes, seed 7\) at http:\/\/127\.0\.0\.1:\d+\/$/,
    );
    const exporter = addressIn(line, "ws");
    expect((await factsAt(addressIn(line, "http"))).exporter).toBe(exporter);
    const viewer = await watch(exporter);
    await viewer.received(2);
    expect(viewer.texts[0]).toContain('"kind":"simulation","name":"Raftglass","version":"1.2.3"');
    expect(viewer.texts[0]).toContain("leader");
    expect(viewer.texts[0]?.match(/commonName/g)).toHaveLength(3);
    running.stop();
    expect(await running.code).toBe(0);
    expect(await viewer.closed).toEqual({ code: 1001, words: "the exporter was stopped" });
    expect(running.out).toEqual([line]);
    expect(running.err).toEqual([]);
  });

  it.each([
    [[], true],
    [["--no-chaos"], false],
  ])("with %j, a node fails: %s", async (options, fails) => {
    const words = ["demo", "--port", "0", "--export-port", "0", "--speed", "100", ...options];
    const running = startCommand(words, await pageFolder());
    const viewer = await watch(addressIn(await running.firstOutput, "ws"));
    // Heartbeats of much longer than the first leader lasts.
    await viewer.received(600);
    running.stop();
    await running.code;
    expect(viewer.texts.some((text) => text.includes("inactive"))).toBe(fails);
  });

  it("shows the exporter that is named instead", async () => {
    const page = await pageFolder();
    const running = startCommand(["demo", "--port", "0", "--exporter", "pfsd-1"], page);
    expect(await running.firstOutput).toMatch(/^Raftglass shows ws:\/\/pfsd-1:10100 at /);
    running.stop();
    expect(await running.code).toBe(0);
  });
});

describe("raftglass pfsd", () => {
  it("exports nothing unless it is asked to", async () => {
    const running = startCommand(["pfsd", "-export-port", "0"]);
    expect(await running.firstError).toContain("exports nothing. To watch them: -enable-export.");
    running.stop();
    expect(await running.code).toBe(0);
    expect(running.out).toEqual([]);
  });

  it.each([
    ["as the Go program takes them", ["-enable-export", "-export-port", "0"]],
    ["with two dashes", ["--enable-export", "--export-port=0"]],
  ])("takes its options %s", async (_, words) => {
    const running = startCommand(["pfsd", ...words]);
    const line = await running.firstOutput;
    const one = await watch(addressIn(line, "ws"));
    const two = await watch(addressIn(line, "ws"));
    for (const viewer of [one, two]) {
      await viewer.received(1);
      const { type, data } = JSON.parse(viewer.texts[0] ?? "") as {
        readonly type: string;
        readonly data: { readonly nodes: readonly object[] };
      };
      expect(type).toBe("state");
      expect(data.nodes).toHaveLength(5);
    }

    expect(one.texts[0]).toBe(two.texts[0]);
    running.stop();
    expect(await running.code).toBe(0);
  });

  it.each([
    [
      ["pfsd", "-enable-export"],
      ["pfsd", "--enable-export"],
    ],
    [
      ["-export-port=1", "-h", "-1"],
      ["--export-port=1", "-h", "-1"],
    ],
    [
      ["-enable-export=true", "--enable-export=1"],
      ["--enable-export", "--enable-export"],
    ],
    [["-enable-export=false", "x"], ["x"]],
  ])("reads %j as %j", (words, read) => {
    expect(fromGoFlags(words)).toEqual(read);
  });
});

describe("raftglass sim", () => {
  it("prints the hash and nothing else on stdout, the same each time", async () => {
    const words = ["sim", "--seed", "2", "--steps", "1500"];
    const { code, out, err } = await runCommand(words);
    expect(code).toBe(0);
    expect(out).toMatch(/^[0-9a-f]{64}$/);
    expect(err).toMatch(/^Seed 2: 5 nodes, 1500 events, \S+ s of .*\. Every property held\.$/);
    expect((await runCommand(words)).out).toBe(out);
  });

  it("ends with code 4 where a property falls, and says how to see it again", async () => {
    const { code, out, err } = await runCommand(["sim", "--faults", "votes-twice", "--nodes", "3"]);
    expect(code).toBe(4);
    expect(err).toContain("Modified Raft: votes-twice.");
    expect(err).toContain("ElectionSafety fell. node-");
    const command = /Replay it with: raftglass (.*)$/m.exec(err)?.[1] ?? "";
    expect(await runCommand(command.split(" "))).toEqual({ code, out, err });
  });

  it.each([
    ["!3,", []],
    ["!3,", ["--rules", "figure-2"]],
    ["!2,", ["--rules", "hybrid"]],
    ["!1,", ["--rules", "etcd"]],
  ])("makes a run that begins with %s for %j, and replays it so", async (version, rules) => {
    const words = ["sim", "--faults", "votes-twice", "--nodes", "3", "--json", ...rules];
    const { out, err } = await runCommand(words);
    expect(out).toContain(`"run":"${version}`);
    const command = /Replay it with: raftglass (.*)$/m.exec(err)?.[1] ?? "";
    expect((await runCommand([...command.split(" "), "--json"])).out).toBe(out);
  });

  it("has another word when a rule is broken and nothing falls", async () => {
    const words = ["sim", "--faults", "two-changes-at-once", "--steps", "500"];
    const { code, err } = await runCommand(words);
    expect(code).toBe(0);
    expect(err).toContain("Every property held.\nIt may fall with another --seed");
  });

  it("tells the same as JSON", async () => {
    const { code, out } = await runCommand(["sim", "--faults", "votes-twice", "--json"]);
    expect(code).toBe(4);

    expect(JSON.parse(out)).toMatchObject({
      seed: 1,
      nodes: 5,
      faults: ["votes-twice"],
      violation: { invariant: "ElectionSafety" },
      hash: expect.stringMatching(/^[0-9a-f]{64}$/) as string,
      run: expect.stringContaining("votes-twice") as string,
    });
  });

  it("says when it was stopped before its end", async () => {
    const running = startCommand(["sim", "--steps", "10000000"]);
    running.stop();
    expect(await running.code).toBe(1);
    expect(running.err).toEqual([expect.stringContaining("stopped before its end")]);
    expect(running.out).toEqual([]);
  });

  it("lists every rule that can be switched off", async () => {
    const { code, out } = await runCommand(["sim", "--list-faults"]);
    expect(code).toBe(0);
    expect(out.split("\n").map((line) => line.split(" ")[0])).toEqual(FAULTS.map(({ id }) => id));
  });
});

it("takes as many nodes as a simulation does", () => {
  expect(MAX_NODES_OPTION).toBe(MOST_SIMULATED);
});
