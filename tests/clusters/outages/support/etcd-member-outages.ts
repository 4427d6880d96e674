/** Outages of etcd's members: one can't start, can't join, or can't keep up. */
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sleep } from "../../support/servers.ts";
import { GONE } from "./any-outages.ts";
import type { Member } from "./cluster.ts";
import type { Etcd } from "./etcd.ts";
import { type Outage, namesOf } from "./scene.ts";

const EXISTING = { "initial-cluster-state": "existing" };
const MARK = "a value that will be damaged";

function add(
  etcd: Etcd,
  by: Member,
  added: Member,
  port: number,
  ...more: string[]
): Promise<string> {
  return etcd.ctl(by, "member", "add", added.name, `--peer-urls=${etcd.peerUrl(port)}`, ...more);
}

/** Changes one letter of a stored value. */
function damage(file: string): void {
  const text = readFileSync(file, "latin1");
  if (!text.includes(MARK)) throw new Error(`${file} doesn't have the value`);
  writeFileSync(file, text.replaceAll(MARK, MARK.replace("a", "A")), "latin1");
}

function lostData(name: string, state: string): Outage<Etcd> {
  return {
    name,
    did: `Started a follower with an empty data folder, as "${state}". Repair: its data.`,
    async act(etcd, scene) {
      const [, member] = await etcd.roles();
      const putBack = await etcd.backUp(member);
      await etcd.wipe(member);
      await etcd.start(member, { "initial-cluster-state": state });
      await scene.during({ kinds: ["lost-data"], members: namesOf(member), ...GONE });
      await putBack();
      await scene.after();
    },
  };
}

function notJoined(name: string, isLearner: boolean): Outage<Etcd> {
  return {
    name,
    did: `Added a ${isLearner ? "learner" : "voter"} and didn't start it. Repair: a start.`,
    async act(etcd, scene) {
      const [leader] = await etcd.roles();
      const member = await etcd.plan();
      await add(etcd, leader, member, member.ports.peer, `--learner=${isLearner}`);
      // Nobody knows its name until it starts.
      await scene.during({ kinds: ["not-joined"] });
      const id = await etcd.idAt(leader, member.ports.peer);
      await etcd.start(member, EXISTING);
      if (isLearner) await etcd.ctl(leader, "member", "promote", id);
      await scene.after();
    },
  };
}

