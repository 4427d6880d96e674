/** The faults, each with what causes the elections that follow. They fit every system. */
import { requireValue } from "#viewer/core/base/index.ts";
import { sleep } from "../../support/servers.ts";
import type { Recorder } from "./recorder.ts";
import type { Cut } from "./test-cluster.ts";

export interface Fault {
  readonly name: string;
  readonly act: (recorder: Recorder) => Promise<void>;
}

const PAUSE_MS = 8_000;
const CUT_MS = 9_000;
/** Longer than an election timeout. */
const QUIET_MS = 4_000;
const DISK_MS = 7_000;

async function leaderOf(recorder: Recorder): Promise<{ leader: string; next: Promise<string> }> {
  const before = await recorder.settledLeader();
  return { leader: before.name, next: recorder.nextLeader(before) };
}

function followersOf({ cluster }: Recorder, leader: string): [string, string] {
  const [one, other] = cluster.names.filter((name) => name !== leader);
  return [requireValue(one, "a follower"), requireValue(other, "two followers")];
}

async function kill({ cluster }: Recorder, name: string, signal: NodeJS.Signals): Promise<void> {
  const process = cluster.process(name);
  process.signal(signal);
  await process.ended;
}

async function pause({ cluster }: Recorder, name: string, forMs: number): Promise<void> {
  cluster.process(name).signal("SIGSTOP");
  await sleep(forMs);
  cluster.process(name).signal("SIGCONT");
}

function leaderEnds(name: string, signal: "SIGKILL" | "SIGTERM"): Fault {
  const act = async (recorder: Recorder): Promise<void> => {
    const { leader, next } = await leaderOf(recorder);
    recorder.blame(signal === "SIGKILL" ? ["stopped"] : ["shutdown", "transfer"], leader);
    recorder.expect("restarted", leader);
    await kill(recorder, leader, signal);
    await next;
    await sleep(QUIET_MS);
    recorder.blame(["returned", "lost-contact"], leader);
    await recorder.cluster.restart(leader);
  };

  return { name, act };
}

function leaderIsCut(name: string, cut: Cut): Fault {
  const act = async (recorder: Recorder): Promise<void> => {
    const { leader, next } = await leaderOf(recorder);
    recorder.blame(["lost-contact", "unreachable", "lost-majority"], leader);
    // One that still receives may notice nothing of it.
    if (cut !== "sends-nothing") recorder.expect("lost-contact", leader);
    await recorder.cluster.cut(leader, cut);
    await Promise.all([next, sleep(CUT_MS)]);
    recorder.blame(["returned", "lost-contact"], leader);
    await recorder.cluster.heal();
  };

  return { name, act };
}

export const KILL_LEADER = leaderEnds("leader killed", "SIGKILL");
export const STOP_LEADER = leaderEnds("leader asked to stop", "SIGTERM");
export const CUT_LEADER = leaderIsCut("leader cut off", "both");
export const MUTE_LEADER = leaderIsCut("leader can't send", "sends-nothing");
export const DEAF_LEADER = leaderIsCut("leader can't receive", "receives-nothing");

export const PAUSE_LEADER: Fault = {
  name: "leader stands still",
  async act(recorder) {
    const { leader, next } = await leaderOf(recorder);
    recorder.blame(["paused", "late-heartbeats", "unreachable"], leader);
    await Promise.all([next, pause(recorder, leader, PAUSE_MS)]);
  },
};

export const SLOW_LEADER: Fault = {
  name: "leader's disk slow",
  async act(recorder) {
    const { leader } = await leaderOf(recorder);
    const { cluster } = recorder;
    recorder.blame(["slow-disk", "late-heartbeats"], leader);
    await cluster.slowDisk(leader, DISK_MS);
    await Promise.race([cluster.write(), sleep(DISK_MS)]);
    await sleep(DISK_MS);
    await cluster.slowDisk(leader, 0);
  },
};

