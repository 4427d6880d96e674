/**
 * Describes each change of a node in a sentence, for the event list and for screen readers. The
 * narrator remembers how the last leader was lost, so that it can say "b became leader, 1.2 s after
 * a went down".
 */
import { type Instant, since, formatDuration } from "#viewer/core/base/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  isCandidate,
  isIsolated,
  isLeading,
  isUnreachable,
  nameOf,
  hasSameStatus,
} from "#viewer/core/cluster/index.ts";
import { followsLeader } from "#viewer/core/protocol/index.ts";
import { longWin, shortWin } from "../../detect/incidents/index.ts";

export interface Narration {
  readonly text: string;
  /** The cluster won or lost a leader: screen readers announce it. */
  readonly isAboutLeadership: boolean;
  /** A member went away or is back: screen readers announce that too, but after a leader. */
  readonly isAboutPresence?: true;
}

interface Narrator {
  /** Describes a change in a sentence. Returns undefined if a viewer would notice no difference. */
  describe(change: ClusterChange, hasWaited?: boolean): Narration | undefined;
  /**
   * Forgets who led. Call it on a new connection, where an earlier loss of the leader explains
   * nothing.
   */
  reset(): void;
  /**
   * Forgets how the last leader was lost. Call it after a silence, when the election's duration is
   * unknown.
   */
  forgetLoss(): void;
}

interface Loss {
  readonly uuid: string;
  readonly name: string;
  readonly how: string;
  /** Undefined if the source may have noticed it late. */
  readonly at: Instant | undefined;
}

export function createNarrator(): Narrator {
  /** How the cluster lost its last leader; undefined while one leads, or if nobody saw it. */
  let loss: Loss | undefined;
  /** The member whose own view the stream is. Whom it can't reach may well be running. */
  let viewer: ClusterNode | undefined;
  const leading = new Set<string>();

  /** Says how the last leader was lost, if that was seen. */
  const cause = (at: Instant, node: ClusterNode): string => {
    if (loss === undefined) return "";
    const { uuid, name, how } = loss;
    const loser = uuid === node.uuid ? "it" : name;
    if (loss.at === undefined) return ` after ${loser} ${how}`;
    return `, ${formatDuration(since(loss.at, at))} after ${loser} ${how}`;
  };

  /**
   * Tracks who leads, and how the last leader was lost. Losing one of two leaders doesn't count,
   * because the reports of the old and the new leader arrive in either order.
   */
  const trackLeaders = ({ at, before, after, lastCallAt = at }: ClusterChange): void => {
    if (after !== undefined && leading.has(after.uuid) && isLeading(after)) return;
    if (before !== undefined && leading.delete(before.uuid) && leading.size === 0) {
      const how = lossOf(after);
      const isLate = how === NO_ANSWER || lastCallAt < at || after?.isFirstSight;
      const lostAt = isLate ? undefined : at;
      loss =
        how === undefined
          ? undefined
          : { uuid: before.uuid, name: nameOf(before), how, at: lostAt };
    }
    if (after !== undefined && isLeading(after)) {
      leading.add(after.uuid);
      loss = undefined;
    }
  };

  /** The sentence for a known node whose role, or whose contact with the others, has changed. */
  const statusText = (at: Instant, before: ClusterNode, after: ClusterNode): Narration => {
    const name = nameOf(after);
    const led = isLeading(before);
    const presence = isAway(before) !== isAway(after) && { isAboutPresence: true as const };
    const narration = (text: string): Narration => ({ text, isAboutLeadership: led, ...presence });

    const contact = contactText(before, after, name);
    if (contact !== undefined) {
      return { ...narration(contact), isAboutLeadership: led || isLeading(after) };
    }

    if (after.isInactive && viewer !== undefined) {
      return narration(`${name} is inactive, seen from ${nameOf(viewer)}`);
    }

    const { hearsay, isUnheard } = after.inferred;
    if (hearsay !== undefined || (isUnheard && followsLeader(after.role))) {
      return { text: `${name} is no longer named as leader`, isAboutLeadership: true };
    }

    if (after.isInactive) return narration(`${name} went down${led ? ", it was leader" : ""}`);
    if (after.role !== "leader") return narration(roleChangeText(before, after, name));

    // If its role was unknown, the node may have led all along, so don't say “became leader”.
    const isFound = before.role === "unknown" && !before.isInactive && loss === undefined;
    const text = isFound
      ? shortWin({ winner: name })
      : longWin({ winner: name, shownBy: "change" }) + cause(at, after);
    return { text, isAboutLeadership: true };
  };

  const sentenceOf = (change: ClusterChange): Narration | undefined => {
    const { at, before, after } = change;
    if (after === undefined) return before && left(before);
    if (change.isAnnounced) return joined(after);
    if (before === undefined || (!before.isDescribed && after.isDescribed)) return appeared(after);
    if (hasSameStatus(before, after)) return undefined;
    if (before.isStale) return changedWhileOffline(after);
    return statusText(at, before, after);
  };

  return {
    reset() {
      loss = undefined;
      viewer = undefined;
      leading.clear();
    },
    forgetLoss() {
      loss = undefined;
    },
    describe(change, hasWaited) {
      // Nothing can be timed from or to a change that has waited for the reader.
      if (hasWaited) loss &&= { ...loss, at: undefined };
      if (change.after?.isExporter) {
        viewer = change.after.inferred.view?.isOwn ? change.after : undefined;
      }
      const sentence = withNewName(sentenceOf(change), change);
      trackLeaders(change);
      if (hasWaited) loss &&= { ...loss, at: undefined };
      if (change.followsGap !== true) return sentence;
      // Nothing can be timed from a loss whose own time is unknown.
      loss = undefined;
      if (sentence === undefined || change.before?.isStale === true) return sentence;
      return { ...sentence, text: `${sentence.text} (at this time or earlier)` };
    },
  };
}

