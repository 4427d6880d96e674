/** The incident for a member that started, restarted, lost contact, joined or left. */
import { duration, instant } from "../../../base/index.ts";
import { formatDuration } from "../../../stream/analysis/index.ts";
import { nameOf } from "../../../stream/cluster/index.ts";
import type { Explanation } from "../../../stream/protocol/index.ts";
import type { IncidentBase, IncidentKind, NameOfUuid } from "../incident.ts";
import type { IncidentDetector } from "../incident-detector.ts";

type MemberEventType = Exclude<Explanation["type"], "election">;

interface MemberIncident extends IncidentBase {
  readonly type: "member-event";
  readonly event: MemberEventType;
  readonly node: string;
  /**
   * Set for a member that joined, to look up its name later: at first it may have only an address.
   */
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
  "lost-contact": ["lost contact", "probably had no contact with a majority"],
  added: ["added", "joined the cluster"],
  removed: ["removed", "left the cluster"],
};

export const MEMBER_EVENT: IncidentKind<MemberIncident> = {
  severity: "news",
  detector,
  title: (incident, _, names) => `${nameIn(incident, names)} ${WORDS[incident.event][0]}`,
  sentence(incident, story) {
    const { event, begin, end = begin } = incident;
    const lasts = event === "lost-contact" && end > begin;
    const span = lasts ? ` for ${formatDuration(duration(end - begin))}` : "";
    return `${nameIn(incident, story.nameOf)} ${WORDS[event][1]}${span}.`;
  },
};

function nameIn({ node, uuid }: MemberIncident, names: NameOfUuid): string {
  return uuid === undefined ? node : names(uuid);
}

/**
 * Detects members that join or leave, if a member's exporter gives the complete list of them. Logs
 * need no detector, since they report these events as explanations.
 */
function detector(onIncident: (incident: MemberIncident) => void): IncidentDetector<never> {
  let hasExporter = false;
  let wasListed = false;
  return {
    update({ seq, at, changes, members }) {
      for (const { before, after } of changes) {
        hasExporter ||= after?.isExporter === true;
        const isAdded = after?.isListed === true && before?.isDescribed !== true;
        const node = after === undefined || isAdded ? (after ?? before) : undefined;
        if (!hasExporter || !wasListed || node?.isListed !== true) continue;
        const event = isAdded ? "added" : "removed";
        const who = { node: nameOf(node), ...(isAdded && { uuid: node.uuid }) };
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
