/** Detects a quorum that is lost, or in which only one more node may fail, or none. */
import {
  NO_VOTERS,
  type VoterCounts,
  hasMajority,
  tolerableFailures,
} from "../../stream/cluster/index.ts";
import type { QuorumIncident } from "./incident.ts";
import type { IncidentDetector, OnIncident } from "./incident-detector.ts";
import type { Members } from "./members.ts";

/** The most nodes that an incident names. */
const LOST_LIMIT = 20;

type QuorumProblem = Pick<QuorumIncident, "type" | "spare">;

export function createQuorumDetector(onIncident: OnIncident): IncidentDetector {
  let open: QuorumIncident | undefined;
  let last = NO_VOTERS;
  return {
    update({ seq, at, members }) {
      const before = last;
      last = { ...members.counts };
      const problem = problemOf(members);
      if (open !== undefined && !(open.type === problem?.type && open.spare === problem.spare)) {
        const { up } = members.counts;
        onIncident({
          ...open,
          end: at,
          ...(isKnown(open, last) ? { activeAfter: up } : { cutOff: true }),
        });
        open = undefined;
      }
      if (problem === undefined) return;
      const { voters, up } = members.counts;
      const { exporter } = members;
      // The incident keeps its worst moment.
      const worst = open !== undefined && open.active <= up ? open : votersOf(members);
      const beganUnseen = open === undefined ? !isKnown(problem, before) : open.beganUnseen;
      open = {
        ...worst,
        ...problem,
        seq: open?.seq ?? seq,
        begin: open?.begin ?? at,
        voters,
        ...(beganUnseen === true && { beganUnseen }),
        ...(exporter && { exporter }),
      };
    },
    get ongoing() {
      return open === undefined ? [] : [open];
    },
    reset() {
      last = NO_VOTERS;
      open = undefined;
    },
  };
}

/** Everybody but learners has a vote, as in the health line. */
function problemOf({ counts }: Members): QuorumProblem | undefined {
  if (hasMajority(counts) === "no") return { type: "quorum-lost", spare: 0 };
  const spare = tolerableFailures(counts);
  if (spare === undefined) return undefined;
  // One or two nodes can never spare one; three active nodes can spare just one.
  const isLess = spare === 0 ? counts.voters > 2 : spare === 1 && counts.down > 0;
  return isLess ? { type: "quorum-at-risk", spare } : undefined;
}

function votersOf(members: Members): Pick<QuorumIncident, "active" | "lost" | "unknown"> {
  const [lost, unknown] = [members.lostVoters(LOST_LIMIT), members.unknownVoters(LOST_LIMIT)];
  return { active: members.counts.up, lost, ...(unknown.length > 0 && { unknown }) };
}

/** These counts say whether there is such a problem. */
function isKnown({ type }: QuorumProblem, counts: VoterCounts): boolean {
  return type === "quorum-lost"
    ? hasMajority(counts) !== "unknown"
    : tolerableFailures(counts) !== undefined;
}
