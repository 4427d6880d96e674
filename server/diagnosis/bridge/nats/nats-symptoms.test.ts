/** The problems that NATS's monitoring shows. The fields are those of 2.9.10 and 2.15.1. */
import { expect, it } from "vitest";
import {
  type FakeNats,
  answerAs,
  answerForStreams,
  fakeNats,
} from "#tests/support/bridge/fake-nats.ts";
import {
  NAMES,
  fakes,
  member,
  opened,
  watching,
} from "#tests/support/bridge/nats-group-fixture.ts";
import { clusterOf } from "#tests/support/bridge/viewed-cluster.ts";
import { assessHealth } from "#workbench/core/stream/analysis/index.ts";
import { peerOf } from "./nats-responses.ts";

const JSZ = "/jsz?raft=1";

function addToJsz({ answers, name }: FakeNats, fields: object): void {
  const meta_cluster = { name: "C1", leader: "n1", cluster_size: 3 };
  answers.set(JSZ, () => ({ json: { server_id: `ID-${name}`, meta_cluster, ...fields } }));
}

it("two of five servers that answer are up, and the three that refuse are down", async () => {
  const names = ["n1", "n2", "n3", "n4", "n5"];
  const servers = await Promise.all(names.map(fakeNats));
  for (const server of servers.slice(0, 2)) {
    answerAs(server, { leader: "", names });
    const routes = [
      { remote_id: server.name === "n1" ? "ID-n2" : "ID-n1", in_bytes: 1, out_bytes: 1 },
    ];
    server.answers.set("/routez", () => ({ json: { routes } }));
  }

  await Promise.all(servers.slice(2).map(({ close }) => close()));
  const { facts } = await opened(servers);

  expect(assessHealth(clusterOf(facts), [])).toMatchObject({
    state: "no-leader",
    working: 2,
    lost: 3,
  });
});

it("a server at its limit is a risk, and a majority at theirs stops writes", async () => {
  const servers = await fakes();
  const full = { storage: 3200992, config: { max_memory: 18955152384, max_storage: 3145728 } };
  addToJsz(servers[1], full);
  const bridge = await opened(servers);
  const quota = { kind: "quota", members: [peerOf("n2")] };
  expect(bridge.facts.symptoms).toMatchObject([{ ...quota, effect: "risk" }]);
  addToJsz(servers[2], full);
  const { symptoms } = await watching(bridge)((facts) => facts.symptoms?.length === 2);
  expect(symptoms?.[0]).toMatchObject({ ...quota, effect: "no-writes" });
});

it("a member that switches JetStream off has probably run out of space", async () => {
  const servers = await fakes();
  addToJsz(servers[2], { disabled: true, meta_cluster: undefined });
  const { facts } = await opened(servers);
  expect(facts.symptoms).toMatchObject([{ kind: "disk-full", confidence: "probable" }]);
  expect(member(facts, "n3")?.condition).toBe("isolated");
});

it("another cluster name is a problem, unless the server follows the same leader", async () => {
  const servers = await fakes();
  answerAs(servers[2], { leader: "", names: NAMES, clusterName: "OTHER" });
  const bridge = await opened(servers);
  expect(bridge.facts.symptoms).toMatchObject([{ kind: "other-cluster", members: [peerOf("n3")] }]);
  answerAs(servers[2], { leader: "n1", names: NAMES, clusterName: "OTHER" });
  await watching(bridge)((facts) => facts.symptoms?.length === 0);
});

it("the lag of a replica counts only while it is not current", async () => {
  const servers = await fakes();
  const replicas = [
    { name: "n2", current: true, active: 36084331, lag: 2 },
    { name: "n3", current: false, active: 36084331, lag: 7 },
  ];
  addToJsz(servers[0], { meta_cluster: { name: "C1", leader: "n1", cluster_size: 3, replicas } });
  const { facts } = await opened(servers);
  expect(NAMES.map((name) => member(facts, name)?.lag)).toEqual([undefined, undefined, 7]);
});

it("a server that has just started does not lead a stream alone", async () => {
  const servers = await fakes();
  for (const server of servers) {
    const view =
      server.name === "n2" ? { leader: "n2", names: ["n2"] } : { leader: "", names: NAMES };
    answerForStreams(server, [{ ...view, account: "A", stream: "S" }]);
  }
  const { facts } = await opened(servers, { stream: "S" });
  expect(facts.members.map(({ role }) => role)).toEqual([undefined, undefined, undefined]);
});
