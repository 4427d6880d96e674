/** An address that any host has identifies nobody, and lines that are missing prove nothing. */
import { expect, test } from "vitest";
import {
  type LogLines,
  historyOfLines,
  readLines,
  terminalTextOf,
} from "../support/server/log-samples.ts";

const textOf = (logs: LogLines): string => terminalTextOf(readLines(logs)).replaceAll(/\s+/g, " ");
const timeAt = (second: number): string =>
  new Date(Date.UTC(2026, 2, 9, 9, 0, second)).toISOString();
const raft = (second: number, text: string): string => `${timeAt(second)} [INFO]  raft: ${text}`;
const hostOf = (id: number): string => `192.0.2.${id}:7000`;
const peer = (id: number): string => `peer="{Voter kv-${id} ${hostOf(id)}}"`;
const enters = (role: string, address: string, rest = ""): string =>
  `entering ${role.toLowerCase()} state: node="Node at ${address} [${role}]" ${rest}`.trim();
const SNAPSHOT = raft(60, "snapshot complete up to: index=9000");

function starts(second: number, address: string, listed = hostOf): readonly string[] {
  const servers = [1, 2, 3].map((id) => `{Suffrage:Voter ID:kv-${id} Address:${listed(id)}}`);
  return [
    raft(second, `initial configuration: index=1 servers="[${servers.join(" ")}]"`),
    raft(second, enters("Follower", address)),
  ];
}

const wins = (second: number, address: string, term: number): readonly string[] => [
  raft(second, enters("Candidate", address, `term=${term}`)),
  raft(second, enters("Leader", address)),
];
const LEADER = [...starts(0, hostOf(1)), ...wins(2, hostOf(1), 2)];
const refused = (second: number, id: number): string =>
  raft(second, `failed to appendEntries to: ${peer(id)} error="connection refused"`);
const filesOf = (logs: LogLines) =>
  historyOfLines(logs).members.map(({ name, files }) => [name, ...files.toSorted()].join(" "));

test.each(["[::]:7000", "0.0.0.0:7000", ":7000", "127.0.0.1:7000", "172.17.0.2:7000"])(
  "members that all call themselves %s stay apart",
  (address) => {
    const logs = {
      "kv-1.log": [...starts(0, address), ...wins(2, address, 2), SNAPSHOT],
      "kv-2.log": [...starts(1, address), SNAPSHOT],
      "kv-3.log": [...starts(1, address), SNAPSHOT],
    };
    expect(filesOf(logs)).toEqual(["kv-1 kv-1.log", "kv-2 kv-2.log", "kv-3 kv-3.log"]);
    expect(textOf(logs)).toMatch(/^Healthy: kv-1 has led/);
  },
);

test("a follower is not the leader whose wildcard address it logs", () => {
  const follows = enters("Follower", "[::]:7000", "leader-address=[::]:7000 leader-id=kv-1");
  const logs = { "kv-2.log": [...starts(0, "[::]:7000"), raft(9, follows)] };
  expect(filesOf(logs)).toEqual(["kv-1", "kv-2 kv-2.log", "kv-3"]);
  expect(historyOfLines(logs).leaders.map(({ leader }) => leader.name)).toEqual(["kv-1"]);
});

test("on one host, the port of a wildcard address identifies a member", () => {
  const logs = { "a.log": starts(0, "0.0.0.0:7002", (id) => `0.0.0.0:700${id}`) };
  expect(filesOf(logs)).toEqual(["kv-1", "kv-2 a.log", "kv-3"]);
});

test("copies that overlap stay one member's", () => {
  const later = [...LEADER.slice(2), raft(30, enters("Follower", hostOf(1))), SNAPSHOT];
  expect(filesOf({ "a.log": LEADER, "b.log": later })).toEqual([
    "kv-1 a.log b.log",
    "kv-2",
    "kv-3",
  ]);
});

const etcd = (second: number, text: string): string =>
  `raft2026/03/09 ${timeAt(second).slice(11, 19)} INFO: a1a1a1a1a1a1a1a1 ${text}`;

