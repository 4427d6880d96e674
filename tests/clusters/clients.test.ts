import { execFile } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { Reporter } from "../../clients/typescript/raftglass.ts";
import { hasProgram, isInstalled } from "../support/server/programs.ts";
import { runCommand } from "../support/server/run-command.ts";

const run = promisify(execFile);
const folder = mkdtempSync(join(tmpdir(), "raftglass-clients-"));
afterAll(() => rmSync(folder, { recursive: true }));

interface Language {
  readonly name: string;
  readonly program: string;
  readonly build?: readonly string[];
  readonly command: readonly string[];
}

/** Each runs the example beside the file to copy. */
const LANGUAGES: readonly Language[] = [
  {
    name: "go",
    program: "go",
    build: ["go", "build", "-gcflags=-lang=go1.15", "-o", join(folder, "go-example"), "./example"],
    command: [join(folder, "go-example")],
  },
  { name: "python", program: "python3", command: ["python3", "-B", "example.py"] },
  {
    name: "rust",
    program: "rustc",
    build: ["rustc", "--edition", "2021", "-o", join(folder, "rust-example"), "example.rs"],
    command: [join(folder, "rust-example")],
  },
  {
    name: "java",
    program: "javac",
    build: ["javac", "-d", folder, "Raftglass.java", "Example.java"],
    command: ["java", "-cp", folder, "Example"],
  },
];

const TOLD_BY_THE_TEST = /S1 applied "?x"? at index 1, but S3.*votes failed at .*: no agreement/s;

async function findingsIn(file: string): Promise<string> {
  return (await runCommand(["check", file])).out;
}

/** Accepts connections, but reads nothing. */
async function startDeafListener(): Promise<string> {
  const server = createServer({ pauseOnConnect: true }, (socket) => {
    socket.on("error", () => {});
    onTestFinished(() => void socket.destroy());
  });
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  return `tcp:127.0.0.1:${typeof address === "object" ? address?.port : 0}`;
}

for (const { name, program, build, command } of LANGUAGES) {
  describe.runIf(hasProgram(program))(`the file for ${name}`, () => {
    it("reports what check reads, and never waits for a listener", async () => {
      const cwd = fileURLToPath(new URL(`../../clients/${name}/`, import.meta.url));
      const [compiler, ...options] = build ?? [];
      if (compiler !== undefined) await run(compiler, options, { cwd });
      const [file, ...words] = command;
      const start = (target: string, heartbeats: number): Promise<{ stderr: string }> =>
        run(file ?? "", [...words, target, String(heartbeats)], { cwd });
      const recording = join(folder, `${name}.ndjson`);
      expect((await start(recording, 10)).stderr.trim()).toBe("0");
      const findings = await findingsIn(recording);
      expect(findings).toContain("S2 voted for S1 and for S3 in term 2.");
      expect(findings).toMatch(TOLD_BY_THE_TEST);
      const dropped = await start(await startDeafListener(), 250_000);
      expect(Number(dropped.stderr)).toBeGreaterThan(0);

      // It goes on, and ends well, when the reader of its stdout has left.
      const piped = ["-c", 'set -o pipefail; "$@" - 5000 | head -1', "bash", ...command];
      const env = { ...process.env, PYTHONUNBUFFERED: "" };
      expect(Number((await run("bash", piped, { cwd, env })).stderr)).toBeGreaterThan(0);
    });
  });
}

/** Where Debian puts the sources of Go libraries. */
const GO_LIBRARIES = "/usr/share/gocode";
const HASHICORP_RAFT = `${GO_LIBRARIES}/src/github.com/hashicorp/raft`;

describe.runIf(isInstalled("hashicorp/raft", existsSync(HASHICORP_RAFT)))(
  "the file for hashicorp/raft",
  () => {
    it("reports who leads, and breaks no rule", async () => {
      const copies = join(folder, "src", "raftglass");
      mkdirSync(copies, { recursive: true });

      for (const file of ["go/raftglass.go", "go-hashicorp-raft/observer.go"]) {
        const source = fileURLToPath(new URL(`../../clients/${file}`, import.meta.url));
        copyFileSync(source, join(copies, basename(file)));
      }

      const cwd = fileURLToPath(new URL("support/observed-raft/", import.meta.url));
      const recording = join(folder, "observed.ndjson");
      const env = { ...process.env, GO111MODULE: "off", GOPATH: `${folder}:${GO_LIBRARIES}` };
      await run("go", ["run", ".", recording], { cwd, env });
      const { out, code } = await runCommand(["check", recording]);
      expect(out).toMatch(/3 nodes, 2 leaders/);
      expect([code, out]).toEqual([0, expect.not.stringContaining("wrong ")]);
    });
  },
);

describe("the file for typescript", () => {
  const vote = { term: 2, granted: true };
  const report = (reporter: Reporter): void => {
    reporter.test({ test: "votes", members: ["S1", "S2", "S3"] });
    for (const candidate of ["S1", "S3"]) {
      const log = { lastLogIndex: 0, lastLogTerm: 0 };
      reporter.message(candidate, "S2", "request-vote", { term: 2, ...log });
      reporter.message("S2", candidate, "request-vote-reply", vote);
    }
    reporter.applied("S1", 1, "x");
    reporter.applied("S3", 1, "y");
    reporter.test({ failed: "no agreement" });
  };

  it("reports what check reads", async () => {
    const recording = join(folder, "typescript.ndjson");
    const reporter = new Reporter(recording);
    report(reporter);
    reporter.close();
    await expect.poll(() => findingsIn(recording)).toMatch(TOLD_BY_THE_TEST);
    expect(await findingsIn(recording)).toContain("S2 voted for S1 and for S3");
    expect(reporter.dropped).toBe(0);
  });

  it("writes to a listener, and drops lines when nobody reads them", async () => {
    const reporter = new Reporter(await startDeafListener());
    onTestFinished(() => reporter.close());
    for (let n = 0; n < 30; n += 1) reporter.message("S1", "S2", "x", { text: "x".repeat(1e6) });
    expect(reporter.dropped).toBeGreaterThan(0);
    reporter.message("S1", "S2", "x", { cycle: reporter, number: 1n });
    expect(reporter.dropped).toBeGreaterThan(1);
  });
});
