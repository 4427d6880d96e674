/** What every incident has, and what a kind of incident has to say. `kinds.ts` lists the kinds. */
import type { Duration, Instant } from "../../base/index.ts";
import type { NodeStatus } from "../../stream/cluster/index.ts";
import type { Explanation } from "../../stream/protocol/index.ts";
import type { IncidentDetector } from "./incident-detector.ts";

export interface IncidentBase {
  /** The sequence number of its first record in the event log, if it was found there. */
  readonly seq?: number;
  readonly begin: Instant;
  /** Absent while it is ongoing. */
  readonly end?: Instant;
  /** Its real end is unknown: the connection was lost or silent, or the stream ended. */
  readonly cutOff?: true;
  /** The incident may have begun earlier. */
  readonly beganUnseen?: true;
  /** The incident may have ended earlier. */
  readonly endedUnseen?: true;
  /** What the source says about it, such as the reasons in logs. Their times are instants. */
  readonly explanations?: readonly Explanation[];
}

/** The file of each kind adds its own type here. */
export interface IncidentsByType {}
export type IncidentType = keyof IncidentsByType;
export type Incident = IncidentsByType[IncidentType];

/** Incidents that belong together. The page shows a card for each group. */
export interface IncidentGroup {
  /** By their beginnings. */
  readonly incidents: readonly Incident[];
  readonly begin: Instant;
  /** Absent while it lasts. */
  readonly end: Instant | undefined;
}

export interface IncidentKind<Own> {
  /**
   * `outage`: nobody leads, or two do; outages close together are one group. `risk`: a step towards
   * an outage, or back. `blind`: nothing is known. `warning` and `news` each stand alone.
   * `reported`: the source's own diagnosis, which takes in the groups that it explains.
   */
  readonly severity: "outage" | "risk" | "blind" | "warning" | "news" | "reported";
  /** Absent if the source reports these incidents, or another kind's detector finds them. */
  detector?(onIncident: (incident: Incident) => void): IncidentDetector<Incident>;
  /** `span`: “ for 3.7 s”, or empty. */
  title(incident: Own, span: string, nameOf: NameOfUuid): string;
  /** What happened and why. Only what the source reported is a cause. */
  sentence(incident: Own, story: SentenceContext): string;
  /** The timed lines of its card. */
  steps?(incident: Own, story: Pick<SentenceContext, "group" | "nameOf">): readonly RankedStep[];
  /** Its row in a report, where that says more than its card. */
  row?(incident: Own, now: Instant, nameOf: NameOfUuid): { title: string; sentence: string };
  /** Its mark on the timeline: it takes the look of one of the four, and has a text of its own. */
  band?(incident: Own): { readonly look: BandLook; readonly text: string };
  /** Where to read more. */
  link?(incident: Own): { readonly url: string; readonly text: string };
  /** The leader asked another node to take over, and that one did. */
  isHandover?(incident: Own): boolean;
  /** Its winner is known to have been elected then, and did not just come into view. */
  wasElected?(incident: Own): boolean;
  /** Absent if it never needs attention. */
  readonly alarm?: AlarmRule<Own>;
}

export type BandLook = "gap" | "leaderless" | "two-leaders" | "quorum-lost";

export interface AlarmRule<Own> {
  /** In a few words: “no majority”. */
  readonly brief: string;
  /** How long it must last. `leaderlessMs`: how long this cluster may lack a leader. */
  afterMs(incident: Own, leaderlessMs: number): number;
  /** Tells apart alarms of this kind that can be active at once. */
  key?(incident: Own): string;
  /** Something fails or can't be observed; other alarms are warnings. */
  isUrgent(incident: Own): boolean;
  /** `span`: “ for 12 s”, or empty. */
  text(incident: Own, span: string, nameOf: NameOfUuid): AlarmText;
}

export interface AlarmText {
  /** “No leader for 12 s”. */
  readonly title: string;
  /** What it means, and what to check first. */
  readonly advice: string;
}

/** Returns the name of a node, safe to display. */
export type NameOfUuid = (uuid: string) => string;

export interface GroupContext {
  /** The newest instant that messages confirm. */
  readonly now: Instant;
  /** No message has come since then: whether an incident lasts is not known. */
  readonly isSilent?: boolean;
  /** A test had cut the network or crashed nodes, so no other cause needs to be looked for. */
  readonly isByTest?: boolean;
  readonly nameOf: NameOfUuid;
  /** Messages to and from a node since that instant, and until it was connected again. */
  readonly lossesOf?: (uuid: string, since: Instant, until: Instant) => MessageLosses;
  /** Whether messages show that the node was on a side without a majority at that instant. */
  readonly wasSplitOff?: ((uuid: string, at: Instant) => boolean) | undefined;
}

export interface MessageLosses {
  readonly total: number;
  /** Dropped or refused, by the exporter's own words. */
  readonly lost: number;
}

export interface SentenceContext extends GroupContext {
  readonly group: IncidentGroup;
}

export interface IncidentStep {
  /** Absent for what is true now. */
  readonly at?: Instant;
  /** The status of the node that the step is about. */
  readonly status?: NodeStatus;
  readonly text: string;
  /** The uuid of the node that changed, if it is one. */
  readonly node?: string;
}

export interface RankedStep extends IncidentStep {
  /** A card with too many steps leaves out the lowest ranks. Without a rank it always stays. */
  readonly rank?: 1 | 2 | 3;
  /** The step says that what came next was not seen, which a later step would contradict. */
  readonly isOpenEnd?: true;
}

export function incidentDuration({ begin, end }: IncidentBase, now: Instant): Duration {
  return Math.max(0, (end ?? now) - begin) as Duration;
}
