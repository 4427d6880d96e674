/** Phrases that only a Raft implementation logs, in any of the supported systems. */

export const RAFT_ONLY_WORDS = new RegExp(
  [
    String.raw`\b(?:at|in|for) term:? \d|\[term:? \d+\]|\bterm \d+: |Vote request to|voters=\(`,
    String.raw`\b(?:entering|became) (?:follower|candidate|pre-candidate)\b|Suffrage:`,
    String.raw`heartbeat timeout (?:from \S+ )?reached|election (?:won|timeout reached)`,
    String.raw`vote granted|rejecting (?:pre-)?vote|quorum (?:of nodes|is not active)`,
    String.raw`newRaft(?!\()|\[logterm: \d|\balarm raised\b`,
    String.raw`failed to (?:heartbeat to|appendEntries|make requestVote)|Completed transition to`,
    "JetStream cluster (?:new|no) .{0,20}leader|Self is new JetStream|entering leader state",
    // SeaweedFS's default library, goraft. We recognise its lines, but have no patterns to read
    // them.
    String.raw`\.go:\d+\]? (?:leader change event|current cluster leader):| becomes leader\.`,
  ].join("|"),
  "i",
);

/** Phrases typical of Raft, including some that other programs log for lease-based elections. */
export const RAFT_WORDS = new RegExp(
  [
    RAFT_ONLY_WORDS.source,
    "(?:Started|Stopped) leading",
    // The lookbehind excludes Kubernetes components that have acquired a lease.
    String.raw`\b(?:entering|became) leader\b(?<!(?:_[\da-f-]{36}|LeaderElection.{0,200}) \w+ \w+)`,
  ].join("|"),
  "i",
);
