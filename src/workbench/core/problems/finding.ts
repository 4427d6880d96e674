/**
 * The types from which a problem is made. A *finding* is a problem before it has words, as logs, a
 * bridge or a detector found it: a kind and an `Occurrence`. `Setup` adds what is known of the
 * cluster, and the two make a `Case`. The `KindOfProblem` turns that case into sentences and a next
 * step.
 */
import type { YesNoUnknown } from "#viewer/core/cluster/index.ts";
import type {
  Effect,
  Evidence,
  FailingLink,
  LastSign,
  LinkFault,
  NextStep,
  Sides,
  Problem,
} from "#viewer/core/protocol/index.ts";
import type { When } from "./when.ts";

/** Optional details of a finding. The file of each kind explains those that it reads. */
export interface Particulars {
  /** A keyword from the kind's own list, or a few words quoted from the source. */
  readonly detail?: string | undefined;
  readonly address?: string | undefined;
  readonly otherAddress?: string | undefined;
  /** Who sent the messages that the problem is about, as the source names it. */
  readonly sender?: string | undefined;
  readonly amount?: number | undefined;
  readonly forMs?: number | undefined;
  /** Whether the log line says that the member has no vote. */
  readonly isLearner?: boolean | undefined;
  /** Whether the member's process died of the problem. */
  readonly isFatal?: boolean | undefined;
}

/** What a cluster's many Raft groups are called: “stream”, “streams”. */
export interface GroupNoun {
  readonly one: string;
  readonly many: string;
}

/** The Raft groups that a problem affects, in a cluster that has many. */
export interface AffectedGroups {
  readonly names: readonly string[];
  /** The number of all groups, where the source lists them. */
  readonly total?: number;
  readonly noun: GroupNoun;
  /** The servers that have a replica of an affected group. */
  readonly holders?: readonly string[];
  /** The cluster's metadata group is affected too. */
  readonly hasMetadata: boolean;
}

/** The log lines that repeat a complaint about a link. They show nothing of the time around them. */
export interface Complaints {
  readonly count: number;
  /** The times of the first and the last line. */
  readonly from: number;
  readonly until: number;
  /** How the calls failed, if all failed alike. */
  readonly fault: LinkFault | undefined;
}

/**
 * All of a finding but its kind: who had the problem, when and on what evidence. It covers one
 * period, within which the fault may repeat. Members are given by uuid.
 */
export interface Occurrence extends Particulars {
  // Any kind: who has the problem.

  /**
   * The members that have the problem. Empty if the whole cluster has it, or if they are unknown.
   */
  readonly members: readonly string[];
  /** The other members involved, such as those that reject or can't reach the `members`. */
  readonly others?: readonly string[];
  /** The affected groups, in a cluster with many Raft groups. */
  readonly groups?: AffectedGroups;
  /** Whether the member was the leader when the problem began. */
  readonly wasLeader?: boolean;
  /**
   * Whether `wasLeader` rests only on a follower's line. For example, a logs "lost leader b", but
   * nothing else shows b leading at that time. The sentence then says “b, then the leader,” and not
   * “b, the leader,” even if no successor is known.
   */
  readonly isFormerLeader?: boolean;

  // Any kind: when and how often.

  readonly from: number;
  /** When the problem ended; absent while it lasts. */
  readonly until?: number | undefined;
  /** The bounds of the true beginning and end, if no log line gives their exact times. */
  readonly began?: When | undefined;
  readonly ended?: When | undefined;
  /** The time of the first crash, which may come well after the problem began. */
  readonly crashedAt?: number | undefined;
  /**
   * How often it happened in this period. What is counted depends on the kind: log lines, crashes
   * or elections, for example. A finder that counts nothing gives 1.
   */
  readonly count: number;
  /** Whether the real `count` may be higher. */
  readonly isLowerBound?: boolean | undefined;

  // Any kind: the evidence, and what follows from it.

  readonly confidence: "proven" | "probable";
  readonly evidence: readonly Evidence[];
  /** The links between members that fail because of the problem. */
  readonly links?: readonly FailingLink[];
  /** When the members that have fallen silent last showed that they ran. */
  readonly lastSigns?: readonly LastSign[];
  /** The effect on the cluster, if it is not the usual one for this kind of problem. */
  readonly effect?: Effect | undefined;
  /** An extra sentence, which is appended to the problem's own. */
  readonly remark?: string | undefined;

