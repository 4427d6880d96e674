/** How a real etcd is reached: certificates, users, and a member that begins with a snapshot. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { certificates } from "./support/certificates.ts";
import { EtcdCluster } from "./support/etcd.ts";
import { watchThroughBridge } from "./support/picture.ts";
import { freePorts } from "./support/free-ports.ts";
import { freeFolder } from "./support/servers.ts";
import { countStatusRequests } from "./support/short-questions.ts";
import { expectAnswer } from "./support/status.ts";

/** So often that the long answers pass what they may take, and the short ones stand in. */
const OFTEN = ["--every", "20"];

describe("etcd is watched", () => {
  it("over TLS, with a client certificate, and not without", async () => {
    const { ca, server, client } = await certificates();
    const trusting = ["--cert-file", server.cert, "--key-file", server.key];
    const wanting = ["--client-cert-auth", "--trusted-ca-file", ca];
    const proof = ["--cacert", ca, "--cert", client.cert, "--key", client.key];
    const [port = 0] = await freePorts(1);
    const metrics = `http://127.0.0.1:${port}`;

    const etcd = await EtcdCluster.start({
      size: 1,
      scheme: "https",
      words: [...trusting, ...wanting, "--listen-metrics-urls", metrics],
      ctlWords: proof,
    });

    const { clientUrl, id } = requireValue(etcd.nodes[0], "one member");
    const short = countStatusRequests();
    const picture = await watchThroughBridge(["etcd", clientUrl, ...proof, ...OFTEN]);
    await expect
      .poll(() => picture.node(id))
      .toMatchObject({ role: "leader", isInactive: false, addr: clientUrl });
    await short.overGrpc(metrics);
    await expect.poll(() => picture.node(id)).toMatchObject({ role: "leader", isInactive: false });
    const refused = (...words: readonly string[]): Promise<unknown> =>
      expect(watchThroughBridge(["etcd", ...words])).rejects.toThrow(/ended with 1/);
    await expectAnswer([clientUrl, ...proof], 0, /^Healthy/);
    await expectAnswer([clientUrl], 3, /--cacert/);
    await refused(clientUrl);
    await refused(clientUrl, "--cacert", ca);
    await refused(clientUrl.replace("https", "http"));
  });

  it("with authentication enabled, as a user", async () => {
    const etcd = await EtcdCluster.start({ size: 1, ctlWords: ["--user", "root:secret"] });
    const { clientUrl, id } = requireValue(etcd.nodes[0], "one member");
    await etcd.ctl("user", "add", "root:secret", "--interactive=false");
    await etcd.ctl("user", "grant-role", "root", "root");
    await etcd.ctl("auth", "enable");
    const file = join(await freeFolder(), "secret");
    await writeFile(file, "root:secret\n", { mode: 0o600 });
    const short = countStatusRequests();

    const picture = await watchThroughBridge([
      "etcd",
      clientUrl,
      "--password-file",
      file,
      ...OFTEN,
    ]);

    await expect.poll(() => picture.node(id)).toMatchObject({ role: "leader", isInactive: false });
    await short.overGrpc(clientUrl);
    await expectAnswer([clientUrl, "--password-file", file], 0, /^Healthy/);
    await expect.poll(() => picture.node(id)).toMatchObject({ role: "leader", isInactive: false });
  });

  it("as the user of the client certificate, without a password or the HTTP gateway", async () => {
    const { ca, server, client } = await certificates();
    const proof = ["--cacert", ca, "--cert", client.cert, "--key", client.key];
    const tls = ["--cert-file", server.cert, "--key-file", server.key, "--trusted-ca-file", ca];

    const etcd = await EtcdCluster.start({
      scheme: "https",
      words: [...tls, "--client-cert-auth", "--enable-grpc-gateway=false"],
      ctlWords: proof,
    });

    // `client` is the common name in the certificate.
    for (const user of ["root", "client"]) {
      await etcd.ctl("user", "add", `${user}:secret`, "--interactive=false");
      await etcd.ctl("user", "grant-role", user, "root");
    }

    await etcd.ctl("auth", "enable");
    const { clientUrl } = requireValue(etcd.nodes[0], "three members");
    const picture = await watchThroughBridge(["etcd", clientUrl, ...proof, ...OFTEN]);
    const leader = await etcd.leader();
    for (const { id } of etcd.nodes) {
      const role = id === leader.id ? "leader" : "follower";
      await picture.until(role, ({ nodes }) => nodes.get(id)?.role === role);
    }

    // The members are listed again and again by the leader.
    const added = await etcd.plan("late");
    await etcd.change("add", "late", "--learner", `--peer-urls=${added.peerUrl}`);
    await picture.until("a new member", ({ nodes }) => nodes.size === 4);
    expect(picture.stderr.join(" ")).not.toMatch(/warning/i);
  });

  it("while it sends a snapshot to a member that comes late", async () => {
    // It keeps the last 5,000 entries: with more a newcomer can't begin at the first.
    // Two, so that a third does not cost the leader its majority, and with it its counters.
    // A member that starts cuts its first election timeout short, unless told not to. The newcomer
    // could then depose the leader before the bridge has read that it sent the snapshot.
    const words = ["--snapshot-count", "100", "--initial-election-tick-advance=false"];
    const etcd = await EtcdCluster.start({ size: 2, words });
    await etcd.put(await etcd.leader(), 5_300);
    const leader = await etcd.leader();
    const picture = await watchThroughBridge(["etcd", leader.clientUrl]);

    // The counters are to be read once before: what rose is seen from the second time on.
    await picture.until(
      "a first reading",
      ({ nodes }) => nodes.get(leader.id)?.raft?.lateHeartbeats !== undefined,
    );

    const late = await etcd.plan("late");
    await etcd.change("add", "late", `--peer-urls=${late.peerUrl}`);
    await etcd.learnIds().catch(() => undefined);

    // The bridge shows no messages to a member that it has not seen listed yet.
    await picture.until("the newcomer is listed", ({ nodes }) => nodes.size === 3);
    etcd.launch(late, "existing", etcd.nodes);
    await picture.until("a snapshot for the newcomer", () =>
      picture.events.some(({ event }) => event.details === "install-snapshot"),
    );
    const [{ event }] = picture.events.filter(
      ({ event: { details } }) => details === "install-snapshot",
    ) as [(typeof picture.events)[number]];
    await etcd.learnIds();
    expect(event).toMatchObject({ source: leader.id, target: late.id });
    expect(event.payload).toMatchObject({ derived: true, snapshots: 1 });
  });
});
