/** A statement means the same as text and as JSON. `log-laws` compares the answers to whole logs. */
import { describe, expect, it } from "vitest";
import { ANY_SYSTEM, systemNamed } from "#diagnosis/core/logs/read/systems/index.ts";
import {
  historyOfLines,
  readLines,
  sampleLogs,
  terminalTextOf,
} from "../support/server/log-samples.ts";
import { twinsOf } from "../support/server/log-twins.ts";

const TIME = "2026-03-10T10:00:00.000Z";

function meaningOf(log: string): unknown {
  const { facts, signs, unreadCount } = readLines({ "a.log": [log] });
  return {
    facts: facts.map(({ fact, term, system }) => ({ fact, term, system })),
    // A detail may quote the line, whose punctuation differs.
    signs: signs.map(({ sign }) => ({
      ...sign,
      detail: sign.detail?.replaceAll(/^agent: |error=|\W/g, ""),
    })),
    unreadCount,
  };
}

/** For each system: how a sample becomes a whole line, and statements besides its signs' samples. */
const SYSTEMS: readonly (readonly [string, (sample: string) => string, readonly string[]])[] = [
  [
    "hashicorp/raft",
    // A pasted line that has lost its beginning has no JSON form.
    (sample) =>
      sample.includes("] requestVote") ? sample : `${TIME} ${sample.replace("[ERR]", "[ERROR]")}`,
    [
      "[INFO]  core: vault is sealed",
      "[INFO]  core: root token generated",
      "[WARN]  core: stepping down from active operation to standby",
      "[INFO]  agent: Caught: signal=terminated",
      "[INFO]  agent: Caught: signal=interrupt",
      "[INFO]  agent: Caught: signal=hangup",
      '[INFO]  agent.server: Adding LAN server: server="b (Addr: tcp/10.0.0.2:8300) (DC: dc1)"',
      '[INFO]  nomad: adding server: server="b.global (Addr: 10.0.0.2:4647) (DC: dc1)"',
      '[INFO]  agent.client: adding server: server="b (Addr: tcp/10.0.0.2:8300) (DC: dc1)"',
      '[ERROR] raft: failed to send snapshot to: peer="{Nonvoter c 10.0.0.3:8300}" error=EOF',
      '[ERROR] raft: failed to restore snapshot: error="unknown type"',
      "[WARN]  raft: failed to contact: server-id=b time=1m2.5s",
      '[ERROR] storage.raft: failed to commit logs: error="no space left on device"',
      '[ERROR] storage.raft.fsm: failed to store data: error="no space left on device"',
      '[ERROR] agent: Error starting agent: error="Failed to start Consul server: address already in use"',
      '[WARN]  agent: (WAN) Join cluster failed, will retry: error="No servers to join"',
      '[WARN]  agent: Join cluster failed, will retry: cluster=WAN error="No servers to join"',
      "[WARN]  nomad.rpc: non-TLS connection attempted with RequireTLS set: remote_addr=10.0.0.3:51234",
      "[WARN]  nomad.raft: leader lease expired",
    ],
  ],
  [
    "etcd",
    (sample) => {
      if (!sample.startsWith("{")) return sample;
      const head = { level: "warn", ts: TIME, caller: "etcdserver/server.go:1" };
      return JSON.stringify({ ...head, ...(JSON.parse(sample) as object) });
    },
    ["fatal", "panic"].map((level) => `{"level":"${level}","msg":"cannot go on","error":"EIO"}`),
  ],
  [
    "TiKV",
    (sample) => sample,
    ['[2026/03/10 10:00:00.000 +00:00] [FATAL] [lib.rs:1] ["no \\"a\\" left"]'],
  ],
  [
    "RabbitMQ",
    // The reason for a failed boot is always part of a message with several lines.
    (sample) =>
      sample
        .replace(/^\[error\] \S+ /, "$&\n$&")
        .replaceAll(/^/gm, "2026-03-10 10:00:00.000000+00:00 "),
    [
      "[info] <0.9.0> \n[info] <0.9.0>  node           : r@a\n[info] <0.9.0>  home dir       : /a",
      "[error] <0.9.0> BOOT FAILED\n[error] <0.9.0> error:{badmatch,1}",
      "[info] <0.9.0> node r@b up",
    ],
  ],
];

describe.each(SYSTEMS)("%s", (name, lineOf, more) => {
  const samples = [...systemNamed(name)!.signs!, ...ANY_SYSTEM].map(({ sample }) => sample[1]);
  const twins = [...samples, ...more]
    .map((sample) => twinsOf(lineOf(sample)))
    .filter(({ text, json }) => text !== json);

  it("has statements in both forms", () => expect(twins.length).toBeGreaterThan(10));

  it.each(twins.map(({ text, json }) => [text, json]))("%s", (text, json) => {
    expect(meaningOf(json)).toEqual(meaningOf(text));
  });
});

describe("real JSON logs", () => {
  it("show that Vault was sealed, unsealed and sealed again", () => {
    const text = terminalTextOf(readLines(sampleLogs("outages/vault-sealed-json")));
    expect(text).toMatch(/^No leader since.*sealed/s);
    expect(text).not.toContain("restarted");
  });

  it("give the node and the reason of RabbitMQ's failed boot, as its text does", () => {
    const [ofJson, ofText] = Object.values(sampleLogs("outages/rabbitmq-boot-both-forms")).map(
      (lines) => historyOfLines({ "a.log": lines }).diagnosis.problems.map((it) => it.sentence),
    );
    expect(ofJson).toEqual([expect.stringMatching(/^r1@localhost crashed.*eaddrinuse/)]);
    expect(ofJson).toEqual(ofText);
  });
});
