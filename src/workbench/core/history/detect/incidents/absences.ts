/** Records when each member was down, frozen, cut off or out of reach. */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  isCutOff,
  isTakingPart,
  isUnreachable,
  isFrozen,
  silentSince,
} from "#viewer/core/cluster/index.ts";
import { REVISION_MS, REACTION_MS, followsLeader, habitsOf } from "#viewer/core/protocol/index.ts";
import { withUnwatched } from "./incident.ts";
import {
  type ClusterUpdate,
  type Pause,
  uuidOfChange,
  wasNeverHeard,
} from "./incident-detector.ts";
import type { Absence } from "./kinds/absence.ts";
import type { MemberRoles } from "./members.ts";
import { Restarts } from "./restarts.ts";

/** The most absences in memory; the oldest is dropped first. */
const ABSENCES_LIMIT = 20_000;

export class Absences {
  readonly #ended: Absence[] = [];
  readonly #open = new Map<string, Absence>();
  readonly #cutOff = new Set<string>();
  /** The address of each member that is away, as it was when it left. */
  readonly #addresses = new Map<string, string>();
  readonly #restarts = new Restarts();
  /** The leaders that went away without stopping, with their terms, until they have another role. */
  readonly #awayLeaders = new Map<string, number>();
  /** Since when the source has said nothing, while that lasts. */
  #blindSince: Instant | undefined;
  /** When a member last crashed during a split. */
  #crashedAt = -Infinity;

  get list(): readonly Absence[] {
    const since = this.#blindSince;
    const open = [...this.#open.values()].map((each): Absence =>
      since === undefined ? each : { ...withUnseenEnd(each, since), isLastKnown: true },
    );
    return [...this.#ended, ...open];
  }

  /** Notes that nothing is known after `at`. */
  cutOff(at: Instant): void {
    this.#blindSince ??= at;
  }

  /** Takes back `cutOff`, since the same members are still away. */
  goOn(): void {
    this.#blindSince = undefined;
  }

  /** Carries the absences through a pause, with the outage that they belong to. */
  pause(pause: Pause): void {
    if (pause.wasWaiting) return;
    for (const [uuid, absence] of this.#open) this.#open.set(uuid, withUnwatched(absence, pause));
  }

  update({ at, changes, members, origin }: ClusterUpdate): void {
    if (changes.some(({ before, after }) => before?.isInactive === false && after?.isInactive)) {
      this.#noteCrash(at);
    }

    const since = this.#blindSince;
    this.#blindSince = undefined;

    if (since !== undefined) {
      for (const absence of this.#open.values()) this.#resume(absence, since, at, members);
      for (const after of members.nodes.values()) this.#review({ at, after }, members, origin);
    }

    for (const change of changes) {
      this.#review(change, members, origin);
      this.#noteRestart(change, origin);
    }
  }

  /** A member that is away on both sides of a gap has one absence, which is unwatched in between. */
  #resume(absence: Absence, begin: Instant, end: Instant, members: MemberRoles): void {
    const node = members.get(absence.uuid);
    const how = node && howAway(node, members);
    const isSame = how === absence.how || (isDown(how) && isDown(absence.how));
    if (how === undefined || how === "cut off" || !(isSame || continuesSilence(absence, how))) {
      this.#end(withUnseenEnd(absence, begin));
    } else {
      const reported = !isSame && { how, reportedAt: end };
      this.#open.set(absence.uuid, withUnwatched({ ...absence, ...reported }, { begin, end }));
    }
  }

  #noteRestart(change: ClusterChange, origin: ClusterUpdate["origin"]): void {
    const restart = this.#restarts.onChange(change, origin);
    if (restart === undefined) return;
    const index = this.#ended.findLastIndex(({ uuid }) => uuid === uuidOfChange(change));
    const absence = this.#ended[index];
    if (absence?.how === "down" && !absence.cutOff) this.#ended[index] = { ...absence, restart };
  }

  #review(change: ClusterChange, members: MemberRoles, origin: ClusterUpdate["origin"]): void {
    const { at, isPast } = change;
    const uuid = uuidOfChange(change);
    const node = members.get(uuid);
    const how = node && howAway(node, members);
    if (change.ledUntil !== undefined) this.#forget(uuid);

    const open = this.#open.get(uuid);
    if (open && how && continuesSilence(open, how) && change.lastCallAt !== undefined) {
      this.#open.set(uuid, { ...open, how, reportedAt: at });
      return;
    }

    if (open && how === "silent" && followsLeader(node?.role)) {
      this.#open.set(uuid, { demotedAt: at, ...open });
    }

    // A stream may prove to be one member's view, and that changes only the word for `inactive`.
    if (isDown(how) && isDown(open?.how)) return;

    if (open !== undefined && open.how !== how) {
      const isBack =
        node !== undefined &&
        !node.inferred.isUnheard &&
        (isTakingPart(node) === "yes" || how === "cut off");
      // An exporter's past may show a return late.
      const isLate = isPast || (open.how === "down" && this.#mayHaveMoved(node, origin));
      this.#end({
        ...open,
        end: at,
        ...(!isBack && { cutOff: true }),
        ...(isLate && { endedUnseen: true }),
      });
    }

