/** Outages of Consul, Nomad and Vault. */
import { sleep } from "../../support/servers.ts";
import type { Consul, Hashicorp, Vault } from "./hashicorp.ts";
import { type Outage, namesOf } from "./scene.ts";

export const PEERS_FILE: Outage<Hashicorp> = {
  name: "forced-cluster",
  did: "Killed the leader and a follower. Repair: peers.json on the third.",
  async act(cluster, scene) {
    const [leader, follower, survivor] = await cluster.roles();
    const id = await cluster.idOf(leader, survivor);
    await Promise.all([leader, follower].map((member) => cluster.stop(member, "SIGKILL")));
    const members = namesOf(leader, follower);
    await scene.during({ kinds: ["unreachable"], members, effect: "no-majority" });
    await cluster.stop(survivor, "SIGKILL");
    await cluster.writePeersFile(survivor, id);
    await cluster.start(survivor);
    await scene.after({ kinds: ["forced-cluster"], members: namesOf(survivor) }, [survivor]);
  },
};

export const NOT_A_MEMBER: Outage<Hashicorp> = {
  name: "not-a-member",
  did: "Took a running follower out of Raft's member list. Repair: a restart, so that it is added.",
  async act(cluster, scene) {
    const [leader, member] = await cluster.roles();
    await cluster.remove(leader, member);
    await scene.during({ kinds: ["not-a-member", "removed"], members: namesOf(member) });
    await cluster.stop(member);
    await cluster.start(member);
    await scene.after();
  },
};

export const SLOW_NETWORK: Outage<Hashicorp> = {
  name: "slow-network",
  did: "Delivered what a follower replies only every 1.5 s. Repair: at once.",
  hasLinks: true,
  async act(cluster, scene) {
    const [, member] = await cluster.roles();
    member.passes = (_, isToServer) => isToServer;
    const timer = setInterval(() => member.link?.heal(), 1_500);
    await scene.during({ kinds: ["slow-network"], members: namesOf(member) });
    clearInterval(timer);
    member.passes = () => true;
    member.link?.heal();
    await scene.after();
  },
};

export const CONSUL_RESTORED: Outage<Consul> = {
  name: "restored",
  did: "Restored a snapshot into the running cluster.",
  async act(consul, scene) {
    const [leader] = await consul.roles();
    const url = `${leader.url}/v1/snapshot`;
    const body = await (await fetch(url)).arrayBuffer();
    await sleep(2_000);
    const { ok, status } = await fetch(url, { method: "PUT", body });
    if (!ok) throw new Error(`the restore failed with ${status}`);
    await scene.after({ kinds: ["restored"] });
  },
};

function sealed(name: string, whom: string, count: number): Outage<Vault> {
  return {
    name,
    did: `Restarted ${whom} without unsealing. Repair: unseal.`,
    async act(vault, scene) {
      const members = (await vault.roles()).slice(1, 1 + count);
      for (const member of members) {
        await vault.stop(member);
        await vault.launch(member);
      }
      await scene.during({ kinds: ["sealed"], members: namesOf(...members) });
      await Promise.all(members.map((member) => vault.unseal(member)));
      await scene.after();
    },
  };
}

export const VAULT_OUTAGES: readonly Outage<Vault>[] = [
  sealed("sealed", "a follower", 1),
  sealed("sealed-majority", "both followers", 2),
  {
    name: "not-joined",
    did: "Started a fourth server that tries to join a closed port. Repair: the right addresses.",
    async act(vault, scene) {
      const member = await vault.plan();
      await vault.launch(member, { join: [`http://127.0.0.1:${member.ports.other}`] });
      await scene.during({ kinds: ["not-joined"], members: namesOf(member) }, 20_000);
      await vault.stop(member);
      await vault.start(member);
      await scene.after();
    },
  },
  {
    name: "removed",
    did: "Removed a running follower. Repair: joined it again, without data.",
    async act(vault, scene) {
      const [leader, member] = await vault.roles();
      await vault.remove(leader, member);
      await scene.during({ kinds: ["removed"], members: namesOf(member) });
      await vault.stop(member);
      await vault.wipe(member);
      await vault.start(member);
      await scene.after();
    },
  },
];
