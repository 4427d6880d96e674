/** The incidents for a lost majority, and for one at risk: at most one more node may fail. */
import {
  type ClusterChange,
  type CountsAssessment,
  withIndirectVotes,
} from "#viewer/core/cluster/index.ts";
import { listsLate } from "#viewer/core/protocol/index.ts";
import {
  type AlarmText,
  type IncidentBase,
  type IncidentKind,
  type NameOfUuid,
  type RankedStep,
  type SentenceContext,
  withUnwatched,
} from "../incident.ts";
import type { IncidentDetector } from "../incident-detector.ts";
import type { MemberRoles, NodeLoss } from "../members.ts";
import { namesText, unseenEndStep } from "../phrases.ts";

export interface QuorumIncident extends IncidentBase {
  readonly type: "quorum-at-risk" | "quorum-lost";
  /** How many more nodes may fail: 1 or 0. It is also 0 if the majority is already lost. */
  readonly spare: number;
  /** The number of active voters at the incident's worst moment, out of `voters`. */
  readonly active: number;
  readonly voters: number;
  /** The voters as they are now, if it lasts and its worst moment was earlier. */
  readonly present?: Voters | undefined;
  /** The active voters when it ended; absent if that is not known. */
  readonly activeAfter?: number;
  /** Set if the incident ended only because a report left it unknown whether it still held. */
  readonly endsInDoubt?: true;
  /** The voters that were down or cut off at the worst moment; at most `LOST_LIMIT`. */
  readonly lost: readonly NodeLoss[];
  /** The voters whose state was unknown then; at most `LOST_LIMIT`, and absent if none. */
  readonly unknown?: readonly string[];
  /** Set if all this is the view of a single node, which may itself be the one cut off. */
  readonly exporter?: string;
  /**
   * The stream is that node's local view, and the node is not merely the `current` one in a list of
   * roles.
   */
  readonly isOwnView?: true;
}

type Voters = Pick<QuorumIncident, "voters" | "active" | "lost" | "unknown">;

/** The incident as it is told: in its present state while it lasts, and afterwards at its worst. */
export function quorumAsTold(incident: QuorumIncident): QuorumIncident {
  const { present, end, unknown: _, ...others } = incident;
  return present === undefined || end !== undefined ? incident : { ...others, ...present };
}

declare module "../incident.ts" {
  interface IncidentsByType {
    "quorum-lost": QuorumIncident;
    "quorum-at-risk": QuorumIncident;
  }
}

/** How long to wait before raising an alarm. A node that merely restarts is back sooner. */
const ALARM_AFTER_MS = 2_000;

export const QUORUM_LOST: IncidentKind<QuorumIncident> = {
  severity: "outage",
  title: ({ isOwnView }, span) => `No majority${isOwnView ? " in reach" : ""}${span}`,
  sentence: (incident, story) => sentence(quorumAsTold(incident), story),
  steps: (incident, { nameOf }) => quorumSteps(incident, true, nameOf),
  band: ({ exporter }) => ({
    look: "quorum-lost",
    // A single node that reaches no majority may itself be cut off, so claim less.
    text: exporter === undefined ? "no majority" : "no majority in reach",
  }),
  alarm: {
    brief: () => "no majority",
    afterMs: () => ALARM_AFTER_MS,
    isUrgent: () => true,
    text: (incident, span, nameOf) => lostAlarm(quorumAsTold(incident), span, nameOf),
  },
};

export const QUORUM_AT_RISK: IncidentKind<QuorumIncident> = {
  severity: "risk",
  detector,
  title(incident, span) {
    const { voters, active, lost } = quorumAsTold(incident);
    return `${voters - active} of ${voters} voters ${howLost(lost)}${span}`;
  },
  sentence: (incident, story) => sentence(quorumAsTold(incident), story),
  steps: (incident, { group, nameOf }) =>
    quorumSteps(incident, incident === group.incidents[0], nameOf),
  alarm: {
    brief: () => "no more failures tolerated",
    afterMs: () => ALARM_AFTER_MS,
    key: ({ spare }) => `${spare}`,
    isUrgent: ({ spare }) => spare === 0,
    text: (incident) => atRiskAlarm(quorumAsTold(incident)),
  },
};

/** The most nodes that an incident names. */
const LOST_LIMIT = 20;

type QuorumProblem = Pick<QuorumIncident, "type" | "spare">;

