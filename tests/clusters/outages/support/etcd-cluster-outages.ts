/** Outages of a whole etcd cluster, and the recoveries that change what the cluster is. */
import { eventually, sleep } from "../../support/servers.ts";
import type { Etcd } from "./etcd.ts";
import { type Outage, namesOf } from "./scene.ts";

const FORCED = { "force-new-cluster": true };

export const ETCD_CLUSTER_OUTAGES: readonly Outage<Etcd>[] = [
  {
    name: "quota",
    did: "Wrote until the quota of 2 MB was reached. Repair: compact, defrag, alarm disarm.",
    settings: { "quota-backend-bytes": 2_000_000 },
    async act(etcd, scene) {
      const [leader] = await etcd.roles();
      await eventually("the alarm", async () => {
        if (await etcd.write(leader, "x".repeat(200_000))) return undefined;
        return (await etcd.ctl(leader, "alarm", "list")).includes("NOSPACE") || undefined;
      });

      await scene.during({ kinds: ["quota"] });
      const revision = (await etcd.status(leader))?.header.revision ?? "";
      await etcd.ctl(leader, "compact", "--physical", revision);
      for (const member of etcd.members) await etcd.ctl(member, "defrag");
      await etcd.ctl(leader, "alarm", "disarm");
      await scene.after();
    },
  },
  {
    name: "added-without-majority",
    did: "Added a fourth member that never starts, and killed a follower. Repair: start, remove.",
    async act(etcd, scene) {
      const [leader, follower] = await etcd.roles();
      const unused = follower.ports.other;
      await etcd.ctl(leader, "member", "add", "new", `--peer-urls=${etcd.peerUrl(unused)}`);
      await sleep(25_000);
      await etcd.stop(follower, "SIGKILL");
      const also = { kinds: ["unreachable"], members: namesOf(follower) } as const;
      await scene.during({ kinds: ["not-joined"], also, effect: "no-majority" });
      await etcd.start(follower);
      await etcd.ctl(leader, "member", "remove", await etcd.idAt(leader, unused));
      await scene.after();
    },
  },
  {
    name: "restored",
    did: "Killed the leader and a follower. Repair: restored all three from a snapshot.",
    async act(etcd, scene) {
      const [leader, follower, survivor] = await etcd.roles();
      const snapshot = await etcd.snapshot(leader);
      await Promise.all([leader, follower].map((member) => etcd.stop(member, "SIGKILL")));
      const members = namesOf(leader, follower);
      await scene.during({ kinds: ["unreachable"], members, effect: "no-majority" });
      await etcd.stop(survivor, "SIGKILL");
      for (const member of etcd.members) await etcd.restore(member, snapshot, "restored");
      for (const member of etcd.members) await etcd.start(member);
      await scene.after({ kinds: ["restored"] });
    },
  },
  {
    name: "forced-cluster",
    did: "Killed the leader and a follower. Repair: --force-new-cluster on the third.",
    async act(etcd, scene) {
      const [leader, follower, survivor] = await etcd.roles();
      await Promise.all([leader, follower].map((member) => etcd.stop(member, "SIGKILL")));
      const members = namesOf(leader, follower);
      await scene.during({ kinds: ["unreachable"], members, effect: "no-majority" });
      await etcd.stop(survivor, "SIGKILL");
      await etcd.start(survivor, FORCED);
      await scene.after({ kinds: ["forced-cluster"], members: namesOf(survivor) }, [survivor]);
    },
  },
  {
    name: "split-brain",
    did: "Cut a follower off, and gave it --force-new-cluster. Repair: its old data, no cut.",
    async act(etcd, scene) {
      const [, member] = await etcd.roles();
      const putBack = await etcd.backUp(member);
      // If the others could reach it, it would tell them that they were removed.
      const elsewhere = { "listen-peer-urls": etcd.peerUrl(member.ports.other) };
      await etcd.start(member, { ...FORCED, ...elsewhere });
      const members = namesOf(member);
      await scene.during({ kinds: ["split-brain", "unreachable"], members, effect: "split-brain" });
      await putBack();
      await scene.after({ kinds: ["forced-cluster"], members });
    },
  },
  {
    name: "split-brain-alone",
    did: "Started a follower without data, as a cluster of its own. Repair: its old data.",
    async act(etcd, scene) {
      const [, member] = await etcd.roles();
      const putBack = await etcd.backUp(member);
      await etcd.wipe(member);
      const alone = `${member.name}=${etcd.peerUrl(member.ports.peer)}`;
      await etcd.start(member, { "initial-cluster": alone });
      const kinds = ["other-cluster", "lost-data", "split-brain"] as const;
      await scene.during({ kinds, members: namesOf(member), effect: "split-brain" });
      await putBack();
      await scene.after();
    },
  },
];