test.each([4, 20])("a gap after %i failed elections ends no outage", (length) => {
  const text = textOf({
    "m1.log": [
      etcd(0, "became leader at term 7"),
      etcd(60, "stepped down to follower since quorum is not active"),
      etcd(60, "became follower at term 7"),
      ...Array.from({ length }, (_, at) => etcd(62 + 2 * at, `became candidate at term ${8 + at}`)),
      etcd(900, "became candidate at term 600"),
      etcd(900, "became leader at term 600"),
    ],
  });

  expect(text).toContain("m1 probably had no contact with the others.");
  expect(text).toMatch(/tried to get elected .*, until 09:01:\d\d or later/);
  expect(text).not.toMatch(/no leader from \S+(?: or earlier)? to 09:01:\d\d(?! or later)/);
});

test("a gap between a leader's complaints doesn't bring the peer back", () => {
  const lines = [...LEADER, ...[20, 30, 40, 900, 910].map((second) => refused(second, 3))];
  const { links } = historyOfLines({ "kv-1.log": lines });
  expect(links.map(({ ended }) => ended.latest)).toEqual([Infinity, Infinity]);
  expect(links.at(-1)?.until).toBe(Infinity);
});

test("no leader is believed across terms that the logs skip", () => {
  const other = [...starts(0, hostOf(2)), ...wins(600, hostOf(2), 9)];
  const [first] = historyOfLines({ "kv-1.log": LEADER, "kv-2.log": other }).leaders;
  expect(first?.until).toBeLessThan(Date.parse(timeAt(3)));
});

test.each([
  "INFO [03-09|11:30:00.000] Batch stored     number=6",
  "20260309T113000 batch stored",
  "<11.30.00> batch stored",
])("logs that go on with %s neither end nor show a stop", (line) => {
  const text = textOf({
    "kv-1.log": [...LEADER, refused(20, 2), refused(40, 2)],
    "kv-2.log": [...starts(0, hostOf(2)), line],
  });
  expect(text).toContain("The last time that could be read is 09:00:40");
  expect(text).toContain("The times of the last lines in kv-2.log could not be read.");
  expect(text).not.toMatch(/logs end|stopped/);
});

test("the rest of a message is no line of an unknown time", () => {
  const rest = ["goroutine 1 [running]:", "\t/src/raft.go:12 +0x1f", "* dial 10.10.10.12:22"];
  expect(textOf({ "kv-1.log": [...LEADER, ...rest] })).toContain("The logs end");
});

test.each([
  ["its start", starts(0, hostOf(1))],
  ["nothing", []],
])("a member that replicates leads, if %s comes before", (_, before) => {
  const work = [refused(30, 3), raft(31, `pipelining replication: ${peer(3)}`), SNAPSHOT];
  const text = textOf({ "kv-1.log": [...before, ...work] });
  expect(text).toMatch(/kv-1 (?:leads|has led)/);
  expect(text).not.toContain("Read kv-1.log");
});

test.each([1, 2])("the term of a member that was added again deposes, and kv-%i wins", (id) => {
  const logs: Record<string, string[]> = {
    "kv-1.log": [
      ...LEADER,
      raft(20, "updating configuration: command=RemoveServer server-id=kv-3"),
      raft(55, "updating configuration: command=AddNonvoter server-id=kv-3"),
      raft(56, `peer has newer term, stopping replication: ${peer(3)}`),
      raft(56, enters("Follower", hostOf(1))),
    ],
    "kv-2.log": [...starts(0, hostOf(2))],
    "kv-3.log": [
      ...starts(0, hostOf(3)),
      raft(45, enters("Candidate", hostOf(3), "term=3")),
      raft(50, enters("Candidate", hostOf(3), "term=4")),
    ],
  };

  logs[`kv-${id}.log`]!.push(...wins(62, hostOf(id), 5));
  expect(textOf(logs)).toContain("kv-1 stepped down because kv-3 had a newer term");
});