function detector(
  onIncident: (incident: QuorumIncident) => void,
): IncidentDetector<QuorumIncident> {
  let open: QuorumIncident | undefined;
  let last: CountsAssessment | undefined;

  return {
    update({ seq, at, members, changes, origin }) {
      const before = last;
      last = withIndirectVotes(members.assessment, members.nodes, origin);
      const problem = problemOf(members, last);
      const isLate = changes.some(isSeenLate);
      if (open !== undefined && !(open.type === problem?.type && open.spare === problem.spare)) {
        const { up } = members.counts;
        const { present: _, ...ended } = open;
        onIncident({
          ...ended,
          end: at,
          ...(isLate && { endedUnseen: true }),
          ...(isKnown(open, last) ? { activeAfter: up } : { cutOff: true, endsInDoubt: true }),
        });
        open = undefined;
      }

      if (problem === undefined) return;
      const { exporter } = members;

      // The incident keeps its worst moment.
      const present = votersOf(members);
      const worst = open !== undefined && open.active <= present.active ? open : present;
      const hasChanged = keyOf(worst) !== keyOf(present);
      // An exporter that only lists its members misses one some time after it has gone.
      const isBound = problem.type === "quorum-lost" && listsLate(origin);
      const beganUnseen =
        open === undefined ? isLate || isBound || !isKnown(problem, before) : open.beganUnseen;

      open = {
        ...worst,
        present: hasChanged ? present : undefined,
        ...problem,
        seq: open?.seq ?? seq,
        begin: open?.begin ?? at,
        ...(beganUnseen === true && { beganUnseen }),
        ...(open?.unwatched && withUnwatched({}, open.unwatched)),
        ...(exporter && { exporter }),
        ...(members.viewingMember !== undefined && { isOwnView: true }),
      };
    },
    pause(pause) {
      if (open !== undefined && !pause.wasWaiting) open = withUnwatched(open, pause);
    },
    get ongoing() {
      return open === undefined ? [] : [open];
    },
    reset() {
      last = undefined;
      open = undefined;
    },
  };
}

/**
 * Whether this change probably happened earlier than reported. That concerns the history that an
 * exporter replays to a new viewer: the exporter notices a death late if it was suspended, and a
 * return only once it has found the member's new address.
 */
function isSeenLate({ before, after, isPast }: ClusterChange): boolean {
  if (isPast !== true || before === undefined || after === undefined) return false;
  return before.isInactive ? !after.isInactive : after.isInactive && after.isFirstSight === true;
}

/** Returns whether the majority is lost or at risk. As in the header, learners don't count. */
function problemOf(
  { counts, viewingMember, leaders, isFollowersView }: MemberRoles,
  { majority, spare }: CountsAssessment,
): QuorumProblem | undefined {
  if (isFollowersView) return undefined;
  if (majority === "no") return { type: "quorum-lost", spare: 0 };
  if (spare === undefined || (viewingMember !== undefined && !leaders.has(viewingMember))) {
    return undefined;
  }
  // Report a risk only if the cluster tolerates fewer failures than usual. One or two nodes never
  // tolerate any, and three healthy nodes tolerate just one.
  const isLess = spare === 0 ? counts.voters > 2 : spare === 1 && counts.down > 0;
  return isLess ? { type: "quorum-at-risk", spare } : undefined;
}

function votersOf(members: MemberRoles): Voters {
  const lost = members.findLostVoters(LOST_LIMIT);
  const unknown = members.findUnknownVoters(LOST_LIMIT);
  const { voters, up } = members.counts;
  return { voters, active: up, lost, ...(unknown.length > 0 && { unknown }) };
}

function keyOf({ voters, active, lost }: Voters): string {
  return JSON.stringify([voters, active, lost.map(({ uuid }) => uuid)]);
}

/** Whether the assessment can tell if this type of problem exists, either way. */
function isKnown({ type }: QuorumProblem, known: CountsAssessment | undefined): boolean {
  if (known === undefined) return false;
  return type === "quorum-lost" ? known.majority !== "unknown" : known.spare !== undefined;
}

function sentence(incident: QuorumIncident, story: SentenceContext): string {
  const { nameOf } = story;
  const { type, active, voters, spare, end, exporter, lost } = incident;
  const isCutOff = lost.some(({ how }) => how === "was cut off");
  const isOver = end !== undefined;
  const [were, could] = isOver ? ["were", "could"] : ["are", "can"];
  if (type === "quorum-lost" && exporter !== undefined && !isCutOff) {
    return (
      `${nameOf(exporter)} ${could} reach only ${active} of ${voters} voters, counting itself: ` +
      `either the others ${were} down, or it ${isOver ? "was" : "is"} cut off from them.`
    );
  }

  if (isSplitAllOver(incident)) {
    return `${splitText(incident, withLeader(incident, story), isOver)}. Nothing ${could} be committed.`;
  }

  const up = `${votersLeft(incident)} ${were} ${isCutOff || incident.isOwnView ? "left" : "up"}`;
  const who = lostText(incident, withLeader(incident, story), isOver);
  const first = who === "" ? `Only ${up}.` : `${who}: ${up}.`;
  if (type === "quorum-lost") return `${first} Nothing ${could} be committed.`;

  const failures = spare === 0 ? "no more failures" : "1 more failure";
  return `${first} The cluster ${isOver ? "tolerated" : "tolerates"} ${failures}.`;
}

/** Whether every running voter is cut off from a majority. They may still reach each other. */
function isSplitAllOver({ active, lost, unknown }: QuorumIncident): boolean {
  return active === 0 && unknown === undefined && lost.some(({ how }) => how === "was cut off");
}

function splitText(incident: QuorumIncident, nameOf: NameOfUuid, isOver: boolean): string {
  const lost = incident.lost.filter(({ how }) => how !== "was cut off");
  const down = lostText({ ...incident, lost }, nameOf, isOver);
  return `${down ? `${down}, and no` : "No"} side of the split ${isOver ? "had" : "has"} a majority`;
}

