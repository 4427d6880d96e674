/**
 * The facts about Raft that a log line can state, and the description of a system that logs them.
 * The *writer* is the member that logged the line. Members are named as the line names them.
 */
import type { JsonObject } from "#viewer/core/base/index.ts";
import type { Program, Setup } from "#workbench/core/problems/index.ts";
import type { LogTime } from "./log-time.ts";
import type { Sign, SignPattern } from "./sign.ts";

export type LogRole = "follower" | "pre-candidate" | "candidate" | "leader";

/** Something that may have made a leader fail, or made a follower think that it had failed. */
export type Trouble =
  /** The writer's disk was slow. */
  | "slow-disk"
  /** The writer took too long to apply an entry. */
  | "slow-apply"
  /** The writer sent heartbeats too late. */
  | "late-heartbeat"
  /** The writer lost its connection to a member. */
  | "lost-connection"
  /** The writer couldn't reach a majority, and stepped down. */
  | "lost-majority"
  /** The writer stepped down voluntarily. */
  | "resigned"
  /** The writer was told to stop. */
  | "shutdown"
  /** The writer's process exited with an error. */
  | "crashed"
  /** Vault was sealed, which stops its Raft while the process keeps running. */
  | "sealed"
  /** The writer's process was frozen. */
  | "stood-still"
  /** The writer's clock is ahead of another member's. */
  | "clock-drift";

/** How a connection was lost: the other end closed or refused it, or stopped responding. */
export type Loss = "closed" | "silent";

/** What RabbitMQ sets out to remove a node from, in the order in which it forgets one. */
export type RemovalStep = "cluster" | "queues" | "streams";