/**
 * The sentence for a node that became cut off or unreachable, or is in contact again. Undefined for
 * other changes.
 */
function contactText(before: ClusterNode, after: ClusterNode, name: string): string | undefined {
  if (before.isInactive !== after.isInactive) return undefined;
  if (isIsolated(after) !== isIsolated(before)) {
    return isIsolated(after) ? `${name} is cut off from the others` : `${name} is connected again`;
  }

  if (isUnreachable(after) === isUnreachable(before)) return undefined;
  // Others can report only that a silent node leads. If it has any other role, it has answered the
  // source itself, and is out of contact only with its peers.
  const { role } = isUnreachable(after) ? after : before;
  if (role !== "unknown" && role !== "leader") {
    return isUnreachable(after)
      ? `${name} may be cut off from the others`
      : `${name} takes part again, as ${roleText(after)}`;
  }

  return isUnreachable(after)
    ? `${name} does not answer: whether it is up is not known`
    : `${name} answers again, as ${roleText(after)}`;
}

function isAway(node: ClusterNode): boolean {
  return node.isInactive || isIsolated(node) || isUnreachable(node);
}

const NO_ANSWER = "stopped answering";

/** How a leader lost its role, given its new state. Undefined if that is unknown. */
function lossOf(after: ClusterNode | undefined): string | undefined {
  if (after === undefined) return "left";
  if (after.isInactive) return "went down";
  const { hearsay, isUnheard } = after.inferred;
  if (hearsay) return hearsay.kind === "silent" ? NO_ANSWER : undefined;
  if (isIsolated(after)) return "was cut off";
  // An unreachable leader may or may not have stepped down, so say only that it stopped answering.
  if (isUnreachable(after)) return NO_ANSWER;
  return after.role === "unknown" || isUnheard ? undefined : "stepped down";
}

/** The sentence for a node that has left. A ghost gets none, because it was never a member. */
function left(before: ClusterNode): Narration | undefined {
  if (!before.isDescribed) return undefined;
  return { text: `${nameOf(before)} left the cluster`, isAboutLeadership: isLeading(before) };
}

function joined(after: ClusterNode): Narration {
  const role = after.role === "unknown" ? "" : ` as ${after.role}`;
  return {
    text: `${nameOf(after)} joined the cluster${after.isInactive ? ", but is down" : role}`,
    isAboutLeadership: isLeading(after),
  };
}

/** Puts a change of name before whatever else has changed. A node's first name is no change. */
function withNewName(
  sentence: Narration | undefined,
  { before, after }: ClusterChange,
): Narration | undefined {
  if (!before?.isDescribed || !before.commonName || !after?.commonName) return sentence;
  if (before.commonName === after.commonName || nameOf(before) === nameOf(after)) return sentence;
  const text = `${nameOf(before)} is now called ${nameOf(after)}`;
  return sentence
    ? { ...sentence, text: `${text}; ${sentence.text}` }
    : { text, isAboutLeadership: false };
}

/** The sentence for a node that is seen for the first time, and may have been there all along. */
function appeared(after: ClusterNode): Narration {
  const name = nameOf(after);
  if (!after.isDescribed) {
    // Only a ghost that was a member has a name.
    const how = after.commonName === "" ? "was named by an event" : "was removed, but still sends";
    return { text: `${name} ${how}`, isAboutLeadership: false };
  }

  if (after.isInactive) {
    return { text: `${name} is in the cluster, down`, isAboutLeadership: false };
  }

  return {
    text: `${name} is in the cluster, ${roleText(after)}`,
    isAboutLeadership: isLeading(after),
  };
}

/** The sentence for a node that changed while there was no connection, at an unknown time. */
function changedWhileOffline(after: ClusterNode): Narration | undefined {
  if (after.role === "unknown" && !after.isInactive) return undefined;
  const role = after.role === "leader" ? "the leader" : `a ${after.role}`;
  const word = after.isInactive ? "down" : role;
  return {
    text: `${nameOf(after)} is ${word} now: it changed while there was no connection`,
    isAboutLeadership: isLeading(after),
  };
}

function roleChangeText(before: ClusterNode, after: ClusterNode, name: string): string {
  const now = roleText(after);
  if (before.isInactive) return `${name} is back${after.role === "unknown" ? "," : " as"} ${now}`;
  if (isCandidate(after)) return `${name} became ${now}`;
  if (before.role === "leader" && after.role === "unknown") {
    return `${name} led; whether it still does is not known`;
  }
  if (before.role === "leader") return `${name} stepped down, now ${now}`;
  if (isCandidate(before)) return `${name} is no longer ${before.role}, now ${now}`;
  return after.role === "unknown" ? `The role of ${name} is unknown now` : `${name} became ${now}`;
}

function roleText(node: ClusterNode): string {
  return node.role === "unknown" ? "role unknown" : node.role;
}