test.each([
  [30, false],
  [10, true],
])("a member that closed a connection at %i s has a stranger at 30 s: %s", (closedAt, isTold) => {
  const etcd = (second: number, msg: string, more = {}): string =>
    JSON.stringify({
      level: "warn",
      ts: timeAt(second),
      caller: "rafthttp/http.go:1",
      msg,
      ...more,
    });

  const text = textOf({
    "m1.log": [
      etcd(0, "73bd3e16f303c19e became leader at term 2"),
      etcd(0, "73bd3e16f303c19e received MsgVoteResp from 3902d91898ac153 at term 2"),
      etcd(closedAt, "stopped remote peer", { "remote-peer-id": "3902d91898ac153" }),
      etcd(30, "failed to find remote peer in cluster", {
        "remote-peer-id-from": "418db78d363fb7f7",
      }),
    ],
  });

  expect(text.includes("in the member list of")).toBe(isTold);
});

const timesOut = (second: number, leader: number): string =>
  raft(second, `heartbeat timeout reached, starting election: last-leader=${hostOf(leader)}`);
const stands = (second: number, id: number, term: number): string =>
  raft(second, enters("Candidate", hostOf(id), `term=${term}`));

test.each<[string, string[], string[]]>([
  ["the leader loses another leader", [timesOut(200, 2), stands(200, 1, 4)], []],
  ["another member replicates", [], [raft(200, `pipelining replication: ${peer(3)}`)]],
  ["a follower skips terms", [], [timesOut(200, 3), stands(200, 2, 7), stands(230, 2, 8)]],
])("a leadership doesn't last across a gap after which %s", (_, first, second) => {
  const { leaders } = historyOfLines({
    "kv-1.log": [...LEADER, ...first],
    "kv-2.log": [...starts(1, hostOf(2)), ...second, raft(230, "snapshot complete up to: index=9")],
  });
  expect(leaders[0]!.leader.name).toBe("kv-1");
  expect(leaders[0]!.until).toBeLessThan(Date.parse(timeAt(3)));
  expect(leaders[0]!.end).toMatchObject({ isInGap: true });
});

const ONE = "8e9e05c52164694d";
const TWO = "91bc3c398fb3c146";
const zap = (second: number, msg: string, fields = {}): string =>
  JSON.stringify({ level: "warn", ts: timeAt(second), msg, ...fields });

test("another program's lines don't keep a leader alive whose port is closed", () => {
  const elected = (id: string) => zap(2, `raft.node: ${id} elected leader ${ONE} at term 2`);
  const probe = zap(40, "prober detected unhealthy status", {
    "remote-peer-id": ONE,
    error: "dial tcp 192.0.2.1:2380: connect: connection refused",
  });

  const first = [zap(2, `${ONE} became leader at term 2`), elected(ONE), zap(45, "cart saved")];
  const endOf = (...more: string[]) =>
    historyOfLines({ "m1.log": first, "m2.log": [elected(TWO), ...more] }).leaders[0]!.end;
  expect(endOf()).toBeUndefined();
  expect(endOf(probe)).toMatchObject({ latest: Infinity });
});

test("a member that closes its connections has dropped nobody, even if no line lists its peers", () => {
  const unknown = zap(1, "failed to find remote peer in cluster", {
    "local-member-id": ONE,
    "remote-peer-id-from": TWO,
  });
  const closes = zap(1, "stopped remote peer", { "remote-peer-id": TWO });
  expect(textOf({ "m1.log": [unknown] })).toContain("member list");
  expect(textOf({ "m1.log": [closes, unknown] })).not.toContain("member list");
});

test("a vote request that the leader receives is no reason for an election", () => {
  const leader = [
    zap(2, `${ONE} became leader at term 2`),
    zap(60, `${ONE} [term: 2] received a MsgVote message with higher term from ${TWO} [term: 3]`),
    zap(60, `${ONE} became follower at term 3`),
  ];

  const reasonOf = (...candidacy: string[]) =>
    historyOfLines({
      "m1.log": leader,
      "m2.log": [
        zap(2, `raft.node: ${TWO} elected leader ${ONE} at term 2`),
        ...candidacy,
        zap(60, `${TWO} received MsgVoteResp from ${ONE} at term 3`),
        zap(60, `${TWO} became leader at term 3`),
      ],
    }).elections.at(-1)!.reason;

  expect(reasonOf(zap(60, `${TWO} became candidate at term 3`))).toBe(
    "Raftglass doesn't recognise the cause.",
  );
  expect(reasonOf()).toBe("Raftglass doesn't recognise the cause.");
});
