/** The lines of Kafka's controllers (KRaft) from 3.0 to 4.0. Members have numbers. */
import type { LinePattern, LogFact, LogRole, LogSystem } from "../log-fact.ts";
import { withWriter } from "../sign.ts";
import {
  type Facts,
  LOST_MAJORITY,
  SHUTDOWN,
  STARTED,
  gotVote,
  line,
  lostLink,
  node,
  owned,
  voted,
  request,
} from "./facts.ts";
import { KAFKA_SIGNS, MANAGER } from "./kafka-signs.ts";

/** The prefix of the lines in `controller.log`, a file that has no `RaftManager` lines. */
const CONTROLLER = String.raw`\[(?:QuorumController id=|Controller )(\d+)\] `;

/** A pattern for a line whose prefix names its writer. `factsOf` gets that writer as `self`. */
function raftLine(
  rest: string,
  factsOf: (words: readonly string[], self: string) => Facts,
  prefix = MANAGER,
): LinePattern {
  return {
    pattern: new RegExp(prefix + rest),
    read: ([, id, ...words]) => owned(factsOf(words, node(id)), node(id)),
  };
}

const RESIGNED: LogFact = { type: "trouble", trouble: "resigned" };
const RENOUNCED: LogFact = { type: "noticed", leads: false };

/**
 * An event failed, and the active controller gives up the lead. The earliest versions say only that
 * it is reverting, and print the controller's class in place of the event. Captures the event, if
 * it is named, and the exception.
 */
const FAILED_EVENT =
  String.raw`(?:\w+\.|(\w+)\b(?!\.))[^:]{0,80}: (?:event )?` +
  String.raw`(?:failed with (?:unknown server exception )?|unable to start processing because of )` +
  String.raw`(\w+)[^.]* at epoch \d[^.]*\. +(?:Renouncing leadership|Reverting to last)`;

function failedEvent([event, exception]: readonly string[]): Facts {
  // This exception is no reason to resign: it tells the controller that it has been replaced.
  if (exception === "NotLeaderException") return RENOUNCED;
  const why = `${event ?? "an event"} failed with ${exception}`;
  return [{ type: "trouble", trouble: "resigned", why }, RENOUNCED];
}

/** What a controller logs of each change of leader, from 3.3 on. Captures epoch and leader. */
const NEW_EPOCH = String.raw`n the new epoch (\d+), the leader is (?:(\d+)\.|\(none)`;

function announced([epoch, id]: readonly string[]): Extract<LogFact, { type: "announced" }> {
  const term = Number(epoch);
  if (id === undefined) return { type: "announced", term };
  return { type: "announced", leader: node(id), term };
}

/** A controller that was replaced names its successor in a warning. */
function replaced(words: readonly string[]): Facts {
  return [RENOUNCED, { ...announced(words), isWarning: true }];
}

/**
 * Parses a list of voters. A writer that isn't in it is an observer: a broker, or a controller that
 * has yet to be added.
 */
function voters(text: string, id: RegExp, self: string): readonly LogFact[] {
  const names = [...new Set(Array.from(text.matchAll(id), ([, each]) => node(each)))];
  if (names.length === 0) return [];
  if (names.includes(self)) return [{ type: "members", names, learners: [] }];
  return [{ type: "members", names: [...names, self], learners: [self], isObserver: true }];
}

/** The members other than the writer whose ids `id` captures. */
function peersIn(text: string, id: RegExp, self: string): readonly string[] {
  return Array.from(text.matchAll(id), ([, each]) => node(each)).filter((name) => name !== self);
}

