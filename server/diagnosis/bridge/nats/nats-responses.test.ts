import { describe, expect, it } from "vitest";
import * as recorded from "#tests/support/bridge/nats-recorded-fixture.ts";
import type { RequestFailure } from "../client/failure.ts";
import { validate } from "#viewer/core/base/schemas.ts";
import { NOT_NATS, PEER_ID, peerOf, readJsz, readRoutez, readVarz } from "./nats-responses.ts";
import { type RaftzGroup, readRaftz } from "./raftz.ts";

describe("/varz", () => {
  it("tells who answers", () => {
    expect(readVarz(recorded.VARZ)).toEqual({
      ok: true,
      value: {
        serverId: "NCPA6XYVWHHETFXSFMWKVGTV3PZMHLSODSCYL2HUHBGGBRBCL3Q52RPX",
        name: "n1",
        version: "2.9.10",
        host: "127.0.0.1",
        port: 4241,
        routePort: 6241,
        hasGateways: false,
      },
    });
  });

  it.each([
    "",
    "null",
    "[]",
    "{}",
    '{"server_id":"N"}',
    '{"server_id":1,"server_name":"n"}',
    "<html>",
  ])("is refused when it is %s", (text) =>
    expect(readVarz(text)).toEqual({ ok: false, error: NOT_NATS }),
  );

  it("keeps no more of a name than a name has", () => {
    const read = readVarz(recorded.VARZ.replace('"n1"', `"${"n".repeat(100_000)}"`));
    expect(read.ok && read.value.name.length).toBe(256);
  });
});

describe("/jsz of the meta group", () => {
  const meta = (text: string): unknown => {
    const read = readJsz(text);
    return read.ok ? read.value.meta : read.error;
  };

  it("of a leader lists the others, and their last contact by its own clock", () => {
    const now = Date.parse("2026-11-30T01:40:46.236Z");
    expect(meta(recorded.JSZ_OF_LEADER)).toMatchObject({
      clusterName: "C1",
      leader: "n1",
      size: 3,
      replicas: [
        { id: "44jzkV9D", name: "n2", contact: { at: now - 36.084331, ago: 36.084331 } },
        { id: "BXScrY9i", name: "n3", isOffline: false, contact: { ago: 10_236.084331 } },
      ],
    });
  });

  it("of a follower names the leader alone", () => {
    expect(meta(recorded.JSZ_OF_FOLLOWER)).toEqual({
      clusterName: "C1",
      leader: "n1",
      replicas: [],
      size: 3,
    });
  });

  it("names nobody when nobody leads, whatever it gives as the leader's id", () => {
    expect(meta(recorded.JSZ_WITHOUT_LEADER)).toMatchObject({ leader: "" });
  });

  it("is missing where JetStream is off, or not clustered", () => {
    const off = readJsz(recorded.JSZ_WITHOUT_JETSTREAM);
    expect(off).toMatchObject({ ok: true, value: { isDisabled: true } });
    const alone = readJsz(recorded.JSZ_WITHOUT_CLUSTER);
    expect(alone).toMatchObject({ ok: true, value: { isDisabled: false } });
    for (const read of [off, alone]) expect(read.ok && read.value.meta).toBeUndefined();
  });

  it("takes no placeholder for a name, and the id from where it stands", () => {
    const words = "Server name unknown at this time (peerID: BXScrY9i)";
    const nameless = recorded.JSZ_OF_LEADER.replace('"n3"', `"${words}"`);
    const old = nameless.replace(',"peer":"BXScrY9i"', "");
    for (const text of [nameless, old]) {
      expect(meta(text)).toMatchObject({
        replicas: [{ name: "n2" }, { id: "BXScrY9i", name: "" }],
      });
    }
  });

  it.each([
    ['"cluster_size":3', '"cluster_size":-3'],
    ['"cluster_size":3', '"cluster_size":"3"'],
    ['"name":"n3"', '"name":""'],
    ['"server_id":"NCPA', '"id":"NCPA'],
  ])("is refused when %s is %s", (was, is) => {
    const text = recorded.JSZ_OF_LEADER.replace(was, is).replace(
      ',"peer":"BXScrY9i"',
      ',"peer":"B|cr\\u0000"',
    );
    expect(meta(text)).toBe(NOT_NATS);
  });

  it.each(['"active":-5', '"active":1e300', '"active":"1s"', '"active":null'])(
    "knows no moment from %s",
    (active) => {
      const text = recorded.JSZ_OF_LEADER.replace('"active":36084331', active);
      expect(meta(text)).toMatchObject({ replicas: [{ name: "n2" }, {}] });
      expect(meta(text)).not.toMatchObject({ replicas: [{ contact: {} }, {}] });
    },
  );
});

