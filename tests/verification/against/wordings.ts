/**
 * The ways in which exporters name their events. A *wording* maps the manual's names to the
 * `details` that are sent in their place. `$from` and `$to` stand for the members' names, and `$n`
 * for a number that rises with each call and is repeated in its reply. A wording may also change how
 * the nodes are reported.
 */

export interface Report {
  readonly uuid: string;
  readonly commonName: string;
  readonly addr: string;
  readonly state: string;
  readonly raft: object | undefined;
}

export interface Wording {
  readonly details: Readonly<Record<string, unknown>>;
  /** What is sent in place of a node's report. */
  readonly report?: (report: Report) => object;
  /** An update that is sent for each node once a second, made from its last report. */
  readonly repeat?: (report: Report) => object;
  /** Its uuids have nothing in common with the members' names. */
  readonly hasOwnUuids?: boolean;
  /** The first leader is the `current` node, whatever the seed. */
  readonly isAtLeader?: boolean;
}

export type Wordings = Readonly<Record<string, Wording>>;

function calls(beat: unknown, beatReply: unknown, write: unknown, writeReply: unknown): Wording {
  return {
    details: {
      heartbeat: beat,
      "heartbeat-reply": beatReply,
      "append-entries": write,
      "append-entries-reply": writeReply,
    },
  };
}

/** Each reply is named like its call, with `-reply` in place of the `~`, or else at the end. */
function named(beat: string, write: string): Wording {
  const call = (text: string): string => text.replace("~", "");
  const reply = (text: string): string =>
    (text.includes("~") ? text.replace("~", "-reply") : `${text}-reply`).replace("$to", "$from");
  return calls(call(beat), reply(beat), call(write), reply(write));
}

export const OF_CALLS: Wordings = {
  usual: named("heartbeat", "append-entries"),
  "own words": named("tick", "replicate"),
  "two words": named("log idle", "log append"),
  "three words": named("raft keep alive", "raft send entries"),
  "trailing numbers": named("msg-8", "msg-3"),
  "numbered phases": named("phase-3", "phase-2"),
  "numbers after a space": named("type 8", "type 3"),
  "dotted names": named("raft.ping", "raft.copy"),
  "a member's name": named("ping~ $to", "copy~ $to"),
  "to and from": calls(
    "probe to $to",
    "probe-reply from $from",
    "copy to $to",
    "copy-reply from $from",
  ),
  "usual, to and from": calls(
    "heartbeat to $to",
    "heartbeat-reply from $from",
    "append-entries to $to",
    "append-entries-reply from $from",
  ),
  "usual, with fields": named("heartbeat~ term=1 commit=7", "append-entries~ term=1 index=$n"),
  "own, with fields": named("tick~ seq=$n", "replicate~ seq=$n bytes=512"),
  "own, with counters": named("tick~ #$n", "replicate~ #$n"),
  "own, with paths": named("stat~ /", "mkdir~ /home/$n"),
  objects: calls(
    { type: "heartbeat", term: 1 },
    { type: "heartbeat-reply", term: 1 },
    { type: "append-entries", index: "$n" },
    { type: "append-entries-reply", index: "$n" },
  ),
  "objects of a shard": calls(
    { type: "heartbeat", shard: 3 },
    { type: "heartbeat", shard: 3, reply: true },
    { type: "append-entries", shard: 3 },
    { type: "append-entries", shard: 3, reply: true },
  ),
  "objects as text": named('{"op":"tick~","seq":$n}', '{"op":"store~","seq":$n}'),
  "camel case": calls("Heartbeat", "HeartbeatResponse", "AppendEntries", "AppendEntriesResponse"),
  acks: calls("heartbeat", "ack", "append_entries", "ack"),
  "ping and pong": calls("ping", "pong", "copy", "stored"),
  "numbered operations": calls("op-1", "op-2", "op-3", "op-4"),
  "two words, no suffix": calls("peer ping", "peer pong", "peer store", "peer stored"),
  sentences: calls(
    "$from sends a heartbeat to $to",
    "$from answers $to",
    "$from sends entry $n to $to",
    "$from has stored entry $n",
  ),
};

function votes(request: unknown, granted: unknown, refused: unknown): Wording {
  return { details: { "request-vote": request, "vote-granted": granted, "vote-refused": refused } };
}

