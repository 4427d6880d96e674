/** A node that goes down `MIN_FLAPS` times or more, each within `FLAP_MS` of the last. */
import { type Instant, since } from "#viewer/core/base/index.ts";
import type { IncidentBase, IncidentKind } from "../incident.ts";
import type { IncidentDetector } from "../incident-detector.ts";

interface FlappingIncident extends IncidentBase {
  readonly type: "flapping";
  readonly uuid: string;
  /** How often it went inactive. */
  readonly times: number;
}

declare module "../incident.ts" {
  interface IncidentsByType {
    flapping: FlappingIncident;
  }
}

export const FLAPPING: IncidentKind<FlappingIncident> = {
  severity: "warning",
  detector,
  title: ({ uuid }, _, nameOf) => `${nameOf(uuid)} keeps going down`,
  sentence: ({ times }, { isByTest = false }) =>
    `It went down ${times} times, each within a minute of the last.` +
    (isByTest ? "" : " Look at its process, and at the network to it."),
  alarm: {
    brief: () => "a node keeps going down",
    afterMs: () => 0,
    key: ({ uuid }) => uuid,
    isUrgent: () => false,
    text: ({ uuid, times }, _, nameOf) => ({
      title: `${nameOf(uuid)} keeps going down`,
      advice:
        `It went down ${times} times, and each return may cost an election. Check whether its ` +
        "process is restarted again and again, and the network to it.",
    }),
  },
};

const MIN_FLAPS = 3;
const FLAP_MS = 60_000;
/** If one node misses another for less than this, it has only renewed its connection. */
const SHORTEST_FLAP_MS = 300;

interface Outages {
  readonly seq: number;
  readonly begin: Instant;
  readonly lastAt: Instant;
  readonly times: number;
}

function detector(
  onIncident: (incident: FlappingIncident) => void,
): IncidentDetector<FlappingIncident> {
  const outagesByNode = new Map<string, Outages>();
  /** The outages that are still too short to count, the oldest first. */
  const recent = new Map<string, Pick<Outages, "seq" | "begin">>();

  const count = (uuid: string, seq: number, begin: Instant): void => {
    const outages = outagesByNode.get(uuid) ?? { seq, begin, times: 0 };
    outagesByNode.set(uuid, { ...outages, lastAt: begin, times: outages.times + 1 });
  };

  const advance = (now: Instant): boolean => {
    const waiting = recent.size;
    for (const [uuid, { seq, begin }] of recent) {
      if (since(begin, now) < SHORTEST_FLAP_MS) break;
      recent.delete(uuid);
      count(uuid, seq, begin);
    }

    for (const [uuid, outages] of outagesByNode) {
      if (since(outages.lastAt, now) <= FLAP_MS || recent.has(uuid)) continue;
      outagesByNode.delete(uuid);
      if (outages.times >= MIN_FLAPS) {
        onIncident({ ...incidentOf(uuid, outages), end: outages.lastAt });
      }
    }

    return recent.size < waiting;
  };

  return {
    update({ seq, at, changes, members }) {
      advance(at);
      for (const { before, after } of changes) {
        if (before !== undefined && !after?.isInactive) recent.delete(before.uuid);
        // Count only nodes that we saw go down, not those that did so while the connection was
        // lost.
        if (before === undefined || before.isStale || before.isInactive || !after?.isInactive) {
          continue;
        }

        // A daemon that campaigns, or loses most of its peers, may be the one that is cut off.
        const { viewingMember, leaders, assessment } = members;
        if (
          viewingMember !== undefined &&
          (!leaders.has(viewingMember) || assessment.majority === "no")
        ) {
          continue;
        }

        if (members.counts.exporters === 0) {
          count(after.uuid, seq, at);
        } else {
          recent.set(after.uuid, { seq, begin: at });
        }
      }
    },
    advance,
    get ongoing() {
      return [...outagesByNode]
        .filter(([, { times }]) => times >= MIN_FLAPS)
        .map(([uuid, outages]) => incidentOf(uuid, outages));
    },
    reset() {
      outagesByNode.clear();
      recent.clear();
    },
  };
}

function incidentOf(uuid: string, { seq, begin, times }: Outages): FlappingIncident {
  return { type: "flapping", seq, begin, uuid, times };
}