describe("/jsz of streams", () => {
  it("tells each stream's leader, the other replicas and what was written", () => {
    const read = readJsz(recorded.JSZ_OF_STREAMS);
    expect(read.ok && read.value.streams).toMatchObject([
      {
        account: "$G",
        name: "ORDERS",
        leader: "n1",
        raftGroup: "",
        lastMessage: 7,
        replicas: [{ name: "n1", contact: { ago: 862.980989 } }, { name: "n3" }],
      },
      { name: "ONE", leader: "n2", replicas: [] },
    ]);

    // Nobody ever had contact with it.
    expect(read.ok && read.value.streams[0]?.replicas[1]).not.toHaveProperty("contact");
  });

  it("passes over what is no stream", () => {
    const text = recorded.JSZ_OF_STREAMS.replace('"stream_detail":[', '"stream_detail":[7,{},[],');
    const read = readJsz(text);
    expect(read.ok && read.value.streams).toHaveLength(2);
  });
});

describe("/routez", () => {
  it("tells what went over each connection, and to whom", () => {
    const routes = readRoutez(recorded.ROUTEZ);
    expect(routes).toMatchObject([
      { sentBytes: 7_319, receivedBytes: 7_693, remoteName: "" },
      { sentBytes: 5_729, receivedBytes: 7_596 },
    ]);
    expect(new Set(routes.map(({ key }) => key)).size).toBe(2);
  });

  it.each(["", "{}", '{"routes":{}}', '{"routes":[{"remote_id":"N","in_bytes":-1}]}'])(
    "tells nothing when it is %s",
    (text) => expect(readRoutez(text)).toEqual([]),
  );
});

it.each([
  ["n1", "fjFyEjc1"],
  ["n2", "44jzkV9D"],
  ["n3", "BXScrY9i"],
  ["n4", "C7B8kAbl"],
  // What a server without a leader gives as the leader's.
  ["", "fqA4S4SK"],
])("the server %s has the id that servers were seen to give it: %s", (name, id) => {
  expect(peerOf(name)).toBe(id);
});

it.each([7, "", "short", "fjFyEjc12", "fjFy jc1", null])("%j is no such id", (value) => {
  expect(validate(PEER_ID, value)).toBeUndefined();
});

const META = "_meta_";
const NOW = 1_000_000;

function read(text: string): RaftzGroup | RequestFailure | undefined {
  const group = readRaftz(text, META, NOW);
  return group.ok ? group.value : group.error;
}

describe("/raftz", () => {
  it("tells a follower's role, term, vote and indexes, and its leader", () => {
    expect(read(recorded.RAFTZ_OF.follower)).toMatchObject({
      id: "fjFyEjc1",
      role: "follower",
      leader: "44jzkV9D",
      term: 8,
      votedFor: "44jzkV9D",
      commitIndex: 84,
      lastApplied: 84,
      lastLogIndex: 84,
      peers: [
        { id: "44jzkV9D", name: "n2", contact: { at: NOW - 101.224417, ago: 101.224417 } },
        { id: "BXScrY9i", name: "n3" },
        { id: "C7B8kAbl", name: "n4" },
      ],
      progress: new Map(),
    });
  });

  it("tells what a leader knows of the others' logs, and passes over strangers", () => {
    const group = read(recorded.RAFTZ_OF.leader);
    expect(group).toMatchObject({ role: "leader", lastApplied: 83, lastLogIndex: 85 });

    expect(group).toMatchObject({
      peers: [
        { contact: { ago: 1_500 } },
        { contact: { ago: 0.125 } },
        { contact: { ago: 62_250 } },
      ],
      progress: new Map([
        ["fjFyEjc1", { match: 84 }],
        ["BXScrY9i", { match: 84 }],
        ["C7B8kAbl", { match: 70 }],
      ]),
    });
  });

  it("tells of a candidate that it knows no leader and gave no vote", () => {
    expect(read(recorded.RAFTZ_OF.candidate)).toMatchObject({
      role: "candidate",
      leader: "",
      votedFor: "",
    });
  });

  it("is found in whichever account it stands, by its name", () => {
    const named = recorded.RAFTZ_OF.follower.replace("$SYS", "SYSTEM");
    expect(read(named)).toMatchObject({ id: "fjFyEjc1" });
    for (const text of ["{}", '{"$SYS":{}}', '{"$SYS":{"S-R3F-x":{}}}', '{"$SYS":7}']) {
      expect(read(text)).toBeUndefined();
    }
  });

  it("leaves the role out when it is none of Raft's", () => {
    expect(read(recorded.RAFTZ_OF.follower.replace("FOLLOWER", "CLOSED"))).not.toHaveProperty(
      "role",
    );
  });

  it.each([
    ['"term":8', '"term":-8'],
    ['"term":8', '"term":18446744073709551615'],
    ['"id":"fjFyEjc1"', '"id":"fjFyEjc1|"'],
    ['"voted_for":"44jzkV9D"', '"voted_for":"\\u0000"'],
    ['"leader":"44jzkV9D"', '"leader":7'],
    ['"committed":84', '"committed":"84"'],
  ])("is refused when %s is %s", (was, is) => {
    expect(read(recorded.RAFTZ_OF.follower.replace(was, is))).toBe(NOT_NATS);
  });

  it.each(["", "[]", "null", '{"$SYS":{"_meta_":7}}'])("is refused when it is %s", (text) => {
    expect(read(text)).toBe(NOT_NATS);
  });
});
