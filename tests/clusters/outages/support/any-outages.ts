/** Outages that every system can be put into in the same way. */
import { requireValue } from "#viewer/core/base/index.ts";
import { SlowDisks, fillDisk } from "../../history/support/slow-disk.ts";
import { certificates } from "../../support/certificates.ts";
import { sleep } from "../../support/servers.ts";
import type { Member, OutageCluster } from "./cluster.ts";
import { type Outage, namesOf } from "./scene.ts";

/** An API can't say why a process is gone. */
export const GONE = { apiShows: ["unreachable"] } as const;

const pidOf = ({ server }: Member): number => requireValue(server, "it was started").pid;

export const HEALTHY: Outage = {
  name: "healthy",
  did: "Started the cluster, left it idle for 35 s, and restarted each member, leaders first.",
  async act(cluster, scene) {
    await scene.save("started", false);
    await scene.stopWriting();
    await sleep(35_000);
    await scene.save("idle", false);
    scene.startWriting();
    const waiting = new Set(cluster.members);
    while (waiting.size > 0) {
      const member = (await cluster.roles()).find((each) => waiting.has(each)) as Member;
      waiting.delete(member);
      await cluster.stop(member);
      await cluster.start(member);
      await cluster.working();
    }

    await scene.after();
  },
};

/** `roles`: 0 is the leader. */
function killed(name: string, whom: string, roles: readonly number[], holdMs?: number): Outage {
  return {
    name,
    did: `Killed ${whom}. Repair: a start.`,
    async act(cluster, scene) {
      const victims = (await cluster.roles()).filter((_, role) => roles.includes(role));
      await Promise.all(victims.map((member) => cluster.stop(member, "SIGKILL")));
      const effect =
        2 * victims.length > cluster.members.length && ({ effect: "no-majority" } as const);

      await scene.during(
        { kinds: ["unreachable"], members: namesOf(...victims), ...effect },
        holdMs,
      );

      await Promise.all(victims.map((member) => cluster.start(member)));
      await scene.after();
    },
  };
}

export const FOLLOWER_KILLED = killed("unreachable", "a follower", [1]);
export const LEADER_KILLED = killed("unreachable-leader", "the leader", [0]);

export function majorityLost(holdMs?: number): readonly Outage[] {
  return [
    killed("no-majority", "the leader and a follower", [0, 1], holdMs),
    killed("no-majority-followers", "both followers", [1, 2], holdMs),
  ];
}

/** `holdMs`: until a leader without a majority has noticed. */
export function ofFive(holdMs?: number): readonly Outage[] {
  return [
    killed("five-two-down", "the leader and a follower of five", [0, 1], holdMs),
    killed("five-no-majority", "three followers of five", [1, 2, 3], holdMs),
    { ...secondFault(holdMs), name: "five-second-fault" },
  ].map((outage) => ({ ...outage, size: 5 }));
}

export function secondFault(holdMs?: number): Outage {
  return {
    name: "second-fault",
    did: "Gave a follower a foreign certificate, and 15 s later killed the leader. Repair: both.",
    hasTls: true,
    async act(cluster, scene) {
      const [leader, member] = await cluster.roles();
      await restartWith(cluster, member, await certificates());
      await sleep(15_000);
      await cluster.stop(leader, "SIGKILL");
      const also = { kinds: ["unreachable"], members: namesOf(leader) } as const;
      const effect = cluster.members.length < 5 && ({ effect: "no-majority" } as const);

      await scene.during(
        { kinds: ["certificate"], members: namesOf(member), also, ...GONE, ...effect },
        holdMs,
      );

      await restartWith(cluster, member, leader.certificates);
      await cluster.start(leader);
      await scene.after();
    },
  };
}