export type LogFact =
  /** The writer took this role. `isSole` means that it won as the only voter. */
  | {
      readonly type: "role";
      readonly role: LogRole;
      readonly term?: number;
      readonly isSole?: true;
    }
  /**
   * The writer now follows `leader`, or nobody if that is absent. `lost` is its previous leader.
   */
  | {
      readonly type: "follows";
      readonly leader?: string;
      readonly lost?: string;
      /** The writer's connection to the leader has ended. */
      readonly isDisconnected?: true;
      /** The writer was told that the leader is shutting down. */
      readonly isShutDown?: true;
      readonly term?: number;
    }
  /** The writer remembers `leader` from earlier, but has not heard from it again. */
  | { readonly type: "expects"; readonly leader: string; readonly term: number }
  /**
   * The application reports, perhaps late, that its Raft gained or lost leadership. With `isTally`
   * the line is Raft's own vote count, which comes just before the change of role.
   */
  | {
      readonly type: "noticed";
      readonly leads: boolean;
      readonly isTally?: true;
      readonly isSole?: true;
      readonly term?: number;
    }
  /** The application reports, perhaps late, that `leader` leads, or nobody if that is absent. */
  | {
      readonly type: "announced";
      readonly leader?: string;
      readonly term: number;
      /** The line is also in a log that was filtered down to warnings. */
      readonly isWarning?: true;
    }
  /** The writer has heard from the leader of `term`. */
  | { readonly type: "replicates"; readonly term: number }
  /** The writer sent a vote request to `other`, or received one from it. */
  | { readonly type: "requested" | "was-requested"; readonly other: string; readonly term: number }
  /** The writer answered a vote request from `other`, or received an answer from it. */
  | {
      readonly type: "voted" | "received-vote";
      readonly other: string;
      readonly term?: number;
      readonly granted: boolean;
    }
  /** The writer's process started. With `isLate`, its Raft may have logged some seconds earlier. */
  | {
      readonly type: "started";
      readonly isLate?: true;
      /** The line reports a failed start. An earlier line may have announced the same start. */
      readonly hasFailed?: true;
    }
  /** The process exited at once because its port was in use, probably by the running member. */
  | { readonly type: "port-taken" }
  /**
   * The writer's Raft started. This can happen several times in one process. With `isNew` it has no
   * data, and counts as a new member.
   */
  | { readonly type: "raft-started"; readonly isNew?: true }
  /** The writer is transferring leadership. `isLikely` means that the line is ambiguous. */
  | { readonly type: "transfer"; readonly to?: string; readonly isLikely?: true }
  /** The writer has completed a leadership transfer. */
  | { readonly type: "transferred" }
  /** The leader, `other`, told the writer to start an election at once. */
  | { readonly type: "was-handed"; readonly other: string }
  /** The writer learned of a higher term from `other`; with `isReply`, through a response. */
  | { readonly type: "outdated"; readonly other: string; readonly isReply?: true }
  | { readonly type: "added" | "removed"; readonly other: string; readonly address?: string }
  /** The writer failed to take `other` off the member list. */
  | { readonly type: "not-removed"; readonly other: string }
  /** The server on `other` no longer runs, although its process may. */
  | {
      readonly type: "peer-down";
      readonly other: string;
      /** Other lines show that `other` was not stopped in order to be removed. */
      readonly isMember?: true;
    }
  /** The writer is connected to `other` again, or received one of its regular pings. */
  | ({
      readonly type: "reconnected" | "pinged";
      readonly other: string;
      /** `other` is a server of the writer's cluster, and not just one that asks to join. */
      readonly isClustered?: true;
      /** The server on `other` has been running all along. */
      readonly isRunning?: true;
    } & PeerAddress)
  /** The line shows only that the writer exists, and `other` too if that is given. */
  | ({ readonly type: "mentions"; readonly other?: string; readonly address?: string } & Labels)
  /** The writer is removing the replica that `other` holds, or has failed to. */
  | { readonly type: "mentions"; readonly other: string; readonly replica: "dropped" | "kept" }
  /** The writer begins a step that may be part of removing the node `leaving`. */
  | { readonly type: "mentions"; readonly leaving: string; readonly step: RemovalStep }
  /** The writer loads its metadata from Mnesia, which has no Raft, or is moving it to Khepri. */
  | { readonly type: "mentions"; readonly store: "mnesia" | "khepri" }
  /** The writer has handed over all its leads for maintenance. */
  | { readonly type: "mentions"; readonly isDrained: true }
  /** The writer's Raft has read `term` from its disk for the group `storedFor`. */
  | { readonly type: "mentions"; readonly storedFor: string; readonly term: number }
  /** The writer started as the only member of its cluster. */
  | { readonly type: "mentions"; readonly isSole: true }
  /** The writer is a client of the servers, and runs no Raft. */
  | { readonly type: "client" }
  /** The writer started with a member list that an operator had replaced by hand. */
  | { readonly type: "forced" }
  /** The writer gave up its own single-member cluster and joined another one. */
  | { readonly type: "joined" }
  /** The writer met a server from another cluster, which has different ids for the same members. */
  | { readonly type: "met-stranger" }
  /** The writer answered a pre-vote request from `other`. */
  | { readonly type: "pre-voted"; readonly other: string }
  /**
   * The writer gives its own name. With `isSole` it has only one name of this kind at a time, which
   * can change only at a restart.
   */
  | ({ readonly type: "named"; readonly name: string; readonly isSole?: true } & Labels)
  /** The members that the writer knows. `also` has a second name for each, in the same order. */
  | {
      readonly type: "members";
      readonly names: readonly string[];
      readonly also?: readonly string[];
      /** The members without a vote. Present only if the line lists all members. */
      readonly learners?: readonly string[];
      /** The listed members are voters, even if an earlier list said otherwise. */
      readonly areVoters?: true;
      /** The writer only observes the Raft log. It isn't a member unless it becomes a voter. */
      readonly isObserver?: true;
    }
  | ({
      readonly type: "trouble";
      readonly trouble: Trouble;
      readonly other?: string;
      readonly loss?: Loss | undefined;
      readonly forMs?: number | undefined;
      /** The process was unresponsive because it was busy computing. */
      readonly isBusy?: true;
      /** The writer only begins to leave its cluster. It runs on, and logs its shutdown later. */
      readonly isLeaving?: true;
      /** Why the writer resigned, in our words or in those of the line. */
      readonly why?: string;
      /** The connection was a NATS route to another member, possibly a redundant one. */
      readonly isRoute?: true;
      /** The line has no timestamp, so the event may be later than the time that it borrowed. */
      readonly mayBeLater?: true;
    } & PeerAddress);

