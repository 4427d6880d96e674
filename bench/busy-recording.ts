/**
 * A recording of busy members, shaped like one of the Go exporter: each call and each reply has
 * its own id and payload, so no text repeats, and the members report their indexes ten times a second.
 */
const START = Date.UTC(2026, 0, 5);
const LEADER = "n1";
const TERM = 2;
/** The leader sends new entries this often. Every tenth round also has heartbeats and reports. */
const ROUND_MS = 10;
const ENTRIES_A_ROUND = 5;

export function busyRecording(messages: number, size: number): string {
  const followers = Array.from({ length: size - 1 }, (_, n) => `n${n + 2}`);
  const members = [LEADER, ...followers];
  const lines = [JSON.stringify({ format: "raftglass-recording", version: 1, start: START })];
  let lastAt = 0;
  let at = 0;
  let index = 1;

  const send = (type: string, data: object): void => {
    const seq = lines.length - 1;
    const ts = START + at + (seq % 1_000) / 1_000;
    lines.push(JSON.stringify([at - lastAt, "f", JSON.stringify({ type, data, ts, seq })]));
    lastAt = at;
  };

  const call = (target: string, details: string, entryCount: number): void => {
    const id = `dnxxtodtoetf-${lines.length.toString(36)}`;
    const payload = { entryCount, leaderCommit: index, prevLogIndex: index, prevLogTerm: TERM };
    send("event", { source: LEADER, target, details, id, payload: { ...payload, term: TERM } });

    send("event", {
      source: target,
      target: LEADER,
      details: `${details}-reply`,
      id: `${id}-reply`,
      payload: { success: true, term: TERM },
    });
  };

  const exporters = followers.map((uuid) => `ws://${uuid}:10100/`);
  const nodes = members.map((uuid) => reportOf(uuid, index));
  send("state", { nodes, origin: { kind: "hashicorp/raft", exporters } });

  for (let round = 1; lines.length <= messages; round++) {
    at = round * ROUND_MS;
    for (const uuid of followers) call(uuid, "append-entries", ENTRIES_A_ROUND);
    index += ENTRIES_A_ROUND;
    if (round % 10 !== 0) continue;
    for (const uuid of followers) call(uuid, "heartbeat", 0);
    for (const uuid of members) {
      send("nodechange", { action: "update", node: reportOf(uuid, index) });
    }
  }

  return `${lines.slice(0, 1 + messages).join("\n")}\n`;
}

function reportOf(uuid: string, index: number): object {
  const indexes = { commitIndex: index, lastApplied: index, lastLogIndex: index };
  return {
    uuid,
    commonName: uuid,
    addr: `${uuid}:8300`,
    state: uuid === LEADER ? "current|leader" : "follower",
    raft: { term: TERM, ...indexes, lastLogTerm: TERM },
  };
}
