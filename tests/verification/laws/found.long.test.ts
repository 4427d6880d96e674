/** Trials that once broke a law. CI's share of the laws need not have them. */
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { LAWS, tryLaw } from "./laws.ts";
import { runsIn } from "./runs.ts";

const RUNS = runsIn(fileURLToPath(new URL("../../fixtures/exporter-runs", import.meta.url)));

it.each([
  ["no-contradiction", "hashicorp-frozen-leader", "a frozen leader's bar"],
  ["no-contradiction", "hashicorp-unseen-replies", "the cells of a leader without reports"],
  ["no-contradiction", "hashicorp-restarting-follower", "a doubt that follows a problem"],
  ["no-contradiction", "pfsd-seven-leaders-host-1+2", "a leader that is cut off"],
  ["no-contradiction", "pfsd-seven-leaders-host-1", "an unreachable member's heartbeats"],
  ["no-lastLogIndex", "hashicorp-late-replies", "a rising commit index as an answer"],
  ["no-commitIndex", "pfsd-relabelled-entry", "the term of the committed entry"],
  ["late-reports", "pfsd-five-host-4", "an election during the exporter's freeze"],
])("%s holds on %s: %s", (lawName, runName) => {
  const law = requireValue(
    LAWS.find(({ name }) => name === lawName),
    lawName,
  );

  const run = requireValue(
    RUNS.find(({ name }) => name === runName),
    runName,
  );

  // Names are relative to `tests`, and take part in what is drawn.
  const named = { ...run, name: `fixtures/exporter-runs/${runName}` };
  expect(tryLaw(law, named, 20_260_101).violations).toEqual([]);
});

it.each([
  ["more-hosts", "own-views/three-killed", "the dead, and requests"],
  ["late-exporter", "own-views/three-killed", "a dead leader's last heartbeat"],
  ["more-fields", "pfsd-runs/one-write", "cells beside match indexes"],
])("%s holds on the hosts of %s: %s", (lawName, folder) => {
  const law = LAWS.find(({ name }) => name === lawName)!;
  const run = runsIn(`tests/fixtures/${folder}`).at(-1)!;
  const named = { ...run, name: `fixtures/${folder}/${run.name}` };
  expect(tryLaw(law, named, 20_260_101).violations).toEqual([]);
});

it.each([
  ["no-contradiction", "pfsd-fifteen-faults", "long outages, a healed split and a late report"],
  ["batch", "etcd-lone-candidate", "a deposed leader that reports no other role"],
])("%s holds on the lecture %s: %s", (lawName, runName) => {
  const law = LAWS.find(({ name }) => name === lawName)!;
  const run = runsIn("tests/fixtures/lectures").find(({ name }) => name === runName)!;
  const named = { ...run, name: `fixtures/lectures/${runName}` };
  expect(tryLaw(law, named, 20_260_101).violations).toEqual([]);
});

it.each([
  ["add-exporter", 20_260_104, "exporter-runs", "pfsd-five-host-1+2", 31],
  ["repeat-state", 20_260_102, "exporter-runs", "pfsd-follower-view", 15],
  ["late-start", 20_260_108, "lectures", "pfsd-successor-dies", 19],
  ["step-ts", 20_260_106, "lectures", "etcd-restart-in-outage", 644],
])(
  "%s with seed %i accepts the true answer in %s/%s at %i s",
  (lawName, seed, folder, runName, second) => {
    const law = LAWS.find(({ name }) => name === lawName)!;
    const run = runsIn(`tests/fixtures/${folder}`).find(({ name }) => name === runName)!;
    const { violations } = tryLaw(law, { ...run, name: `fixtures/${folder}/${runName}` }, seed);
    expect(violations.filter(({ at }) => at === 1_000 * second)).toEqual([]);
  },
);
