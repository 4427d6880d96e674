/** The facts about Raft in one line of a log. Members are named as the line names them. */
import type { JsonObject } from "../../../../core/base/index.ts";
import type { Program, Setup } from "../../../../core/problems/index.ts";
import type { LogTime } from "./log-time.ts";
import type { Sign, TellingLine } from "./signs/sign.ts";

export type LogRole = "follower" | "pre-candidate" | "candidate" | "leader";

/** What may have made a leader fail, or a follower believe so. */
export type Trouble =
  /** Its disk was slow. */
  | "slow-disk"
  /** It took long to apply an entry. */
  | "slow-apply"
  /** It sent heartbeats too late. */
  | "late-heartbeat"
  /** It lost the connection to a member. */
  | "lost-connection"
  /** It reached no majority, and stepped down. */
  | "lost-majority"
  /** It gave up the lead by itself. */
  | "resigned"
  /** It was told to stop. */
  | "shutdown"
  /** Its process died of an error. */
  | "crashed"
  /** It was sealed, which stops its Raft while the process goes on. */
  | "sealed"
  /** Its process was frozen. */
  | "stood-still"
  /** Its clock is ahead of a member's. */
  | "clock-drift";

/** How a connection was lost: the other end closed or refused it, or stopped responding. */
export type Loss = "closed" | "silent";

export type LogFact =
  /** `isSole`: the line says that it has won as the only voter. */
  | {
      readonly type: "role";
      readonly role: LogRole;
      readonly term?: number;
      readonly isSole?: true;
    }
  /** Its leader from now on; if `leader` is absent, it knows of none. It followed `lost` before. */
  | {
      readonly type: "follows";
      readonly leader?: string;
      readonly lost?: string;
      /** Its connection to the leader has ended. */
      readonly isDisconnected?: true;
      /** It was told that the leader is shutting down. */
      readonly isShutDown?: true;
      readonly term?: number;
    }
  /** It remembers that leader, and has not heard from it since. */
  | { readonly type: "expects"; readonly leader: string; readonly term: number }
  /**
   * The program around its Raft says, perhaps late, that it has got or lost the lead. `isTally`:
   * Raft has counted the votes, and logs the role next.
   */
  | {
      readonly type: "noticed";
      readonly leads: boolean;
      readonly isTally?: true;
      readonly isSole?: true;
      readonly term?: number;
    }
  /** It has heard from the leader of that term. */
  | { readonly type: "replicates"; readonly term: number }
  /** It sent a request for a vote, or received one. */
  | { readonly type: "requested" | "was-requested"; readonly other: string; readonly term: number }
  /** It answered a request for its vote, or received the answer to its own. */
  | {
      readonly type: "voted" | "received-vote";
      readonly other: string;
      readonly term?: number;
      readonly granted: boolean;
    }
  /** Its process started. `isLate`: its Raft may log some seconds before this line. */
  | {
      readonly type: "started";
      readonly isLate?: true;
      /** The line ends a start that has failed, which an earlier line may have announced. */
      readonly hasFailed?: true;
    }
  /** Its process has exited at once, because another one has its port: probably the member. */
  | { readonly type: "port-taken" }
  /** Its Raft started, which may happen again within one process. */
  | { readonly type: "raft-started" }
  /**
   * It is transferring leadership, perhaps to a named member. `isLikely`: the line is ambiguous.
   */
  | { readonly type: "transfer"; readonly to?: string; readonly isLikely?: true }
  /** It has handed the lead over. */
  | { readonly type: "transferred" }
  /** The leader told it to start an election at once. */
  | { readonly type: "was-handed"; readonly other: string }
  /** The other one has a higher term than it knew. `isReply`: it only answered a request. */
  | { readonly type: "outdated"; readonly other: string; readonly isReply?: true }
  | { readonly type: "added" | "removed"; readonly other: string; readonly address?: string }
  /** It has a connection to the other one again, or got one of its regular pings. */
  | ({ readonly type: "reconnected" | "pinged"; readonly other: string } & PeerAddress)
  /** A telling line shows that the writer exists, and perhaps another member. */
  | ({ readonly type: "mentions"; readonly other?: string; readonly address?: string } & Labels)
  /** It has started as the only member. */
  | { readonly type: "mentions"; readonly isSole: true }
  /** Its process is a client of the servers, and runs no Raft. */
  | { readonly type: "client" }
  /** It was started with a member list that somebody has replaced by hand. */
  | { readonly type: "forced" }
  /** It has given up the cluster that it had on its own, and joined that of other members. */
  | { readonly type: "joined" }
  /** It has met a server of another cluster, which has other ids for the same members. */
  | { readonly type: "met-stranger" }
  /** It answered a request for a pre-vote. */
  | { readonly type: "pre-voted"; readonly other: string }
  /** `isSole`: it has one such name at a time, which can change only when it restarts. */
  | ({ readonly type: "named"; readonly name: string; readonly isSole?: true } & Labels)
  /** The members as it knows them; `also` has their other names, in the same order. */
  | {
      readonly type: "members";
      readonly names: readonly string[];
      readonly also?: readonly string[];
      /** The members without a vote. Present only if the line lists all members. */
      readonly learners?: readonly string[];
      /** They have a vote, whatever an earlier list has said. */
      readonly areVoters?: true;
      /** The writer only reads the log, and is no member unless it gets a vote later. */
      readonly isObserver?: true;
    }
  | ({
      readonly type: "trouble";
      readonly trouble: Trouble;
      readonly other?: string;
      readonly loss?: Loss | undefined;
      readonly forMs?: number | undefined;
      /** It stood still because it was computing. */
      readonly isBusy?: true;
      /** Why it resigned, as a clause or in the words of the line. */
      readonly why?: string;
      /** The connection was to a member, and may have been a spare one. */
      readonly isRoute?: true;
      /** Its line has no time: it happened at the time of the line before, or later. */
      readonly mayBeLater?: true;
    } & PeerAddress);