export const UNEVEN_LOGS: Outage = {
  name: "uneven-logs",
  did:
    "Copied two logs a minute before the third, whose member restarted meanwhile. Then copied " +
    "one follower's log before the other follower was killed. Repair: a start.",
  async act(cluster, scene) {
    const [leader, follower, last] = await cluster.roles();
    scene.copyEarly(leader);
    scene.copyEarly(follower);
    await sleep(50_000);
    await restartWith(cluster, last, last.certificates);
    await cluster.working();
    await sleep(10_000);
    await scene.save("working", false);
    const [, early, victim] = await cluster.roles();
    scene.copyEarly(early);
    await sleep(15_000);
    await cluster.stop(victim, "SIGKILL");
    await scene.during({ kinds: ["unreachable"], members: namesOf(victim) });
    await cluster.start(victim);
    await scene.after();
  },
};

async function restartWith(
  cluster: OutageCluster,
  member: Member,
  own: Member["certificates"],
): Promise<void> {
  await cluster.stop(member);
  member.certificates = own;
  await cluster.start(member);
}

export function frozen(holdMs?: number): Outage {
  return {
    name: "unreachable-frozen",
    did: "Froze the leader with SIGSTOP, so that connections time out. Repair: SIGCONT.",
    async act(cluster, scene) {
      const [leader] = await cluster.roles();
      leader.server?.signal("SIGSTOP");
      await scene.during({ kinds: ["unreachable"], members: namesOf(leader) }, holdMs);
      leader.server?.signal("SIGCONT");
      await scene.after();
    },
  };
}

export const CERTIFICATE: Outage = {
  name: "certificate",
  did: "Restarted a follower with a certificate of another authority. Repair: the old one.",
  hasTls: true,
  async act(cluster, scene) {
    const [, member] = await cluster.roles();
    const trusted = member.certificates;
    await restartWith(cluster, member, await certificates());
    // The peer port of etcd shows its certificate. The monitoring of NATS shows only a lost route.
    const api = cluster.program !== "etcd" && GONE;
    await scene.during({ kinds: ["certificate"], members: namesOf(member), ...api });
    await restartWith(cluster, member, trusted);
    await scene.after();
  },
};

export const CRASH: Outage = {
  name: "crash",
  did: "Sent SIGSEGV to a follower, so that Go's runtime ends it. Repair: a start.",
  async act(cluster, scene) {
    const [, member] = await cluster.roles();
    await cluster.stop(member, "SIGSEGV");
    await scene.during({ kinds: ["crash"], members: namesOf(member), ...GONE });
    await cluster.start(member);
    await scene.after();
  },
};

export const DISK_FULL: Outage = {
  name: "disk-full",
  did: "Made a follower's writes to its files fail with ENOSPC. Repair: a restart without that.",
  needs: "strace",
  async act(cluster, scene) {
    const [, member] = await cluster.roles();
    await fillDisk(pidOf(member));
    await scene.during({ kinds: ["disk-full"], members: namesOf(member), ...GONE });
    await cluster.stop(member, "SIGKILL");
    await cluster.start(member);
    await scene.after();
  },
};

export const SLOW_DISK: Outage = {
  name: "slow-disk",
  did: "Delayed each fsync of a follower by 1.2 s. Repair: no more delay.",
  needs: "strace",
  async act(cluster, scene) {
    const [, member] = await cluster.roles();
    const disks = new SlowDisks();
    await disks.set(pidOf(member), 1_200);
    await scene.during({ kinds: ["slow-disk"], members: namesOf(member) });
    await disks.set(pidOf(member), 0);
    await scene.after();
  },
};

export const CHURN: Outage = {
  name: "churn",
  did: "Froze the leader until another was elected, four times. Repair: no more of that.",
  async act(cluster, scene) {
    for (let count = 0; count < 4; count += 1) {
      const [leader, ...followers] = await cluster.roles();
      leader.server?.signal("SIGSTOP");
      await cluster.working(followers);
      leader.server?.signal("SIGCONT");
      await cluster.working();
      await sleep(2_000);
    }

    await scene.during({ kinds: ["churn"] }, 4_000);
    await scene.after();
  },
};
