/** What the source says has happened to a member: it restarted, lost contact, joined or left. */
import { duration, instant } from "../../../base/index.ts";
import { formatDuration } from "../../../stream/analysis/index.ts";
import type { Explanation } from "../../../stream/protocol/index.ts";
import type { IncidentBase, IncidentKind } from "../incident.ts";

type MemberEventType = Exclude<Explanation["type"], "election">;

interface MemberIncident extends IncidentBase {
  readonly type: "member-event";
  readonly event: MemberEventType;
  readonly node: string;
  readonly explanations: readonly [Explanation];
}

declare module "../incident.ts" {
  interface IncidentsByType {
    "member-event": MemberIncident;
  }
}

/** After the member's name: in the title, and in the sentence. */
const WORDS: Readonly<Record<MemberEventType, readonly [string, string]>> = {
  started: ["started", "was started"],
  restarted: ["restarted", "was started again"],
  "lost-contact": ["lost contact", "probably had no contact with a majority"],
  added: ["added", "joined the cluster"],
  removed: ["removed", "left the cluster"],
};

export const MEMBER_EVENT: IncidentKind<MemberIncident> = {
  severity: "news",
  title: ({ node, event }) => `${node} ${WORDS[event][0]}`,
  sentence({ node, event, explanations: [{ at, until }] }) {
    const lasts = event === "lost-contact" && until !== undefined;
    const span = lasts ? ` for ${formatDuration(duration(until - at))}` : "";
    return `${node} ${WORDS[event][1]}${span}.`;
  },
};

export function memberIncident(event: MemberEventType, explanation: Explanation): MemberIncident {
  const { at, until = at, node = "" } = explanation;
  // Until a restart, its log may have gone on with lines that are not about Raft.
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
