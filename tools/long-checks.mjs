/**
 * `npm run test:long` runs every long check whole, which takes hours. With `-- --share` it runs a
 * small part of each, as CI does. A check that fails prints its seed; the others still run.
 * `--virtual-time` runs only the checks that a busy machine can't fail, and `--real-time` the rest.
 */
import { spawnSync } from "node:child_process";

/** The words after `npm run`. Without a `share`, `npm run clusters` has one. */
const CHECKS = [
  {
    what: "unit tests on large inputs and all real logs, and long runs of properties",
    share: "unit -- --mode long",
    whole: "unit",
    wholeEnv: { RAFTGLASS_LONG: "1" },
  },
  {
    what: "the answers to logs, beside their truth",
    share: "scoreboard -- --check",
    whole: "scoreboard -- --check",
    clock: "virtual",
  },
  {
    what: "random scripts on etcd's Raft and on ours",
    share: "oracle -- --scripts 5000",
    whole: "oracle",
    clock: "virtual",
  },
  {
    what: "Raft in random worlds",
    share: "raft:check -- --seeds 30 --from 10001",
    whole: "raft:check -- --seeds 10000",
    clock: "virtual",
  },
  {
    what: "Raft in every state of small worlds",
    share: "raft:check -- --states write",
    whole: "raft:check -- --states",
    clock: "virtual",
  },
  {
    what: "what the page says of random clusters",
    share: "truth:check -- --worlds 100 --from 10001",
    whole: "truth:check -- --worlds 10000",
    clock: "virtual",
  },
  {
    what: "planted bugs that raftglass check must find",
    share: "own-raft:check -- --some",
    whole: "own-raft:check",
    clock: "virtual",
  },
  {
    what: "the same worlds on each version of Node that we promise",
    share: "trace:nodes",
    whole: "trace:nodes",
    clock: "virtual",
  },
  {
    what: "random handshakes and frames to all that listens",
    share: "fuzz -- --count 20000",
    whole: "fuzz",
  },
  { what: "the logs of real clusters that go through faults", whole: "history:check" },
];

const args = process.argv.slice(2);
if (args.some((arg) => !["--share", "--virtual-time", "--real-time"].includes(arg))) {
  console.error("Usage: npm run test:long -- [--share] [--virtual-time | --real-time]");
  process.exit(2);
}
const size = args.includes("--share") ? "share" : "whole";
const only = args.find((arg) => arg.endsWith("-time"));

const failed = [];
for (const { what, wholeEnv, clock = "real", [size]: words } of CHECKS) {
  if (words === undefined || (only !== undefined && only !== `--${clock}-time`)) continue;
  console.log(`\n== ${what}: npm run ${words}`);
  const began = performance.now();
  const { status, signal } = spawnSync("npm", ["run", "--silent", ...words.split(" ")], {
    stdio: "inherit",
    env: { ...process.env, ...(size === "whole" && wholeEnv) },
  });
  if (signal === "SIGINT") process.exit(130);
  const seconds = Math.round((performance.now() - began) / 1_000);
  console.log(`== ${status === 0 ? "passed" : "FAILED"} in ${seconds} s`);
  if (status !== 0) failed.push(what);
}
for (const what of failed) console.error(`Failed: ${what}.`);
process.exitCode = failed.length === 0 ? 0 : 1;