export const TRANSFER: Fault = {
  name: "leadership transferred",
  async act(recorder) {
    const { leader, next } = await leaderOf(recorder);
    recorder.blame(["transfer"], leader);
    await recorder.cluster.transfer(leader, followersOf(recorder, leader)[0]);
    await next;
  },
};

export const RESTART_FOLLOWER: Fault = {
  name: "follower killed",
  async act(recorder) {
    const { leader } = await recorder.settledLeader().then(({ name }) => ({ leader: name }));
    const [follower] = followersOf(recorder, leader);
    recorder.blame([]);
    recorder.expect("restarted", follower);
    await kill(recorder, follower, "SIGKILL");
    await sleep(QUIET_MS);
    recorder.blame(["returned", "lost-contact"], follower);
    await recorder.cluster.restart(follower);
  },
};

/** Without a vote before the vote it comes back with a higher term, and the leader steps down. */
export const CUT_FOLLOWER: Fault = {
  name: "follower cut off",
  async act(recorder) {
    const { name: leader } = await recorder.settledLeader();
    const [follower] = followersOf(recorder, leader);
    recorder.blame(["lost-contact", "returned"], follower);
    recorder.expect("lost-contact", follower);
    await recorder.cluster.cut(follower, "both");
    await sleep(CUT_MS);
    await recorder.cluster.heal();
  },
};

export const FOLLOWER_THEN_LEADER: Fault = {
  name: "follower stands still, then leader killed",
  async act(recorder) {
    const { leader, next } = await leaderOf(recorder);
    const [follower] = followersOf(recorder, leader);
    recorder.blame([]);
    await pause(recorder, follower, 1_000);
    await sleep(1_500);
    recorder.blame(["stopped"], leader);
    await kill(recorder, leader, "SIGKILL");
    await next;
    await sleep(QUIET_MS);
    recorder.blame(["returned", "lost-contact"], leader);
    await recorder.cluster.restart(leader);
  },
};

export const LEADER_AND_FOLLOWER: Fault = {
  name: "leader cut off, follower killed",
  async act(recorder) {
    const { leader, next } = await leaderOf(recorder);
    const [follower] = followersOf(recorder, leader);
    recorder.blame(["lost-contact", "unreachable", "lost-majority"], leader);
    recorder.expect("restarted", follower);
    await recorder.cluster.cut(leader, "both");
    await kill(recorder, follower, "SIGKILL");
    await Promise.all([next, sleep(CUT_MS)]);
    recorder.blame(["returned", "lost-contact"], leader);
    await recorder.cluster.heal();
    await recorder.cluster.restart(follower);
  },
};

export const POWER_CUT: Fault = {
  name: "all killed and started again",
  async act(recorder) {
    const { next } = await leaderOf(recorder);
    const { names } = recorder.cluster;
    recorder.blame(["cluster-started", "stopped"]);
    await Promise.all(names.map((name) => kill(recorder, name, "SIGKILL")));
    await sleep(QUIET_MS);
    await Promise.all(names.map((name) => recorder.cluster.restart(name)));
    await next;
  },
};

export const ADD: Fault = {
  name: "member added",
  async act(recorder) {
    recorder.blame([]);
    recorder.expect("added", await recorder.cluster.add());
  },
};

export const REMOVE_FOLLOWER: Fault = {
  name: "follower removed",
  async act(recorder) {
    const { name: leader } = await recorder.settledLeader();
    const [follower] = followersOf(recorder, leader);
    recorder.blame(["removed"], follower);
    recorder.expect("removed", follower);
    const process = recorder.cluster.process(follower);
    await recorder.cluster.remove(follower);
    await sleep(QUIET_MS);
    process.signal("SIGKILL");
  },
};

export const REMOVE_LEADER: Fault = {
  name: "leader removed",
  async act(recorder) {
    const { leader, next } = await leaderOf(recorder);
    recorder.blame(["removed"], leader);
    recorder.expect("removed", leader);
    const process = recorder.cluster.process(leader);
    await recorder.cluster.remove(leader);
    await next;
    process.signal("SIGKILL");
  },
};