interface Labels {
  /** Display names for the servers at these addresses. An address may later be reused. */
  readonly labels?: readonly (readonly [name: string, address: string])[];
}

interface PeerAddress {
  /** `other` is an address whose port may have changed, so only its host identifies the member. */
  readonly isAddress?: true;
}

type FieldOf<Fact> = Fact extends unknown ? Exclude<keyof Fact, "term"> : never;
type Kept<Fact> = Fact extends unknown
  ? Omit<Fact, "term"> & { readonly [Field in Exclude<FieldOf<LogFact>, keyof Fact>]?: undefined }
  : never;

/**
 * A fact as it is stored, without its term. That lets a million facts share a few dozen objects.
 *
 * Fields of other fact types may be present and undefined, so don't test for them with `in`.
 */
export type KeptFact = Kept<LogFact>;

/** Whether the fact is the start of a process or of its Raft. */
export function startsUp({ type }: KeptFact): boolean {
  return type === "started" || type === "raft-started";
}

export function isStop({ trouble }: KeptFact): boolean {
  return trouble === "shutdown" || trouble === "crashed";
}

/** A fact, and the member that logged it if the line says so. */
export interface OwnedFact {
  readonly fact: LogFact;
  readonly member?: string | undefined;
  /** The Raft group, in logs that have many: a stream, a queue. */
  readonly group?: string | undefined;
}

/** A line's file and number, counting from 1. */
export interface LinePlace {
  readonly file: string;
  readonly line: number;
}

export const lineKey = ({ file, line }: LinePlace): string => `${line} ${file}`;

/**
 * A fact with the place and time at which it was logged. Its fields may be getters, so copy it with
 * `factRecord`, never with a spread.
 */
export interface LoggedFact extends LinePlace {
  readonly fact: KeptFact;
  readonly term: number | undefined;
  readonly time: LogTime;
  /** The file and the host, joined by a newline. A section's header can stand in for the host. */
  readonly source: string;
  readonly system: string;
  /** The program that wrote the line, if the log covers a whole machine. */
  readonly program?: string | undefined;
  /** The writer's process id, if the line has it. */
  readonly pid?: number | undefined;
  /** The member that wrote the line, if the line says so. */
  readonly member?: string | undefined;
  readonly group?: string | undefined;
}

/** One kind of line: a pattern, and what it means. */
export interface LinePattern {
  readonly pattern: RegExp;
  /** The line counts only with a timestamp, since `kubectl describe` and the like print it too. */
  readonly needsTime?: true;
  /** `found` has the whole message, followed by the pattern's capture groups. */
  readonly read: (found: readonly string[], fields: JsonObject) => readonly OwnedFact[];
}

/** How a system with many Raft groups names them. */
interface GroupNaming {
  /** The names that the group of the cluster's own metadata may have. */
  readonly metadata: readonly string[];
  /** What a group is, such as "stream" or "queue". Undefined if `group` is only an internal id. */
  readonly kindOf: (group: string) => string | undefined;
  /** A group's leader logs that it steps down when it is replaced while running. */
  readonly logsStepDown?: true;
  /** A server first leads a metadata group of its own, which it resets to join the others'. */
  readonly startsAlone?: true;
}

export type Product = Pick<Setup, "program" | "process" | "embedder">;

