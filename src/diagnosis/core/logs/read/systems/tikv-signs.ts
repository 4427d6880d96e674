/** Patterns for the lines in which TiKV reports a problem. */
import { type SignPattern, failedConnection, tellsOf } from "../sign.ts";

const sample = (message: string, fields = ""): string =>
  `[2026/03/10 00:00:00.000 +00:00] [WARN] [a.rs:1] ["${message}"]${fields}`;

export const TIKV_SIGNS: readonly SignPattern[] = [
  tellsOf("unreachable", {
    // TiKV logs the same line whether the connection was refused or got no answer.
    sample: sample("wait connect timeout", " [addr=b:20160] [store_id=2]"),
    words: ["wait connect t", "connection aborted"],
    pattern: /^(?:connection aborted|wait connect timeout)$/,
    read: (_, valueOf) => {
      const address = valueOf("addr");
      if (valueOf("store_id") === undefined) return [];
      return { ...failedConnection(address, valueOf("receiver_err") ?? ""), address };
    },
  }),
  tellsOf("other-cluster", {
    sample: sample("cluster ID mismatch, local 7 != remote 8, you are trying"),
    words: ["!= remote #"],
    pattern: /cluster ID mismatch, local \d+ != remote/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("lost-data", {
    // A store without data takes a new id, and PD still has the old one at its address.
    sample: sample("failed to start node: duplicated store address: id:9"),
    pattern: /duplicated store address/,
    read: () => ({ basis: "inferred", lastsUntilRestart: true }),
  }),
  tellsOf("lost-data", {
    sample: sample("to_commit 9 is out of range [last_index 5]"),
    words: ["to_commit #"],
    pattern: /to_commit \d+ is out of range/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("corrupt", {
    // The end of the store's Raft log is missing, for example after a power failure.
    sample: sample("unexpected raft log index: last_index 7 < applied_index 9"),
    words: ["< applied_index", "may lose data", "> last index, "],
    pattern: /< applied_index \d|exist, may lose data|index\) > last index/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("removed", {
    sample: sample("failed to start node: StoreTombstone(store is tombstone)"),
    words: ["StoreTombstone"],
    pattern: /^failed to start .*StoreTombstone/,
    read: () => ({ lastsUntilRestart: true }),
  }),
  tellsOf("corrupt", {
    sample: sample("failed to create kv engine: Corruption: block checksum mismatch"),
    words: ["Corruption: ", "panic_mark_file", "not correct, want"],
    pattern:
      /(?:engine|rocksdb).*Corruption: |^panic_mark_file \S+ exists|(hash at \d+ not correct)/i,
    read: ([, differs]) => ({ lastsUntilRestart: true, detail: differs && "differs" }),
  }),
  tellsOf("quota", {
    sample: sample("disk usage Normal->AlmostFull (raft engine usage: Normal)"),
    words: ["->AlmostFull", "->AlreadyFull", "Full->Normal"],
    pattern: /^disk usage \w+->(\w+)/,
    read: ([, usage]) => ({ detail: "replica", ...(usage === "Normal" && { isOver: true }) }),
  }),
  tellsOf("slow-disk", {
    sample: sample("[store 1] async write too slow, write_kv: 0s, write_raft: 2.5s"),
    pattern: /async write too slow, write_kv: ([\d.]+)s, write_raft: ([\d.]+)s/,
    read: ([, data, log]) => {
      const forMs = 1_000 * (Number(data) + Number(log));
      return forMs >= 1_000 ? { forMs } : [];
    },
  }),
  tellsOf("no-majority", {
    // This isn't proof: a replica that was removed without being told logs the same line.
    sample: sample("leader missing longer than abnormal_leader_missing_duration", " [region_id=4]"),
    pattern: /(?:^|\[region (\d+)\] \d+ )leader missing longer than/,
    read: ([, region], valueOf) => ({
      group: `region ${region ?? valueOf("region_id") ?? "?"}`,
      namesGroup: true,
      basis: "inferred",
    }),
  }),
  tellsOf("not-a-member", {
    // PD returns this error when it is asked for the address of a store that it doesn't know.
    sample: sample("request failed", ' [err="\\"invalid store ID 4, not found\\""]'),
    pattern: /^(?:request|resolve store address) failed.*invalid store ID (\d+), not found/,
    read: ([, id]) => ({ peer: `store ${id}`, detail: "unlisted", needsNoLeader: true }),
  }),
  tellsOf("unreachable", {
    sample: sample("PD failed to respond", ' [err="14-UNAVAILABLE"] [endpoints=pd:2379]'),
    words: ["PD failed to"],
    pattern: /^PD failed to respond.*(?:unavailable|deadline)/i,
    read(_, valueOf) {
      const address = valueOf("endpoints")?.replace(/^\w+:\/\//, "");
      return { peer: address, address, basis: "hinted" };
    },
  }),
];
