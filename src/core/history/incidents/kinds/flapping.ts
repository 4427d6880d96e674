/** A node that goes down `MIN_FLAPS` times or more, each within `FLAP_MS` of the last. */
import { type Instant, since } from "../../../base/index.ts";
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

  const advance = (now: Instant): void => {
    for (const [uuid, outages] of outagesByNode) {
      if (since(outages.lastAt, now) <= FLAP_MS) continue;
      outagesByNode.delete(uuid);
      if (outages.times >= MIN_FLAPS)
        onIncident({ ...incidentOf(uuid, outages), end: outages.lastAt });
    }
  };

  return {
    update({ seq, at, changes }) {
      advance(at);
      for (const { before, after } of changes) {
        // Count only nodes that we saw go down, not those that did so while the connection was
        // lost.
        if (before === undefined || before.isStale || before.isInactive || !after?.isInactive)
          continue;
        const outages = outagesByNode.get(after.uuid) ?? { seq, begin: at, lastAt: at, times: 0 };
        outagesByNode.set(after.uuid, { ...outages, lastAt: at, times: outages.times + 1 });
      }
    },
    advance,
    get ongoing() {
      return [...outagesByNode]
        .filter(([, { times }]) => times >= MIN_FLAPS)
        .map(([uuid, outages]) => incidentOf(uuid, outages));
    },
    reset: () => outagesByNode.clear(),
  };
}

function incidentOf(uuid: string, { seq, begin, times }: Outages): FlappingIncident {
  return { type: "flapping", seq, begin, uuid, times };
}
