/** Outages that only NATS has in this form. */
import { once } from "node:events";
import { connect } from "node:net";
import { ACCOUNTS_WITH_PASSWORDS } from "../../support/nats-accounts.ts";
import { eventually, sleep } from "../../support/servers.ts";
import { GONE } from "./any-outages.ts";
import { type Member, jsonAt } from "./cluster.ts";
import type { Nats } from "./nats.ts";
import { type Outage, namesOf } from "./scene.ts";

/** NATS warns of a request that takes 2 s, and elects a new leader after 4 s at the soonest. */
const THROTTLED_MS = 2_300;
const REQUESTS = 3_000;

/** Takes the processor from a server in the middle of a pile of requests, as a CPU limit does. */
async function throttleUnderLoad({ url, ports, server }: Member): Promise<void> {
  const { server_id: id } = (await jsonAt<{ server_id: string }>(`${url}/varz`)) ?? {};
  const hello = { verbose: false, ...ACCOUNTS_WITH_PASSWORDS.login("SYS") };
  const socket = connect(ports.other, "127.0.0.1");
  try {
    await once(socket, "data");
    // Only this server works on them.
    const requests = `PUB $SYS.REQ.SERVER.${id}.VARZ INBOX 0\r\n\r\n`.repeat(REQUESTS);
    socket.write(`CONNECT ${JSON.stringify(hello)}\r\nSUB INBOX 1\r\n${requests}`);
    await once(socket, "data");
    server?.signal("SIGSTOP");
    await sleep(THROTTLED_MS);
    server?.signal("SIGCONT");
    await sleep(1_000);
  } finally {
    socket.destroy();
  }
}

export const NATS_OUTAGES: readonly Outage<Nats>[] = [
  {
    name: "other-cluster",
    did: "Restarted a follower with another cluster name. Repair: the right name.",
    async act(nats, scene) {
      const [, member] = await nats.roles();
      await nats.stop(member);
      await nats.start(member, { cluster: "other" });
      await scene.during({ kinds: ["other-cluster"], members: namesOf(member) });
      await nats.stop(member);
      await nats.start(member);
      await scene.after();
    },
  },
  {
    name: "crash-at-start",
    did: "Restarted a follower with another's monitoring port. Repair: its own port.",
    async act(nats, scene) {
      const [leader, member] = await nats.roles();
      await nats.stop(member);
      await nats.start(member, { http: leader.ports.http });
      await scene.during({ kinds: ["crash"], members: namesOf(member), ...GONE });
      await nats.start(member);
      await scene.after();
    },
  },
  {
    name: "quota",
    did: "Published until max_file_store, 2 MB, was reached. Repair: restart with 1 GB.",
    settings: { store: "2MB" },
    async act(nats, scene) {
      const [leader] = await nats.roles();
      await eventually("a refused message", async () => {
        await nats.write(leader, "x".repeat(200_000));
        return (await nats.write(leader)) ? undefined : true;
      });

      await scene.during({ kinds: ["quota"] });
      for (const member of nats.members) {
        await nats.stop(member);
        await nats.start(member, { store: "1GB" });
      }

      await scene.after();
    },
  },
  {
    name: "overloaded",
    did: "Flooded a follower with requests, and paused it for 2.3 s, six times. Repair: no more.",
    async act(nats, scene) {
      const [, member] = await nats.roles();
      for (let count = 0; count < 6; count += 1) await throttleUnderLoad(member);
      await scene.during({ kinds: ["overloaded"], members: namesOf(member), apiShows: [] }, 2_000);
      await scene.after();
    },
  },
  {
    name: "removed",
    did: "Removed a running follower from JetStream. Repair: a restart, so that it joins.",
    async act(nats, scene) {
      const [leader, member] = await nats.roles();
      const remove = (): Promise<boolean> =>
        nats.ask(leader, "$JS.API.SERVER.REMOVE", { peer: member.name }, "SYS");
      await eventually("a removal", async () => (await remove()) || undefined);
      // To the API, two members are left, and both work.
      await scene.during({ kinds: ["removed"], members: namesOf(member), apiShows: [] });
      await nats.stop(member);
      await nats.start(member);
      await scene.after();
    },
  },
];