export interface LogSystem {
  readonly name: string;
  /**
   * The product whose commands the advice should use. For a library that several products embed,
   * this is a function that recognises the product from the logs.
   */
  readonly product?: Program | ((lines: string, facts: readonly LoggedFact[]) => Product);
  /** A member also dials its own address, as if it were a peer's. */
  readonly dialsItself?: true;
  /** A line is parsed only if it contains one of these words. `#` stands for any number. */
  readonly words: readonly string[];
  readonly lines: readonly LinePattern[];
  /** The patterns for lines about problems that the facts from `lines` don't cover. */
  readonly signs?: readonly SignPattern[];
  /**
   * Text that only this system logs, such as a logger's name. Used to attribute a generic crash.
   */
  readonly logger?: RegExp;
  /** A leader that reaches no majority says so, and steps down, within seconds. */
  readonly stepsDown?: true;
  /** Nobody logs a lost majority: a leader stays in its role, and a follower's pre-votes are silent. */
  readonly stallsSilently?: true;
  /**
   * Each server is an Erlang node. It has one name, logs each connection that it gains or loses, and
   * connects early in its boot, long before it can vote.
   */
  readonly connectsNodes?: true;
  /** The system logs no reconnections, but repeats a connection error at least this often. */
  readonly complainsEveryMs?: number;
  /** Matches a connection error which shows that earlier attempts have failed too. */
  readonly retry?: RegExp;
  /** A member that is added again keeps its name, but is a new one with a new id. */
  readonly renewsIds?: true;
  /** Matches this system's Raft lines. One that fits none of `lines` is counted as unread. */
  readonly looksLikeRaft: RegExp;
  readonly groups?: GroupNaming;
  /** Alarms are replicated through Raft, so each one applies to all members, and all log it. */
  readonly sharesAlarms?: true;
  /** A member that restarts doesn't log the leader that it hears of first. */
  readonly rejoinsSilently?: true;
  /** A leader says that it steps down, and logs its new role in another line. */
  readonly announcesStepDown?: true;
  /** A leader logs its followers' names when it shuts down, as it does when it starts to lead. */
  readonly namesPeersOnExit?: true;
  /** When the member list is logged again: for each added member, or at every change of role. */
  readonly listsMembers?: "one by one" | "always";
  /** The note for a server that runs without Raft. */
  readonly withoutRaft?: string;
  /** When a member writes a new term to its disk. Absent if it may do so just after logging it. */
  readonly storesTerm?: "before logging it" | "with a vote";
  /** Only a member that leads at that moment logs facts of these types. */
  readonly leadersOnly?: readonly LogFact["type"][];
  /** Only a leader logs that a peer has a newer term. */
  readonly onlyLeadersLogNewerTerm?: true;
  /** Every follower logs each new leader. */
  readonly namesLeader?: true;
  /** A running member logs at least this often. Absent if it may stay silent indefinitely. */
  readonly paceMs?: number;
  /** How the system's lines name members. With `peer ids`, a server's id differs in each group. */
  readonly knowsMembersBy?: "ids" | "peer ids" | "addresses" | "names";
  /** Several products with this library may run on one host, each with its own cluster. */
  readonly sharesHosts?: true;
  /** A follower that is asked for its vote may name its old leader again. */
  readonly namesStaleLeader?: true;
  /** A member has a new port at each start. */
  readonly changesPort?: true;
  /** A candidate that does not campaign again within this time has silently found a leader. */
  readonly candidacyMs?: number;
}

/**
 * What a system logs and what it leaves out, for the later stages. It is plain data, so that it can
 * be sent between threads.
 */
export type Habits = Omit<
  LogSystem,
  "name" | "product" | "words" | "lines" | "signs" | "logger" | "looksLikeRaft" | "groups"
> & { readonly groups?: Omit<GroupNaming, "kindOf"> };

const CLOSED = /EOF|refused|reset by peer|broken pipe|closed by peer/i;
const SILENT = /timed? ?out|no route to host|unreachable|deadline exceeded|inactivity probe/i;

/** Classifies a connection error by whether the other end closed the connection or went silent. */
export function lossIn(error: string): Loss | undefined {
  if (CLOSED.test(error)) return "closed";
  return SILENT.test(error) ? "silent" : undefined;
}

export interface LineSigns {
  readonly signs: readonly Sign[];
  /** The system that wrote the line. Undefined if any system could have written it. */
  readonly system: LogSystem | undefined;
  /** The message, and the error or alarm that its fields give. */
  readonly said: string;
}

type Stamped = Pick<LoggedFact, "line" | "source" | "time">;

/**
 * Whether two facts come from the same log line. The line number alone isn't enough, because
 * several lines in one record share it.
 */
export function areOfOneLine(one: Stamped, other: Stamped | undefined): boolean {
  return other?.line === one.line && other.source === one.source && other.time.at === one.time.at;
}
