/** The fields that all incidents share, and the interface of a kind. `kinds.ts` lists the kinds. */
import type { Duration, Instant } from "#viewer/core/base/index.ts";
import type { Cluster, NodeStatus } from "#viewer/core/cluster/index.ts";
import type { Explanation } from "#viewer/core/protocol/index.ts";
import type { IncidentDetector, TimeSpan } from "./incident-detector.ts";
import type { LossRule } from "./role-end.ts";

export interface IncidentBase {
  /** The sequence number of its first record in the event log, if it was found there. */
  readonly seq?: number;
  readonly begin: Instant;
  /** When the incident ended; absent while it is ongoing. */
  readonly end?: Instant;
  /** Set if the real end is unknown: the connection was lost or silent, or the stream ended. */
  readonly cutOff?: true;
  /** Set if the beginning was not seen, so the incident may have begun before `begin`. */
  readonly beganUnseen?: true;
  /** Set if the end was noticed late, so the incident may have ended before `end`. */
  readonly endedUnseen?: true;
  /** A long pause, in which the incident may have ceased for a while, or for good. */
  readonly unwatched?: TimeSpan;
  /** Set if `begin` is only when we heard of it: the length of the silence before that. */
  readonly heardAfter?: Duration;
  /** Messages did come in that silence, or in this gap, but the page was behind in reading them. */
  readonly wasBehind?: true;
  /** The page stalled from then on, and read of the end only afterwards. */
  readonly earliestEnd?: Instant;
  /** The source's own explanations, such as reasons from logs, timed on the same clock. */
  readonly explanations?: readonly Explanation[];
}

/** Maps each type name to its incident. Each file in `kinds/` adds one by module augmentation. */
export interface IncidentsByType {}
export type IncidentType = keyof IncidentsByType;
export type Incident = IncidentsByType[IncidentType];

/** The incidents of one episode, which the words of each may refer to. */
export interface IncidentGroup {
  /** Sorted by their beginnings. */
  readonly incidents: readonly Incident[];
  readonly begin: Instant;
  /** When the episode ended; undefined while it is ongoing. */
  readonly end: Instant | undefined;
}

export interface IncidentKind<Own> {
  /**
   * - `outage`: no leader, two leaders or no majority.
   * - `risk`: a step towards an outage, or back from one.
   * - `blind`: the connection is lost, so nothing is known.
   * - `warning`: something is amiss, although the cluster works. `news`: nothing is amiss.
   * - `reported`: a problem, which has words of its own.
   */
  readonly severity: "outage" | "risk" | "blind" | "warning" | "news" | "reported";
  /** Creates the detector. Absent if the source or another kind's detector finds this kind. */
  detector?(
    onIncident: (incident: Incident) => void,
    lossRule: LossRule,
  ): IncidentDetector<Incident>;
  /** The title of the incident's card. `span` is its duration, as “ for 3.7 s”, or empty. */
  title(incident: Own, span: string, nameOf: NameOfUuid): string;
  /** Says what happened and why. It must not give a cause that the source didn't report. */
  sentence(incident: Own, story: SentenceContext): string;
  /** The steps that the incident's card lists, each with its time. */
  steps?(incident: Own, story: Pick<SentenceContext, "group" | "nameOf">): readonly RankedStep[];
  /** The incident's row in an exported report. By default, `title` and `sentence` are used. */
  row?(incident: Own, now: Instant, nameOf: NameOfUuid): { title: string; sentence: string };
  /** The band that marks the incident on the timeline: one of four looks, and a label. */
  band?(incident: Own): { readonly look: BandLook; readonly text: string };
  /** A link to further reading. */
  link?(incident: Own): { readonly url: string; readonly text: string };
  /** Whether the leader asked another node to take over, and that node did. */
  isHandover?(incident: Own): boolean;
  /** Whether the new leader was elected in this incident, rather than only seen again. */
  wasElected?(incident: Own): boolean;
  /** When and how this kind raises an alarm; absent if it never does. */
  readonly alarm?: AlarmRule<Own>;
}

export type BandLook = "gap" | "leaderless" | "two-leaders" | "quorum-lost";

interface AlarmRule<Own> {
  /** The alarm's name in a few words, such as “no majority”, given the cluster as it is now. */
  brief(cluster: Cluster): string;
  /**
   * How long the incident must last to raise the alarm. `leaderlessMs` is how long this cluster may
   * be without a leader.
   */
  afterMs(incident: Own, leaderlessMs: number): number;
  /** Tells apart alarms of this kind that can be active at once. */
  key?(incident: Own): string;
  /** Whether the alarm is urgent: something fails or can't be observed. Others are warnings. */
  isUrgent(incident: Own): boolean;
  /** The alarm's title and advice. `span` is its duration, as “ for 12 s”, or empty. */
  text(incident: Own, span: string, nameOf: NameOfUuid): AlarmText;
}

export interface AlarmText {
  /** The headline, such as “No leader for 12 s”. */
  readonly title: string;
  /** What the alarm means, and what to check first. */
  readonly advice: string;
}

/** Returns the name of a node, safe to display. */
export type NameOfUuid = (uuid: string) => string;

export interface GroupContext {
  /** The newest instant that messages confirm. */
  readonly now: Instant;
  /** True if the source has been silent since `now`, so ongoing incidents may be over. */
  readonly isSilent?: boolean;
  /** True if a test had cut the network or crashed nodes, so no other cause need be suggested. */
  readonly isByTest?: boolean;
  readonly nameOf: NameOfUuid;
  /** Counts the messages to and from a node between two instants, and how many were lost. */
  readonly lossesOf?: (uuid: string, since: Instant, until: Instant) => MessageLosses;
}

export interface MessageLosses {
  readonly total: number;
  /** How many of the messages the exporter reported as dropped or refused. */
  readonly lost: number;
}

export interface SentenceContext extends GroupContext {
  readonly group: IncidentGroup;
  /** The caller says who was elected, with more details, so the sentence leaves that out. */
  readonly omitsWin?: boolean;
}

export interface IncidentStep {
  /** When the step happened; absent for a step that describes the present. */
  readonly at?: Instant;
  /** The status of the node that the step is about. */
  readonly status?: NodeStatus;
  readonly text: string;
  /** The uuid of the node that changed, if it is one. */
  readonly node?: string;
}

export interface RankedStep extends IncidentStep {
  /**
   * The step's importance. A card with too many steps drops rank 1 first, and never drops a step
   * without a rank.
   */
  readonly rank?: 1 | 2 | 3;
  /** Marks the step “what came next was not seen”, which is dropped if a later step exists. */
  readonly isOpenEnd?: true;
}

export function incidentDuration({ begin, end }: IncidentBase, now: Instant): Duration {
  return Math.max(0, (end ?? now) - begin) as Duration;
}

/** Marks an incident that lasts through a pause in which anything may have happened. */
export function withUnwatched<Own extends Partial<IncidentBase>>(
  incident: Own,
  pause: TimeSpan,
): Own {
  const { begin } = incident.unwatched ?? pause;
  return { ...incident, endedUnseen: true, unwatched: { begin, end: pause.end } };
}

/** Whether `begin` is when it began, and not only when we heard of it. */
export function hasExactBeginning({ beganUnseen, heardAfter }: IncidentBase): boolean {
  return beganUnseen !== true && heardAfter === undefined;
}