  // `unreachable`: a member is down or out of reach, or a link is cut.

  /** The lines that the finding rests on, if their system repeats them while a link fails. */
  readonly complaints?: Complaints | undefined;
  /** The member was missing on both sides of a long gap in the stream. */
  readonly isUnwatched?: true;
  /** When a member that was out of reach logged its start. */
  readonly startedAt?: number | undefined;
  /** Who claimed to lead for all the time in which a member's reports were missing. */
  readonly ledBy?: readonly string[];
  /** The silent member is heard, and the stream shows that no call arrives. */
  readonly isUnreached?: true;
  /** An earlier address of a silent member, which its leader is likely to call. */
  readonly formerAddress?: string;
  /** Whether a member that was down is connected again, but no line shows that it serves. */
  readonly isBooting?: boolean;
  /** Whether a member that was told to stop has only begun to leave, as far as the lines show. */
  readonly isLeaving?: boolean;
  /**
   * Whether the problem ended because the member was dropped from the member list. `not-joined`
   * reads this too.
   */
  readonly hasLeft?: boolean;
  /**
   * The finding is about one link, and was not inferred from silence: the stream's source cut that
   * link itself, and lists it in its `Origin.cuts`.
   */
  readonly isReportedCut?: true;
  /** The sides of a partition. `members` are then those of all sides but the last. */
  readonly sides?: Sides | undefined;
  /** For a short cut that keeps coming back: who was cut off each time, and for how long. */
  readonly times?: readonly {
    readonly member: string;
    readonly from: number;
    readonly until: number;
  }[];

  // `lost-data`: a member has lost what it had stored.

  /** It started in a lower term than it had before: in `groups` Raft groups, of which this is one. */
  readonly termDrop?: Readonly<
    Record<"before" | "after", { readonly term: number; readonly at: number }> & {
      group: string | undefined;
      groups: number;
    }
  >;

  // `no-majority`: too few voters are left to elect a leader or to commit.

  /** How many voters the cluster had at that time. */
  readonly voters?: number | undefined;
  /**
   * Whether so many voters are known to be down, not just out of reach, that no majority is left.
   */
  readonly isMajorityGone?: boolean | undefined;
  /**
   * The members that say so, and a `detail` for what they say, if nothing shows more than their own
   * word. The sentences then don't speak of the cluster's majority. `gaveUp`: one of them stepped
   * down for lack of a quorum.
   */
  readonly witness?:
    | { readonly names: readonly string[]; readonly symptom: string; readonly gaveUp: boolean }
    | undefined;
  /** The term of the leader that lacks a majority. */
  readonly term?: number | undefined;
  /**
   * The finding continues an earlier one of the same `term`. For example, a leads term 3 without a
   * majority. That finding ends when b wins term 4, because only the newest leader is judged. Then
   * b goes down while a still claims term 3, so a gets a second finding, which has this mark.
   * `resumedLack` joins the two.
   */
  readonly isResumed?: true;
  /**
   * The leader that a candidate had stopped hearing from. In `churn`, the leader that had to be
   * re-elected again and again.
   */
  readonly lostLeader?: string | undefined;
  /** The leader that had stepped down because too few answered it. */
  readonly steppedDown?: string | undefined;
}

/** The programs whose commands and manuals we know. */
export type Program =
  | "etcd"
  | "consul"
  | "nomad"
  | "vault"
  | "nats"
  | "rabbitmq"
  | "kafka"
  | "redpanda"
  | "tikv"
  | "ovsdb";

/** A member's paths and addresses. They come from the source unchecked, and may be hostile. */
export interface MemberSettings {
  readonly dataDir?: string;
  readonly peerCertificate?: string;
  /** Where the member answers clients or monitoring, such as `http://10.0.0.1:2379`. */
  readonly clientUrl?: string;
  /** Where its peers reach the member, such as `10.0.0.1:2380`. */
  readonly peerAddress?: string;
  readonly peerUrl?: string;
  /** Where it listens for its peers, which they may know by another address. */
  readonly listenAddress?: string;
}

