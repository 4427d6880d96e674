/** The incident for a member that started, restarted, lost contact, joined or left. */
import { duration, instant, formatDuration } from "#viewer/core/base/index.ts";
import { type ClusterNode, nameOf } from "#viewer/core/cluster/index.ts";
import { type Explanation, LATE_REPORT_MS, originTraits } from "#viewer/core/protocol/index.ts";
import type { Incident, IncidentBase, IncidentKind, NameOfUuid } from "../incident.ts";
import type { IncidentDetector } from "../incident-detector.ts";

type MemberEventType = Exclude<Explanation["type"], "election">;

interface MemberIncident extends IncidentBase {
  readonly type: "member-event";
  readonly event: MemberEventType;
  readonly node: string;
  /** Absent if the source has named the member only in an explanation. */
  readonly uuid?: string;
}

declare module "../incident.ts" {
  interface IncidentsByType {
    "member-event": MemberIncident;
  }
}

/** For each event, the words that follow the member's name in the title and in the sentence. */
const WORDS: Readonly<Record<MemberEventType, readonly [string, string]>> = {
  started: ["started", "was started"],
  restarted: ["restarted", "was started again"],
  "lost-contact": ["lost contact", "probably lost contact with other members"],
  added: ["added", "joined the cluster"],
  removed: ["removed", "left the cluster"],
};

export const MEMBER_EVENT: IncidentKind<MemberIncident> = {
  severity: "news",
  detector,
  title: (incident, _, names) => `${nameIn(incident, names)} ${WORDS[incident.event][0]}`,
  sentence(incident, story) {
    const { event, begin, end = begin } = incident;
    const name = nameIn(incident, story.nameOf);
    if (incident.beganUnseen) return `${name} had ${WORDS[event][1]} by then.`;

    const lasts = event === "lost-contact" && end > begin;
    const span = lasts ? ` for ${formatDuration(duration(end - begin))}` : "";
    return `${name} ${WORDS[event][1]}${span}.`;
  },
};

export function isJoin(incident: Incident): boolean {
  return incident.type === "member-event" && incident.event === "added";
}

/** One that joins may have only an address at first, so its name is looked up later. */
function nameIn({ node, uuid, event }: MemberIncident, names: NameOfUuid): string {
  return uuid === undefined || event !== "added" ? node : names(uuid);
}

/**
 * Detects members that join or leave, if an exporter says `add` or `delete`, or a member's exporter
 * changes its complete list. Logs need no detector, since they report these events as explanations.
 */
function detector(onIncident: (incident: MemberIncident) => void): IncidentDetector<never> {
  let hasExporter = false;
  let wasListed = false;
  let firstAt: number | undefined;

  return {
    update({ seq, at, changes, members, origin }) {
      const { showsRealCalls, isSimulation, includesPeerReports } = originTraits(origin);
      firstAt ??= at;

      // An exporter without a `state` introduces its members with `add`. One that collects reports,
      // and a merger of several, use it also for what they have missed.
      const isFirstHand = !includesPeerReports && origin?.witnesses === undefined;
      const isTimely = wasListed || (isFirstHand && at - firstAt >= LATE_REPORT_MS);
      for (const { before, after, isAnnounced } of changes) {
        // The list stays complete while the exporter's own node is down or removed.
        hasExporter ||=
          after?.isExporter === true ||
          (after?.raft !== undefined && (showsRealCalls || isSimulation));
        const isAdded = isMember(after) && !isMember(before) && !mayBeLeaving(before);
        const node = after === undefined || isAdded ? (after ?? before) : undefined;

        // Outside a complete list, only a member's own report shows that it is one.
        const isInList = hasExporter && wasListed && (node?.isListed || node?.raft !== undefined);
        const isSaid = isAnnounced && showsRealCalls && isTimely;
        if (node === undefined || !(isInList || isSaid)) continue;

        const event = isAdded ? "added" : "removed";
        const who = { node: nameOf(node), uuid: node.uuid };
        onIncident({ type: "member-event", seq, begin: at, end: at, event, ...who });
      }

      // An update without changes marks the end of a silence. Ignore the next changes of the list,
      // because they happened at some unknown time before.
      wasListed = members.counts.listed > 0 && changes.length > 0;
    },
    ongoing: [],
    reset() {
      wasListed = false;
    },
  };
}

/** The simulator also lists a node that has yet to join. */
function isMember(node: ClusterNode | undefined): boolean {
  return node?.isDescribed === true && !node.otherWords.includes("no member");
}

/**
 * A removal may be lost before it is committed, and then nobody has joined. Only a node that runs
 * with an empty log is surely new.
 */
function mayBeLeaving(node: ClusterNode | undefined): boolean {
  return node?.isDescribed === true && (node.isInactive || (node.raft?.lastLogIndex ?? 0) > 0);
}

export function memberIncident(event: MemberEventType, explanation: Explanation): MemberIncident {
  const { at, until = at, node = "" } = explanation;
  // Date a restart to the end of the gap in its log. The member may have been running until then,
  // logging lines that are not about Raft.
  const begin = instant(event === "restarted" ? until : at);

  return {
    type: "member-event",
    begin,
    end: instant(until),
    event,
    node,
    explanations: [explanation],
  };
}