export const OF_VOTES: Wordings = {
  usual: votes("request-vote", "vote-granted", "vote-refused"),
  "usual, with a term": votes("request-vote term=2", "vote-granted term=2", "vote-refused term=2"),
  "to and from": votes("request-vote to $to", "vote-granted from $from", "vote-refused from $from"),
  "a field granted": votes(
    "RequestVote term=2",
    "RequestVoteReply term=2 granted=true",
    "RequestVoteReply term=2 granted=false",
  ),
  "the request's name and granted": votes(
    "RequestVote term=2",
    "RequestVote term=2 granted=true",
    "RequestVote term=2 granted=false",
  ),
  "the request's name and a result": votes(
    "RequestVote term=2",
    "RequestVote term=2 result=granted",
    "RequestVote term=2 result=denied",
  ),
  "the request's name and an arrow": votes(
    "request-vote 2",
    "request-vote 2 -> true",
    "request-vote 2 -> false",
  ),
  "an argument": votes("RequestVote(2)", "VoteGranted(true)", "VoteGranted(false)"),
  "an argument and a term": votes(
    "RequestVote term=2",
    "VoteGranted(true) term=2",
    "VoteGranted(false) term=2",
  ),
  "yes and no": votes("vote_request term=2", "vote_granted: yes term=2", "vote_granted: no term=2"),
  objects: votes(
    { type: "RequestVote", term: 2 },
    { type: "RequestVoteResponse", term: 2, voteGranted: true },
    { type: "RequestVoteResponse", term: 2, voteGranted: false },
  ),
  "objects with a value": votes(
    { type: "request_vote", term: 2 },
    { type: "vote_granted", term: 2, value: true },
    { type: "vote_granted", term: 2, value: false },
  ),
  sentences: votes(
    "$from asks $to for a vote in term 2",
    "$from votes for $to in term 2",
    "vote not granted: the log of $to is behind",
  ),
  "own words": votes("ballot open", "ballot yes", "ballot no"),
  "a reason": votes("request-vote", "vote-granted reason=up-to-date", "vote-refused reason=voted"),
  "other fields": votes(
    "request-vote term=2",
    "vote-granted latency=3ms votedFor=$to",
    "vote-refused latency=3ms",
  ),
  "objects of a cluster": votes(
    { type: "request-vote", term: 2 },
    { type: "vote-granted", term: 2, cluster: "prod", shard: 1 },
    { type: "vote-refused", term: 2, cluster: "prod", shard: 1 },
  ),
  "a field that denies": votes(
    "request-vote",
    "vote-granted result=ok",
    "vote-granted result=denied",
  ),
  "the paper's fields": votes(
    "RequestVote term=2 candidateId=$from.example lastLogIndex=7 lastLogTerm=1",
    "RequestVoteReply term=2 voteGranted=true",
    "RequestVoteReply term=2 voteGranted=false",
  ),
  "an arrow between names": {
    ...votes("request-vote $from->$to", "vote-granted $from->$to", "vote-refused $from->$to"),
    hasOwnUuids: true,
  },
};

/** As Go's `omitempty` does with a follower's blank state. */
function withoutBlank(report: Report): object {
  const state = report.state.replace(/\|?follower/, "");
  return { ...report, state: state || undefined };
}

const keepAlive = ({ uuid }: Report): object => ({ uuid });
const withoutState = (report: Report): object => ({ ...report, state: undefined });

/** The ways in which exporters report their nodes. */
export const OF_REPORTS: Wordings = {
  "blank states": {
    details: {},
    report: (report) => ({ ...report, state: report.state.replace(/\|?follower/, "") }),
  },
  "blanks left out": { details: {}, report: withoutBlank },
  "blanks left out, at the leader": { details: {}, report: withoutBlank, isAtLeader: true },
  "blanks left out, with keep-alives": { details: {}, report: withoutBlank, repeat: keepAlive },
  "blanks left out, with guessed replies": {
    ...calls("ping", "pong", "copy", "stored"),
    report: withoutBlank,
    isAtLeader: true,
  },
  "whole reports repeated": { details: {}, repeat: (report) => report },
  "unchanged states left out": { details: {}, repeat: withoutState },
};

/** For stories in which the first leader stays, this is an exporter that knows only its own role. */
export const OF_OWN_ROLE: Wordings = {
  "only its own role, which it doesn't repeat": {
    details: {},
    report: withoutBlank,
    repeat: withoutState,
    isAtLeader: true,
  },
};

/** Each text is its own wording of the event `name`. */
function texts(name: string, all: readonly unknown[]): Wordings {
  const entries = all.map((details) => {
    const title = typeof details === "string" ? details : JSON.stringify(details);
    return [title, { details: { [name]: details } }] as const;
  });
  return Object.fromEntries(entries);
}

/** What a follower says when it misses its leader. */
export const OF_COMPLAINTS = texts("complaint", [
  "heartbeat overdue",
  "heartbeat overdue by 3s",
  "heartbeat late: $n ms",
  "heartbeat timeout after 300ms",
  "heartbeat missing from $to",
  "no heartbeat for $n s",
  "append-entries expected since 12:00:03",
  "request-vote postponed by 150ms",
  { type: "heartbeat", status: "overdue" },
]);

/** What a leader sends in place of a heartbeat that got no reply. */
export const OF_FAILED_CALLS = texts("failed-call", [
  "heartbeat to $to failed: EOF",
  "heartbeat error=timeout",
  "heartbeat (retry $n)",
]);

/** What a follower sends in place of a bare reply. */
export const OF_WORDY_REPLIES = texts("wordy-reply", [
  "heartbeat-reply busy compacting 3 files",
  "heartbeat-reply ok",
  "heartbeat-reply lag=$n",
]);
