/** The lines in which hashicorp/raft tells that a snapshot is sent to a server that is behind. */
import type { TellingLine } from "../../signs/sign.ts";

/** `server`: `{Voter server-b 10.0.0.2:8300}`, an id or an address. */
export function idOf(server: string | undefined): string | undefined {
  return /^\{\w+ (\S+) /.exec(server ?? "")?.[1] ?? server;
}

export const SNAPSHOTS: readonly TellingLine[] = [
  {
    sample: ["behind", "[INFO]  storage.raft: snapshot network transfer progress: read-bytes=72"],
    words: ["transfer progress"],
    pattern: /^snapshot network transfer progress/,
    read: () => ({ kind: "behind", detail: "snapshot", isSummary: true, fades: true }),
  },
  {
    sample: ["behind", "[ERR] raft: Failed to send snapshot to {Voter c 10.0.0.3:8300}: EOF"],
    words: ["send snapshot"],
    pattern: /^failed to send snapshot(?: to (\{.*?\}|\S+): )?/i,
    read: ([, server], valueOf) => ({
      kind: "behind",
      detail: "failing",
      peer: idOf(server ?? valueOf("peer")),
      isMember: true,
      isOfLeader: true,
      isLearner: (server ?? valueOf("peer"))?.startsWith("{Nonvoter "),
      fades: true,
    }),
  },
  {
    sample: ["behind", "[INFO]  agent.server.raft: Installed remote snapshot"],
    words: ["remote snapshot"],
    pattern: /^installed remote snapshot/i,
    read: () => ({ kind: "behind", isOver: true }),
  },
  {
    sample: ["behind", "[WARN] raft: InstallSnapshot to 10.0.0.3:8300 rejected"],
    words: ["nstallSnapshot"],
    pattern: /^installSnapshot (?:to (.+) )?rejected/i,
    read: ([, server], valueOf) => ({
      kind: "behind",
      detail: "failing",
      peer: idOf(server ?? valueOf("peer")),
      fades: true,
      needsNoLeader: true,
    }),
  },
  {
    // The leader logs the first of these, the receiver the others.
    sample: ["behind", '[ERROR] storage.raft: failed to copy snapshot: error="i/o timeout"'],
    words: ["install snapshot", "copy snapshot", "whole snapshot", "finalize snapshot"],
    pattern: /^failed to (?:(install)|copy|finalize|receive whole) snapshot(?!.*o space left)/i,
    read: ([, isSender]) => ({
      kind: "behind",
      detail: "failing",
      ...(isSender && { peer: "" }),
      fades: true,
      basis: "hinted",
    }),
  },
];
