import { afterEach, describe, expect, it, vi } from "vitest";
import { EnvironmentCommand } from "./environment-command.ts";
import { port } from "../shared/option-parsers.ts";
import { folderOf } from "#tests/support/server/temporary.ts";
import { runCommand, startCommand } from "#tests/support/server/run-command.ts";

/** The options of a command, given these words and that environment. */
function flagsOf(
  environment: Readonly<Record<string, string>>,
  ...words: readonly string[]
): unknown {
  let parsed: unknown;
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
  const program = new EnvironmentCommand("raftglass").exitOverride();
  program.configureOutput({ writeErr: () => {} });

  program
    .command("any")
    .option("--export-port <number>", "", port, 1)
    .option("--loop", "")
    .option("--no-chaos", "")
    .option("--allow-host <name>", "", (name, before: readonly string[]) => [...before, name], [])
    .action((flags: unknown) => {
      parsed = flags;
    });

  program.parse(["any", ...words], { from: "user" });
  return parsed;
}

const NOTHING = { exportPort: 1, chaos: true, allowHost: [] };

describe("the environment", () => {
  afterEach(() => vi.unstubAllEnvs());

  it.each([
    [{}, NOTHING],
    [{ RAFTGLASS_EXPORT_PORT: "7" }, { ...NOTHING, exportPort: 7 }],
    [{ RAFTGLASS_EXPORT_PORT: "" }, NOTHING],
    [{ RAFTGLASS_LOOP: "1" }, { ...NOTHING, loop: true }],
    [{ RAFTGLASS_LOOP: "yes" }, { ...NOTHING, loop: true }],
    [{ RAFTGLASS_LOOP: "0" }, NOTHING],
    [{ RAFTGLASS_LOOP: "False" }, NOTHING],
    [{ RAFTGLASS_NO_CHAOS: "true" }, { ...NOTHING, chaos: false }],
    [{ RAFTGLASS_ALLOW_HOST: "a" }, { ...NOTHING, allowHost: ["a"] }],
    [{ EXPORT_PORT: "7", RAFTGLASS_PORT: "8" }, NOTHING],
    // A Kubernetes service called raftglass-export.
    [{ RAFTGLASS_EXPORT_PORT: "tcp://10.0.0.1:10100" }, NOTHING],
  ])("%j is %j", (environment, flags) => {
    expect(flagsOf(environment)).toEqual(flags);
  });

  it("gives way to the command line", () => {
    const environment = { RAFTGLASS_EXPORT_PORT: "7", RAFTGLASS_ALLOW_HOST: "a" };
    expect(flagsOf(environment, "--export-port", "8", "--allow-host", "b")).toMatchObject({
      exportPort: 8,
      allowHost: ["b"],
    });
  });

  it("is named where it is wrong", async () => {
    vi.stubEnv("RAFTGLASS_PORT", "no port");
    const { code, err } = await runCommand(["serve"]);
    expect(code).toBe(2);
    expect(err).toContain("value 'no port' from env 'RAFTGLASS_PORT' is invalid");
  });

  it("of a Kubernetes service called raftglass keeps no command from starting", async () => {
    vi.stubEnv("RAFTGLASS_PORT", "tcp://10.0.0.1:10101");
    vi.stubEnv("RAFTGLASS_EXPORT_PORT", "tcp://10.0.0.1:10100");
    const { code, out } = await runCommand(["serve", "--port", "0", "--help"]);
    expect(code).toBe(0);
    expect(out).toContain("(default: 10101)");
    // Without --port it would listen on 10101; that the two ports are equal is said before.
    const { err } = await runCommand(["serve", "--export-port", "10101"]);
    expect(err).toContain("can't share a port");
  });

  it("is listed in the help of each option", async () => {
    const { out } = await runCommand(["play", "--help"]);
    expect(out.replace(/\s+/g, " ")).toContain("env: RAFTGLASS_EXPORT_PORT)");
    expect(out).toContain("RAFTGLASS_SPEED");
    expect(out).toContain("RAFTGLASS_LOOP");
  });
});

it("a command that listens says at once on a terminal that it starts", async () => {
  const page = await folderOf({ "index.html": "<head></head>" });
  const words = ["serve", "--port", "0", "--exporter", "a"];
  const running = startCommand(words, page, { isTerminal: true });
  expect(await running.firstError).toBe("Starting…");
  expect(await running.firstOutput).toMatch(/^Raftglass shows/);
});