    if (node === undefined || how === "down") this.#awayLeaders.delete(uuid);
    if (node === undefined) return;

    if (how === undefined) {
      this.#noteReturn(node, at);
    } else if (open?.how !== how) {
      this.#begin(node, how, change, members);
    }
  }

  /**
   * Whether a member that was down may have run unseen at another address: a source sees such a
   * restart only once it has learned that address. Until then, our exporter lists a pfsd that is
   * heard to run as unreachable at its old one.
   */
  #mayHaveMoved(node: ClusterNode | undefined, origin: ClusterUpdate["origin"]): boolean {
    if (node === undefined) return false;
    const isAtOldPort = isUnreachable(node) && habitsOf(origin).process === "pfsd";
    const former = this.#addresses.get(node.uuid) || node.addr;
    return isAtOldPort || node.addr !== former;
  }

  #begin(
    node: ClusterNode,
    how: Absence["how"],
    change: ClusterChange,
    members: MemberRoles,
  ): void {
    const { at, before, lastCallAt } = change;
    if (how === "cut off" && this.#isNoNewCut(change)) return;

    const { uuid, isFirstSight } = node;
    const { absence } = node.inferred;
    const silentFrom = absence?.since ?? silentSince(node);
    const wasUp = before !== undefined && (isTakingPart(before) === "yes" || isCutOff(before));
    const wasLeader = wasUp ? before.role === "leader" : absence?.isLastLeader === true;

    // A silence is noticed only after a timeout, unless the last message dates it.
    const isLate =
      how === "unreachable" || how === "silent"
        ? (silentFrom ?? at) === at
        : !wasUp || (isFirstSight && node.changedAt === at);

    const term = before?.raft?.term;
    if (wasLeader && term !== undefined && ["frozen", "unreachable", "silent"].includes(how)) {
      this.#awayLeaders.set(uuid, term);
    }

    if (isLate && isDown(how)) this.#noteUndatedSilence(change);
    if (how === "cut off") this.#cutOff.add(uuid);
    const loneMember = how === "unreachable" ? findLoneMember(members) : undefined;
    this.#addresses.set(uuid, node.addr);
    this.#open.set(uuid, {
      type: "absence",
      uuid,
      how,
      begin: (before && silentFrom) ?? lastCallAt ?? at,
      wasLeader,
      ...describeUnheard(node, change, members),
      ...(loneMember !== undefined && { loneMember }),
      isHearsay: members.viewingMember !== undefined && !members.leaders.has(members.viewingMember),
      ...((isLate || before === undefined) && { beganUnseen: true }),
    });
  }

  /** Whether the member was cut off already, or only seems so because another has just crashed. */
  #isNoNewCut({ at, before }: ClusterChange): boolean {
    return at - this.#crashedAt < REVISION_MS || (before !== undefined && isCutOff(before));
  }

  /** A demoted leader that is found down without having been heard was silent all the while. */
  #noteUndatedSilence({ at, before }: ClusterChange): void {
    const wasUnheard = before?.inferred.isUnheard === true && followsLeader(before.role);
    if (!wasUnheard || silentSince(before) !== undefined) {
      return;
    }

    const { uuid, changedAt: demotedAt = at } = before;
    this.#end({
      type: "absence",
      uuid,
      how: "silent",
      begin: demotedAt,
      end: at,
      demotedAt,
      wasLeader: true,
      isHearsay: false,
      beganUnseen: true,
      cutOff: true,
    });
  }

  /**
   * A crash begins no cut. During a split it may cost the other side its majority too, whose members
   * are then reported as cut off, just before or after the crash.
   */
  #noteCrash(at: Instant): void {
    const cutOff = [...this.#cutOff].flatMap((uuid) => this.#open.get(uuid) ?? []);
    const newest = cutOff.filter(({ begin }) => at - begin < REVISION_MS);
    if (newest.length === cutOff.length) return;
    this.#crashedAt = at;
    for (const { uuid } of newest) this.#forget(uuid);
  }

  #noteReturn({ uuid, role, raft: { term = 0 } = {} }: ClusterNode, at: Instant): void {
    const ledTerm = this.#awayLeaders.get(uuid);
    if (ledTerm === undefined || role === "unknown" || term === ledTerm) return;
    this.#awayLeaders.delete(uuid);
    const index = this.#ended.findLastIndex((each) => each.uuid === uuid && each.wasLeader);
    const absence = this.#ended[index];
    const isPrompt = at - (absence?.end ?? 0) <= REACTION_MS;
    if (absence && isPrompt && followsLeader(role) && term > ledTerm) {
      this.#ended[index] = { ...absence, followed: { at, term } };
    }
  }

  #forget(uuid: string): void {
    this.#open.delete(uuid);
    this.#cutOff.delete(uuid);
    this.#addresses.delete(uuid);
  }

  #end(absence: Absence): void {
    this.#forget(absence.uuid);
    this.#ended.push(absence);
    if (this.#ended.length > ABSENCES_LIMIT) this.#ended.shift();
  }
}

