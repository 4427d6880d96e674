/** One trial for each rule about missing and foreign lines, since CI's share has few of them. */
import { expect, test } from "vitest";
import { history } from "#server/commands/history.ts";
import { timelineCuts } from "../corpus.ts";
import { nameOfTrial, runTrial } from "./trial.ts";

const CUTS = timelineCuts();

test.each([
  ["a complaint of no leader casts doubt", "gap", "consul-1.7.3-cuts/3/tail"],
  ["a process that is heard later had not stopped", "gap", "consul-1.7.3-cuts/5/all"],
  ["a candidate with a vote may have won", "gap", "faults-etcd-follower-cut-off/6/all"],
  ["a deposed leader owes no heartbeats", "gap", "faults-etcd-follower-cut-off/9/tails"],
  ["a replayed addition is no news", "gap", "force-new-cluster-two-leaders-a/8/all"],
  ["a forced member removes nobody else", "gap", "force-new-cluster-two-leaders-a/8/tails"],
  ["a retry after silence reveals a gap", "gap", "nats-2.15.1/8/all"],
  ["an address that others reach is open", "gap", "nats-2.9.10-five/1/all"],
  ["a restarted member that others reach is back", "gap", "nats-2.9.10-five/4/all"],
  ["a closed port bounds a reign", "gap", "nats-2.9.10-five/8/all"],
  ["a skipped term reveals a gap", "gap", "nomad-1.11.3/8/all"],
  ["a spare log leaves the voters uncounted", "gap", "pfsd-master/3/all"],
  ["a campaign hides a step-down", "gap", "pfsd-three-real/8/one"],
  ["a vote request dates a doubt", "gap", "quorum-lost-leader-dead-etcd-a/4/all"],
  ["a lost route bounds a reign", "gap", "quorum-lost-leader-dead-nats-a/9/all"],
  ["a closing member knows no peers", "gap", "restore-terms-begin-again-a/4/all"],
  ["a stopping listener knows no peers", "gap", "restore-terms-begin-again-b/7/tail"],
  ["a former leader's work shows a new win", "gap", "stories-consul/6/all"],
  ["health after an outage needs every voter", "gap", "stories-etcd-seconds/6/one"],
  ["an old restart explains no election", "gap", "stories-nomad/6/one"],
  ["a candidate's work shows its win", "gap", "vault-2.0.1/4/all"],
  ["an announced leader interrupts an outage", "missing-file", "consul-1.7.3-cuts/9/all"],
  [
    "a leader that is still followed is not blamed",
    "missing-file",
    "faults-etcd-follower-cut-off/9/tails",
  ],
  ["a quiet deposed leader may follow", "missing-file", "stories-vault/7/tails"],
  ["a vote count is a win", "no-roles", "stories-vault/5/all"],
  ["a lost route bounds a reign", "other-program", "nats-2.15.1/5/all"],
  ["foreign lines cover no gap", "other-program", "nats-2.15.1/5/tails"],
  ["foreign lines refute no long campaign", "other-program", "pfsd-master/6/all"],
  ["a log begins amid a campaign", "other-program", "quorum-lost-leader-dead-nomad/9/tails"],
])("%s (%s)", async (_rule, law, input) => {
  const { name, cut } = CUTS.find((each) => each.name === `timelines/${input}`)!;
  const { added, excused } = (await runTrial(history, law, nameOfTrial(law, "1", name), cut))!;
  expect(added).toEqual(excused);
});