export const ETCD_MEMBER_OUTAGES: readonly Outage<Etcd>[] = [
  lostData("lost-data", "existing"),
  lostData("lost-data-new", "new"),
  notJoined("not-joined", false),
  notJoined("not-joined-learner", true),
  {
    name: "other-cluster",
    did: "Restored a snapshot on one follower only, with a new token. Repair: its old data.",
    async act(etcd, scene) {
      const [leader, member] = await etcd.roles();
      const snapshot = await etcd.snapshot(leader);
      const putBack = await etcd.backUp(member);
      await etcd.restore(member, snapshot, "other");
      await etcd.start(member);
      await scene.during({ kinds: ["other-cluster"], members: namesOf(member) });
      await putBack();
      await scene.after();
    },
  },
  {
    name: "removed",
    did: "Removed a stopped follower, and started it. Repair: added it again, without data.",
    async act(etcd, scene) {
      const [leader, member] = await etcd.roles();
      const id = await etcd.idAt(leader, member.ports.peer);
      await etcd.stop(member);
      await etcd.ctl(leader, "member", "remove", id);
      await etcd.start(member);

      // To the API, two members are left, and both work.
      await scene.during({ kinds: ["removed"], members: namesOf(member), apiShows: [] });
      await etcd.stop(member);
      await etcd.wipe(member);
      await add(etcd, leader, member, member.ports.peer);
      await etcd.start(member, EXISTING);
      await scene.after();
    },
  },
  {
    name: "wrong-address",
    did: "Added a member with another port than it uses. Repair: member update, and a start.",
    async act(etcd, scene) {
      const [leader] = await etcd.roles();
      const member = await etcd.plan();
      const { peer, other } = member.ports;
      await add(etcd, leader, member, other);
      await etcd.start(member, EXISTING);
      await scene.during({ kinds: ["wrong-address"], apiShows: ["not-joined"] });
      const id = await etcd.idAt(leader, other);
      await etcd.ctl(leader, "member", "update", id, `--peer-urls=${etcd.peerUrl(peer)}`);
      await etcd.start(member, EXISTING);
      await scene.after();
    },
  },
  {
    name: "crash-at-start",
    did: "Restarted a follower three times with another's client port. Repair: its own port.",
    async act(etcd, scene) {
      const [leader, member] = await etcd.roles();
      await etcd.stop(member);

      for (let count = 0; count < 3; count += 1) {
        await etcd.start(member, { "listen-client-urls": leader.url });
        await member.server?.ended;
        await sleep(1_000);
      }

      await scene.during({ kinds: ["crash"], members: namesOf(member), ...GONE });
      await etcd.start(member);
      await scene.after();
    },
  },
  {
    name: "corrupt",
    did: "Changed a byte in a stopped follower's write-ahead log. Repair: the old file.",
    async act(etcd, scene) {
      const [, member] = await etcd.roles();
      await etcd.write(member, MARK, "damaged");
      await etcd.write(member);
      const putBack = await etcd.backUp(member);
      const wal = join(member.dataDir, "member", "wal");
      damage(join(wal, readdirSync(wal).find((name) => name.endsWith(".wal")) ?? ""));
      await etcd.start(member);
      await scene.during({ kinds: ["corrupt"], members: namesOf(member), ...GONE });
      await putBack();
      await scene.after();
    },
  },
  {
    name: "corrupt-alarm",
    did: "Changed a value in a stopped follower's database. Repair: the old file, alarm disarm.",
    settings: { "experimental-corrupt-check-time": "3s" },
    async act(etcd, scene) {
      const [leader, member] = await etcd.roles();
      await etcd.write(member, MARK, "damaged");
      await etcd.stop(member);
      const database = join(member.dataDir, "member", "snap", "db");
      const sound = readFileSync(database);
      damage(database);
      await etcd.start(member);
      await scene.during({ kinds: ["corrupt"] }, 18_000);
      await etcd.stop(member);
      writeFileSync(database, sound);
      await etcd.start(member);
      await sleep(4_000);
      await etcd.ctl(leader, "alarm", "disarm");
      await scene.after();
    },
  },
  {
    name: "behind",
    did: "Froze a follower for 6,500 writes, then stalled its snapshots. Repair: let them through.",
    hasLinks: true,
    settings: { "snapshot-count": 200 },
    async act(etcd, scene) {
      const [leader, member] = await etcd.roles();
      member.server?.signal("SIGSTOP");
      member.passes = (_, __, data) => data?.includes("POST /raft/snapshot") !== true;

      // By then the leader has stopped sending it entries.
      await sleep(7_000);
      // The leader keeps 5,000 entries for slow followers, and some hundred are on their way.
      while (Number((await etcd.status(leader))?.header.revision ?? 0) < 6_500) {
        await Promise.all(Array.from({ length: 50 }, () => etcd.write(leader)));
      }

      member.server?.signal("SIGCONT");
      await scene.during({ kinds: ["behind"], members: namesOf(member) });
      member.passes = () => true;
      member.link?.heal();
      await scene.after();
    },
  },
  {
    name: "clock-drift",
    did: "Put the time in a follower's replies to probes 5 s back. Repair: the true time.",
    hasLinks: true,
    async act(etcd, scene) {
      const [, member] = await etcd.roles();
      const behind = (time: string): string =>
        new Date(Date.parse(`${time}Z`) - 5_000).toISOString().slice(0, time.length);

      member.rewrite = (response) =>
        Buffer.from(
          response.toString("latin1").replace(/(?<="Now":")[\dT:-]{19}/, behind),
          "latin1",
        );

      // Members look at their probes every 30 s.
      await scene.during(
        { kinds: ["clock-drift"], members: namesOf(member), apiShows: [] },
        40_000,
      );

      member.rewrite = (response) => response;
      await scene.after();
    },
  },
];