/** Returns a naming function that adds “(the leader)” to the node whose loss began the outage. */
function withLeader({ begin }: QuorumIncident, { group, nameOf }: SentenceContext): NameOfUuid {
  const last = group.incidents
    .filter((each) => each.type === "leaderless")
    .findLast((each) => each.begin <= begin);
  return (uuid) => (uuid === last?.lost?.uuid ? `${nameOf(uuid)} (the leader)` : nameOf(uuid));
}

/** Lists the missing voters: “a and b are down, c is cut off, the state of d is not known”. */
function lostText({ lost, unknown }: QuorumIncident, nameOf: NameOfUuid, isOver = false): string {
  const [is, are] = isOver ? ["was", "were"] : ["is", "are"];
  const parts = ["down", "frozen", "cut off", "out of reach"].flatMap((how) => {
    const names = lost.filter((loss) => howLost([loss]) === how).map(({ uuid }) => nameOf(uuid));
    return names.length === 0
      ? []
      : [`${namesText(names)} ${names.length === 1 ? is : are} ${how}`];
  });
  if (unknown !== undefined) {
    parts.push(`the state of ${namesText(unknown.map(nameOf))} ${is} not known`);
  }

  return parts.join(", ");
}

/** Returns “2 of 5 voters”, with “at most” if the state of some voters is unknown. */
function votersLeft({ active, voters, lost, unknown }: QuorumIncident): string {
  const left = unknown === undefined ? active : `at most ${voters - lost.length}`;
  return `${left} of ${voters} voters`;
}

/**
 * Returns a word for the active voters, such as “connected”, where a plain “up” would wrongly imply
 * that the others are down. Undefined if “up” is right.
 */
function activeAs({ lost, unknown }: QuorumIncident): string | undefined {
  const word = lost.some(({ how }) => how !== "went inactive") ? "connected" : undefined;
  return unknown === undefined ? word : `known to be ${word ?? "up"}`;
}

const HOW_LOST: Partial<Record<NodeLoss["how"], string>> = {
  "was cut off": "cut off",
  "stopped answering": "out of reach",
};

function howLost(lost: readonly NodeLoss[]): string {
  const causes = new Set(
    lost.map(({ how, isFrozen }) => (isFrozen ? "frozen" : (HOW_LOST[how] ?? "down"))),
  );
  return [...causes].toSorted().toReversed().join(" or ");
}

/**
 * Returns the steps for the card. The step that says who is down is included only if `isWorse`: the
 * incident began because nodes went down, not because one came back.
 */
function quorumSteps(
  incident: QuorumIncident,
  isWorse: boolean,
  nameOf: NameOfUuid,
): readonly RankedStep[] {
  const { begin, end, lost, active, voters, cutOff, activeAfter = 0 } = incident;
  const steps: RankedStep[] = [];
  if (isWorse) {
    const who = lost.length === 0 ? "" : `${lostText(incident, nameOf)}: `;
    const text = isSplitAllOver(incident)
      ? splitText(incident, nameOf, false)
      : `${who}${votersLeft(incident)} left`;
    steps.push({ at: begin, status: "inactive", text, rank: 3 });
  }

  if (end !== undefined && cutOff === true) {
    steps.push(unseenEndStep(end));
  } else if (end !== undefined && activeAfter > active) {
    const text = `${activeAfter} of ${voters} voters ${activeAs(incident) === "connected" ? "connected" : "up"} again${incident.endedUnseen ? " by then" : ""}`;
    steps.push({ at: end, status: "follower", text, rank: 2 });
  }

  return steps;
}

function activeText(incident: QuorumIncident): string {
  return `${incident.active} of ${incident.voters} voters are ${activeAs(incident) ?? "up"}`;
}

function lostAlarm(incident: QuorumIncident, span: string, nameOf: NameOfUuid): AlarmText {
  const { exporter, active, voters } = incident;
  const check = "Bring nodes back until a majority is up. Check hosts and network between them.";
  if (exporter === undefined) {
    const up = isSplitAllOver(incident)
      ? splitText(incident, nameOf, false)
      : `${active === 0 ? "" : "Only "}${activeText(incident)}`;
    return { title: `No majority${span}`, advice: `${up}: nothing can be committed. ${check}` };
  }

  const name = nameOf(exporter);
  return {
    title: `${name} reaches no majority`,
    advice:
      `${name} reaches ${active} of ${voters} voters, counting itself: the others are down, or ` +
      `it is cut off. ${check}`,
  };
}

function atRiskAlarm(incident: QuorumIncident): AlarmText {
  const up = activeText(incident);
  const isTight = incident.spare === 0;
  const risk = isTight
    ? `Only ${up}. If another one fails, nothing can be committed.`
    : `${up}. The cluster survives one more failure, not two.`;
  const nodes = activeAs(incident) === undefined ? "nodes that are down" : "other nodes";

  return {
    title: `Tolerates ${isTight ? "no more failures" : "1 more failure"}`,
    advice: `${risk} Check the ${nodes}: their processes, their hosts, the network to them.`,
  };
}