interface Labels {
  /** What people call the servers at these addresses. Another one may have the address later. */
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
 * A fact as it is kept. Without their terms, a million facts are a few dozen different ones. It may
 * have the fields of other types, without values: don't ask with `in`.
 */
export type KeptFact = Kept<LogFact>;

/** Its process started, or its Raft did. */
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

/** Its fields may be getters: copy it with `factRecord`, never with a spread. */
export interface LoggedFact extends LinePlace {
  readonly fact: KeptFact;
  readonly term: number | undefined;
  readonly time: LogTime;
  /** Its file, and its host or the file that `tail` names, with a line end between them. */
  readonly source: string;
  readonly system: string;
  /** In a log of a whole machine. */
  readonly program?: string | undefined;
  /** The id of its process, where the line has it. */
  readonly pid?: number | undefined;
  /** Who wrote it, where the line says so. */
  readonly member?: string | undefined;
  readonly group?: string | undefined;
}

/** One kind of line: a pattern, and what it means. */
export interface LinePattern {
  readonly pattern: RegExp;
  /** Commands print the same words, as `kubectl describe` and `docker info` do. */
  readonly needsTime?: true;
  /** `found` has the whole message, followed by the pattern's capture groups. */
  readonly read: (found: readonly string[], fields: JsonObject) => readonly OwnedFact[];
}

/** How a system with many Raft groups names them. */
interface GroupNaming {
  /** The names that the group of the cluster's own metadata may have. */
  readonly metadata: readonly string[];
  /** “stream”, “queue”; undefined for a name that some lines use in place of the usual one. */
  readonly kindOf: (group: string) => string | undefined;
  /** A running leader that is replaced logs it. */
  readonly logsStepDown?: true;
}

export type Product = Pick<Setup, "program" | "process" | "embedder">;

export interface LogSystem {
  readonly name: string;
  /** Whose commands apply. A library tells that from some of its lines. */
  readonly product?: Program | ((lines: string, facts: readonly LoggedFact[]) => Product);
  /** Its own address is among those of the peers that it dials. */
  readonly dialsItself?: true;
  /** Only lines that have one of these are parsed. `#` stands for any number. */
  readonly words: readonly string[];
  readonly lines: readonly LinePattern[];
  /** The lines that tell of problems, beyond what the facts of `lines` say. */
  readonly signs?: readonly TellingLine[];
  /** What only its lines have, such as the name of a logger: it tells whose crash a line is. */
  readonly logger?: RegExp;
  /** A leader that reaches no majority says so, and steps down, within seconds. */
  readonly stepsDown?: true;
  /** It logs no reconnection, but repeats at least this often that a connection fails. */
  readonly complainsEveryMs?: number;
  /** In a complaint, it shows that earlier attempts have failed too. */
  readonly retry?: RegExp;
  /** A member that is added again keeps its name, but is a new one with a new id. */
  readonly renewsIds?: true;
  /** Lines that look like this system's Raft; those that match no pattern are counted. */
  readonly looksLikeRaft: RegExp;
  readonly groups?: GroupNaming;
  /** An alarm is an entry of the Raft log: it holds for all, and each member logs it. */
  readonly sharesAlarms?: true;
  /** A member that restarts doesn't log the leader that it hears of first. */
  readonly rejoinsSilently?: true;
  /** A leader says that it steps down, and logs its new role in another line. */
  readonly announcesStepDown?: true;
  /** A leader that is shut down names its followers, as it does when it starts. */
  readonly namesPeersOnExit?: true;
  /** It logs its member list again for each member that it adds, or at each change of role. */
  readonly listsMembers?: "one by one" | "always";
  /** The note for a server that runs without Raft. */
  readonly withoutRaft?: string;
  /** Only a member that leads at that moment logs facts of these types. */
  readonly leadersOnly?: readonly LogFact["type"][];
  /** Every follower logs each new leader. */
  readonly namesLeader?: true;
  /** A running member logs at least this often. Absent if it may stay silent indefinitely. */
  readonly paceMs?: number;
  /** How its lines name members. `peer ids`: a server has another id in each group. */
  readonly knowsMembersBy?: "ids" | "peer ids" | "addresses" | "names";
  /** Several products that use it may run on one host, each with its own cluster. */
  readonly sharesHosts?: true;
  /** A follower that is asked for its vote may name its old leader again. */
  readonly namesStaleLeader?: true;
  /** A member has a new port at each start. */
  readonly changesPort?: true;
  /** A candidate that does not campaign again within this time has silently found a leader. */
  readonly candidacyMs?: number;
}

/** What the stages after `read` know of a system. It is plain data, which threads can pass on. */
export type Habits = Omit<
  LogSystem,
  "name" | "product" | "words" | "lines" | "signs" | "logger" | "looksLikeRaft" | "groups"
> & { readonly groups?: Omit<GroupNaming, "kindOf"> };

const CLOSED = /EOF|refused|reset by peer|broken pipe|closed by peer/i;
const SILENT = /timed? ?out|no route to host|unreachable|deadline exceeded|inactivity probe/i;

/** What an error says of the other end of a connection. */
export function lossIn(error: string): Loss | undefined {
  if (CLOSED.test(error)) return "closed";
  return SILENT.test(error) ? "silent" : undefined;
}

export interface LineSigns {
  readonly signs: readonly Sign[];
  /** Absent if any system may write such a line. */
  readonly system: LogSystem | undefined;
  /** The message, and the error or alarm that its fields give. */
  readonly said: string;
}

type Stamped = Pick<LoggedFact, "line" | "source" | "time">;

/** The lines within one record have the same number. */
export function areOfOneLine(one: Stamped, other: Stamped | undefined): boolean {
  return other?.line === one.line && other.source === one.source && other.time.at === one.time.at;
}
