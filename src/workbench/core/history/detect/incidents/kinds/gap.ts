/** The incident for a time without a connection, in which the cluster could not be observed. */
import { type ClusterNode, nameOf } from "#viewer/core/cluster/index.ts";
import type { IncidentBase, IncidentKind, SentenceContext } from "../incident.ts";
import { namesText } from "../phrases.ts";

interface GapIncident extends IncidentBase {
  readonly type: "gap";
  /** The connection was open, but nothing was heard on it. */
  readonly wasConnected?: true;
  /** The page was left or reloaded, and no attempt to connect has failed. Only `changes` give it a card. */
  readonly isReload?: true;
  /** How long the connection before it had lasted. */
  readonly connectedMs?: number;
  /** For how long that connection had brought no event and no change. */
  readonly silentMs?: number;
  /** Afterwards the same members were up, with the same leader in the same term. */
  readonly isUnchanged?: true;
  /** Set if it had another leader afterwards, or other members. */
  readonly changes?: GapChanges;
}

export interface GapChanges {
  /** The only leader after the gap, if it had not led before it. */
  readonly leader: string | undefined;
  readonly joined: readonly ClusterNode[];
  readonly left: readonly ClusterNode[];
}

declare module "../incident.ts" {
  interface IncidentsByType {
    gap: GapIncident;
  }
}

export const GAP: IncidentKind<GapIncident> = {
  severity: "blind",
  title: ({ wasBehind, wasConnected }, span) =>
    `${wasBehind ? "Page behind" : wasConnected ? "No data" : "No connection"}${span}`,
  sentence,
  band: ({ wasConnected }) => ({ look: "gap", text: wasConnected ? "no data" : "no connection" }),
  alarm: {
    brief: () => "no data",
    // Wait before raising the alarm, since many connections come back within two seconds.
    afterMs: () => 2_000,
    isUrgent: () => true,
    text: (_, span) => ({
      title: `No data${span}`,
      advice:
        "Nobody sees what happens in the cluster. Check the exporter's process, its host, and " +
        "the network from here to it.",
    }),
  },
};

function sentence(incident: GapIncident, story: SentenceContext): string {
  const { end, isReload, changes, wasConnected, wasBehind } = incident;
  if (wasBehind) return "The page read its messages late: when things happened is not known.";
  if (wasConnected) return "Nothing was heard: what happened, and when, is not known.";

  if (end === undefined) {
    return "The connection to the exporter is lost: what happens is not known.";
  }

  if (changes === undefined) {
    return "The connection to the exporter was lost: what happened is not known.";
  }

  const cause = isReload ? "The page was reloaded." : "The connection to the exporter was lost.";
  const leader = changes.leader && `Afterwards ${story.nameOf(changes.leader)} led.`;
  const parts = [cause, leader, gapMembersText(changes), "What else happened is not known."];
  return parts.filter(Boolean).join(" ");
}

/** “Meanwhile c joined, and d left the cluster.” It is empty if the members stayed the same. */
export function gapMembersText({ joined, left }: GapChanges): string {
  const clause = (nodes: readonly ClusterNode[], verb: string): string =>
    nodes.length === 0 ? "" : `${namesText(nodes.map(nameOf))} ${verb}`;
  const clauses = [clause(joined, "joined"), clause(left, "left")].filter(Boolean);
  return clauses.length === 0 ? "" : `Meanwhile ${clauses.join(", and ")} the cluster.`;
}