/** Captures the id of a voter that has answered the leader of this epoch. */
const ACKNOWLEDGED =
  /ReplicaState\((?:nodeId=|replicaKey=ReplicaKey\(id=)(\d+)(?:(?!ReplicaState).)*hasAcknowledgedLeader=true/g;
/** Captures the leader's id from `leader=2`, `leaderId=2` or `leader=host:9093 (id: 2 …)`. */
const LEADER = /leader(?:Id)?=(?:\S+ \(id: )?(\d+)/;
const VOTED = /voted(?:Id=|Key=(?:Optional\[)?ReplicaKey\(id=)(\d+)/;
const ROLES: Readonly<Record<string, LogRole>> = {
  Leader: "leader",
  Candidate: "candidate",
  Prospective: "pre-candidate",
};

/** The facts of a transition to a state such as `FollowerState(…, epoch=3, leader=2, …)`. */
function transition([state = "", values = "", from, fromTerm]: readonly string[]): LogFact[] {
  const term = Number(/epoch=(\d+)/.exec(values)?.[1]);
  const follower = { type: "role", role: "follower", term } as const;
  const id = state === "Follower" ? LEADER.exec(values)?.[1] : undefined;
  const expected: LogFact[] = id === undefined ? [] : [{ type: "expects", leader: node(id), term }];

  // A transition from null means that the node has just started, and loaded its state from disk.
  if (from === "null") return [STARTED, follower, ...expected];
  const role = ROLES[state];
  if (role !== undefined) return [{ type: "role", role, term }];
  if (state === "Resigned") return [RESIGNED, follower];

  const isSameTerm = Number(fromTerm) === term;
  // After a failed pre-vote, the node returns to its old leader without having heard from it.
  if (from === "Prospective" && isSameTerm) return id === undefined ? [follower] : expected;
  if (id !== undefined) return [follower, { type: "follows", leader: node(id), term }];
  if (from === "Follower" && isSameTerm) return [follower, { type: "follows" }];

  const choice = VOTED.exec(values)?.[1];
  return choice === undefined ? [follower] : [follower, voted(node(choice), true, term)];
}

const LINES: readonly LinePattern[] = [
  raftLine(
    String.raw`Completed transition to ([A-Z][a-z]+)(?:State)?\((.*?)\) ` +
      String.raw`(?:from ?(null|[A-Z][a-z]+)?(?:.*?epoch=(\d+))?(.*)|\()`,
    (words, self) => {
      const list = /(?:voters=\[|voteStates=\{)([^\]}]*)/.exec(words[1] ?? "")?.[1] ?? "";
      // A win comes at once after the last vote that it needs, and lists those who gave theirs.
      const granted = words[0] === "Leader" ? peersIn(words[4] ?? "", /(\d+)=GRANTED/g, self) : [];
      const contacts = granted.map((other): LogFact => ({ type: "reconnected", other }));
      return [...transition(words), ...voters(list, /(?:^| )(\d+)/g, self), ...contacts];
    },
  ),
  raftLine(
    String.raw`High watermark set to .* for the first time for epoch (\d+)(?! based|\d)`,
    (w) => [{ type: "replicates", term: Number(w[0]) }],
  ),
  raftLine("High watermark set to .* and voters (.*)", ([list = ""], self) =>
    peersIn(list, ACKNOWLEDGED, self).map((other) => ({ type: "reconnected", other })),
  ),
  raftLine(
    String.raw`Insufficient remaining votes .*\(rejected by \[([\d, ]*)`,
    ([list = ""], self) => peersIn(list, /(\d+)/g, self).map((other) => gotVote(other, false)),
  ),
  raftLine("Vote request .*preVote=true", () => []),
  raftLine(
    String.raw`Vote request .*(?:candidate|replica)Id=(\d+)` +
      String.raw`.* with epoch (\d+) is (granted|rejected)`,
    ([other, term, answer]) => [
      request("was-requested", node(other), term),
      voted(node(other), answer === "granted", term),
    ],
  ),
  raftLine("(?:Become candidate|Transitioning to Prospective state) due to fetch timeout", () => [
    { type: "follows" },
  ]),
  raftLine("Did not receive fetch request from the majority", () => LOST_MAJORITY),
  raftLine("(?:(?:Beginning g|G)raceful shutdown|Shutting down)", () => SHUTDOWN),
  raftLine("Received user request to resign", () => RESIGNED),
  raftLine("Leader is not in the committed voter set", (_, other) => [{ type: "removed", other }]),
  raftLine("Starting request manager with(.*)", ([list = ""], self) => [
    STARTED,
    ...voters(list, /\(id: (\d+)/g, self),
  ]),
  raftLine("Latest set of voters is(.*)", ([list = ""], self) => voters(list, /\(id=(\d+)/g, self)),
  raftLine(String.raw`Node (\d+) disconnected`, ([id]) => lostLink(node(id))),
  raftLine(String.raw`Connection to node (\d+) .* could not be est`, ([id]) =>
    lostLink(node(id), "closed"),
  ),
  raftLine(String.raw`Disconnecting from node (\d+) due to`, ([id]) =>
    lostLink(node(id), "silent"),
  ),
  raftLine(String.raw`Error connecting to node (\S+):\d+ \(id: (\d+)`, ([host = "", id]) => [
    { type: "members", names: [node(id)], also: [host] },
  ]),
  raftLine(
    String.raw`(?:Becoming the active controller at|We were .* still the leader in the new) epoch (\d+)`,
    ([term]) => [{ type: "noticed", leads: true, term: Number(term) }],
    CONTROLLER,
  ),
  raftLine("Creating new QuorumController", () => ({ type: "started", isLate: true }), CONTROLLER),
  raftLine(FAILED_EVENT, failedEvent, CONTROLLER),
  // Later versions give an unexpected exception to a fault handler, whose line names no writer.
  line(`Encountered [\\w ]+ fault: ${FAILED_EVENT}`, ([, ...words]) => failedEvent(words)),
  raftLine(`I${NEW_EPOCH}`, announced, CONTROLLER),
  raftLine(`Renouncing .* i${NEW_EPOCH}`, replaced, CONTROLLER),
  raftLine(".*Renouncing (?:the )?leadership", () => RENOUNCED, CONTROLLER),
  // Only a ZooKeeper-based broker logs as `KafkaServer`. It isn't a Raft member, but its start
  // shows that an earlier crash is over.
  line(/\[KafkaServer id=\d+\] started/, () => [
    { type: "started", isLate: true },
    { type: "client" },
  ]),
  // Ignore these lines: the next state transition shows their outcome.
  raftLine(
    "(?:Attempting durable transition|Election (?:has timed|timed out|was not)|Re-elect|" +
      "Insufficient|Starting voters|Transitioning to|High watermark|Truncated to|Fully trunc|" +
      "Fetching snapshot|Cancelled in-flight|Client requested|(?:Unr|R)egistered the listener)",
    () => [],
  ),
];

const WRITER = new RegExp(MANAGER);

function writerIn(said: string): string | undefined {
  const id = WRITER.exec(said)?.[1];
  return id && node(id);
}

export const KAFKA: LogSystem = {
  name: "Kafka",
  withoutRaft: "This Kafka uses ZooKeeper, not Raft. Its controller's elections are not read.",
  product: "kafka",
  words: [
    "RaftManager",
    "controller at epoch",
    "Creating new Quorum",
    "Renouncing",
    "the new epoch",
    "Reverting to last",
    "KafkaServer id",
  ],
  lines: LINES,
  signs: KAFKA_SIGNS.map(withWriter(writerIn)),
  logger: /\[RaftManager |kafka\.raft|__cluster_metadata/,
  // A refusal is retried at once, and a first attempt to connect times out within 12 s. Later
  // timeouts are longer, so their signs have a pace of their own.
  complainsEveryMs: 15_000,
  looksLikeRaft: /\[RaftManager .*(?:transition|[vV]ote|\b[eE]lect|[cC]andidate|[lL]eader|resign)/,
  namesLeader: true,
  storesTerm: "before logging it",
  listsMembers: "always",
};