/** What is known of the cluster, for sentences and commands. */
export interface Setup {
  /** The name of the process, where `program` does not tell it. */
  readonly process?: "k3s" | "pd-server" | "pfsd" | "bao" | "rqlited";
  /** The product that runs etcd, and has its own tools and procedures. */
  readonly embedder?: "k3s" | "rke2" | "pd" | "openshift";
  /** The members that are known to lead a majority at the end of the input. */
  readonly leaders?: readonly string[];
  /** The last member that was elected, whether or not it still leads. */
  readonly lastLeader?: string | undefined;
  /** Whether a member is down or shut out at the end, so that a command shouldn't ask it. */
  readonly isOut?: (uuid: string) => boolean;
  /** Whether a member of a stream runs, by its newest state. */
  readonly runs?: (uuid: string) => YesNoUnknown;
  /** The source reports every cut itself, so the network doesn't explain a silence. */
  readonly knowsCuts?: boolean;
  readonly program: Program | undefined;
  readonly members: readonly string[];
  /** The number of voters; undefined if the source doesn't name all members. */
  readonly voters: number | undefined;
  /** Returns a member's name, made safe to display. */
  readonly nameOf: (uuid: string) => string;
  readonly isLearner: (uuid: string) => boolean;
  /** Whether a member's log is missing from the input, and would help. */
  readonly lacksLog: (uuid: string) => boolean;
  readonly settingsOf: (uuid: string) => MemberSettings;
  /** Formats a time for a sentence, such as “09:14:52”. */
  readonly time: (at: number) => string;
  /** Whether the log lines have no times. Sentences then give none either. */
  readonly isUndated?: boolean;
}

/** A finding together with ready-made phrases, from which a kind builds its sentences. */
export interface Case extends Occurrence {
  readonly setup: Setup;
  /** Names the `members`: “etcd-3”, “a and b”, “the learner d”, or “a member” if unknown. */
  readonly who: string;
  /** Like `who`, followed by “, the leader,” if the member led when the problem began. */
  readonly whoLed: string;
  /** The names of `others`; empty without any. */
  readonly them: string;
  /** The first member's settings. */
  readonly settings: MemberSettings;
  /** When the problem began, or first caused a crash: “at 09:14:52”. */
  readonly at: string;
  /** How long the problem has lasted: “since 09:11:40”, or “from 09:11:40 to 09:12:03”. */
  readonly when: string;
  /** “probably ” if the problem is only inferred, and empty if it is proven. */
  readonly probably: string;
  /** The verb in the right tense and confidence, such as “has probably been” or “was”. */
  readonly been: string;
  /** How often it happened: “3 times, first at 09:14:52”, or the same as `at` if only once. */
  readonly often: string;
  /** `forMs` as a duration in words; empty without it. */
  readonly span: string;
  /** A colon and `detail` in quotation marks; empty without a detail. */
  readonly quoted: string;
  /** Picks the words for a problem that lasts, or for one that has ended. */
  readonly tense: (lasts: string, ended: string) => string;
}

/** The texts that a kind writes for a problem. `title` defaults to `brief`. */
export type ProblemWords = Pick<Problem, "brief" | "label" | "sentence"> & { title?: string };

/** Describes one kind of problem: how to read it from logs, its words and its next step. */
export interface KindOfProblem {
  readonly effect: Effect;
  /**
   * How logs show that the problem is over:
   * - `rejoined`: the member takes part again.
   * - `said`: only a line that says so ends it.
   * - `quiet`: it has not happened for five minutes.
   * - `moment`: it is a single event without a duration.
   */
  readonly ends: "rejoined" | "said" | "quiet" | "moment";
  /** A restart also ends the problem, because the new process would log it again if it lasted. */
  readonly endsWithProcess?: true;
  /**
   * Which member has the problem, given the log lines that state it:
   * - `named`: the member that the lines are about.
   * - `odd end`: both ends of a link log it; the one that is at odds with the rest has it.
   * - `locked out`: the member that all others refuse.
   * - `cluster`: no single member.
   * Absent if no line states this kind, so that it is worked out from the history.
   */
  readonly blames?: "named" | "odd end" | "locked out" | "cluster";
  /** For a kind in which members reject each other: how the links between them fail. */
  readonly fault?: LinkFault;
  /** The problem is logged again and again, so the first line at hand may not be its beginning. */
  readonly repeats?: true;
  /** Healthy members also log this problem for a moment, while one of them starts. */
  readonly mayPass?: true;
  /** While its member has another problem, this one counts as a mere effect of that. */
  readonly mayBeEffect?: true;
  /** The page of etcd's manual that its next steps link to. */
  readonly etcdPage?: string;
  words(found: Case): ProblemWords;
  /** Says what to check next. A command in it must never change anything. */
  next(found: Case): NextStep;
}
