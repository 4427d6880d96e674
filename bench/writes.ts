/** The messages of one write, as the Go exporter reports them: appended, sent, stored, committed. */
import { NODES, nodeAt } from "./stream.ts";

function reportText(uuid: string, lastLogIndex: number, commitIndex: number): string {
  const raft = { term: 1, lastLogIndex, lastLogTerm: 1, commitIndex, lastApplied: commitIndex };
  return JSON.stringify({ type: "nodechange", data: { action: "update", node: { uuid, raft } } });
}

const eventText = (data: object): string => JSON.stringify({ type: "event", data });

/** Returns the calls, and then the replies. Followers learn of the commit with the next write. */
export function writeTexts(index: number): readonly (readonly string[])[] {
  const leader = nodeAt(0).uuid;
  const followers = NODES.slice(1).map(({ uuid }) => uuid);
  const before = index - 1;

  const payload = {
    term: 1,
    prevLogIndex: before,
    prevLogTerm: Math.min(1, before),
    entryCount: 1,
    leaderCommit: before,
  };

  const calls = followers.map((target, at) =>
    eventText({ source: leader, target, details: "append-entries", id: `${index}-${at}`, payload }),
  );

  const replies = followers.flatMap((source, at) => [
    reportText(source, index, before),
    eventText({
      source,
      target: leader,
      details: "append-entries-reply",
      id: `${index}-${at}-reply`,
      payload: { term: 1, success: true },
    }),
  ]);

  return [
    [reportText(leader, index, before), ...calls],
    [...replies, reportText(leader, index, index)],
  ];
}
