/** A calm cluster in the words of the Go exporter in pfsd. */
import { NODES } from "./stream.ts";

const RAFT = { term: 1, commitIndex: 9, lastApplied: 9, lastLogIndex: 9, lastLogTerm: 1 };
const CALL = { term: 1, entryCount: 0, leaderCommit: 9, prevLogIndex: 9, prevLogTerm: 1 };
const MEMBERS = NODES.map(({ uuid, name }, index) => ({
  uuid,
  commonName: name,
  addr: `10.0.0.${index}:10100`,
  state: index === 0 ? "current|leader" : "follower",
  raft: RAFT,
}));

function textOf(type: string, data: object): string {
  return JSON.stringify({ type, data, ts: Date.now() });
}

/** The messages of one second: the heartbeats, and then their replies. The first has the state. */
export function pfsdTexts(second: number): readonly (readonly string[])[] {
  const [leader = "", ...followers] = MEMBERS.map(({ uuid }) => uuid);
  const state = textOf("state", { nodes: MEMBERS, origin: { kind: "pfsd", exporters: [] } });

  const calls = followers.map((target) => {
    const id = `${target}-${second}`;
    return textOf("event", { source: leader, target, details: "heartbeat", id, payload: CALL });
  });
  const replies = followers.map((source) => {
    const id = `${source}-${second}-reply`;
    const payload = { term: 1, success: true };
    return textOf("event", { source, target: leader, details: "heartbeat-reply", id, payload });
  });

  return [second === 0 ? [state, ...calls] : calls, replies];
}