/** A silent leader of which only a list speaks was demoted by it, or found in it. */
function describeUnheard(
  { role, changedAt, inferred }: ClusterNode,
  change: ClusterChange,
  members: MemberRoles,
): Partial<Absence> {
  if (inferred.isUnheard && followsLeader(role)) {
    return { wasLeader: true, demotedAt: changedAt ?? change.at };
  }
  if (!wasNeverHeard(change)) return {};
  const isFirstList = [...members.leaders].every((each) => !members.get(each)?.changedAt);
  return { beganUnseen: true, ...(isFirstList && { wasReplacedBefore: true }) };
}

function isDown(how: Absence["how"] | undefined): boolean {
  return how === "down" || how === "out of reach";
}

function continuesSilence(absence: Absence, how: Absence["how"]): boolean {
  return absence.how === "silent" && isDown(how);
}

function withUnseenEnd(absence: Absence, at: Instant): Absence {
  return { ...absence, end: instant(Math.max(absence.begin, at)), cutOff: true };
}

/** The exporter's own member, if all others are unreachable. A leader's followers may all be frozen. */
function findLoneMember({ nodes, counts }: MemberRoles): string | undefined {
  if (counts.up > 1) return undefined;
  const [own, other] = [...nodes.values()].filter(
    (node) => node.isDescribed && !isUnreachable(node),
  );
  return own?.isExporter && own.role !== "leader" && other === undefined ? own.uuid : undefined;
}

function howAway(node: ClusterNode, members: MemberRoles): Absence["how"] | undefined {
  if (node.isStale || !node.isDescribed) return undefined;
  if (isCutOff(node)) return "cut off";
  if (silentSince(node) !== undefined && !node.inferred.deposedBy) return "silent";
  if (!node.isInactive) {
    return isUnreachable(node) && node.role !== "leader" ? "unreachable" : undefined;
  }
  if (isFrozen(node)) return "frozen";
  return members.viewingMember === undefined ? "down" : "out of reach";
}
