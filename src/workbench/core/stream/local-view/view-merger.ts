/**
 * Merges the local views of several daemons into one state for each member. The evidence is ranked:
 * the member's own report, then its messages that have arrived, then the leader's report. A
 * follower's report comes last, because a follower may never contact that peer again.
 *
 * For example, we are connected to the exporters of a, which leads, and of b and c. Then c's
 * connection closes. Either c has crashed, or only its exporter has:
 * - If c's messages still arrive at a, it is shown as a reports it: a follower.
 * - If a reports it as inactive, it is `inactive`, even if b still lists it as a follower.
 * - Otherwise it keeps its state for 1.5 s, and is then `unreachable`.
 *
 * Call `update` first, then `stateOf` for each member, and `originFields` last.
 */
import {
  type Origin,
  REVISION_MS,
  IN_FLIGHT_MS,
  CANDIDATE_INTERVAL_MS,
  followsLeader,
} from "#viewer/core/protocol/index.ts";
import { LeaderReach, type Leader } from "./leader-reach.ts";
import { EVIDENCE_MS } from "../failure-detector/index.ts";
import { LEADER_SILENCE_MS, type LocalView } from "./local-view.ts";

/** The connection to one exporter. */
export interface ViewSource {
  /** What it has said on its last working connection; absent if it has had none. */
  readonly view: LocalView | undefined;
  /** Since when it has been gone, or has refused connections. */
  readonly lostAt: number | undefined;
  /** Connecting has timed out, and the exporter has never answered. A frozen process does that. */
  readonly hangs: boolean;
}

/**
 * What to show for a member: its report in this view, or this `state` text. `undefined` keeps what
 * is shown. `unasked` means that the member's role is unknown, and that it may lead.
 */
type MergedState =
  | LocalView
  | "inactive"
  | "unreachable"
  | "unreachable|silent"
  | "unasked"
  | "follower"
  | undefined;

/** The time that a member gets to show that it runs, when only its exporter may have failed. */
const SIGN_OF_LIFE_MS = 1_500;

/** Whether the stream is one daemon's view, even if that daemon has left or stopped. */
export function isMergeable({ isOwnView, isOutside, hasStopped }: LocalView): boolean {
  return isOwnView || isOutside || hasStopped;
}

export class ViewMerger {
  /** The times of the latest `update`, and of the first. */
  #at = 0;
  #since = Infinity;
  #sources: readonly ViewSource[] = [];
  /** The views whose exporters are connected, without those that have fallen silent. */
  #views: readonly LocalView[] = [];
  /** The voters whose exporters have never been connected. */
  #unconnected: readonly string[] = [];
  /** When each view was last found silent. */
  readonly #silentAt = new WeakMap<LocalView, number>();
  /** The unconnected voters that a view has reported as inactive, and that have not returned. */
  #presumedDown = new Set<string>();
  readonly #leaderReach = new LeaderReach();

  /**
   * Takes in the exporters at this instant. False unless they send the views of several daemons.
   */
  update(sources: readonly ViewSource[], at: number): boolean {
    const all = sources.flatMap(({ view }) => view ?? []);
    if (!all.every(isMergeable) || new Set(all.map(({ own }) => own)).size < 2) return false;

    this.#at = at;
    this.#since = Math.min(this.#since, at);
    this.#sources = sources.filter(({ view }) => !view?.isOutside);
    const connected = this.#sources.flatMap(
      ({ view, lostAt }) => (lostAt === undefined && view) || [],
    );
    this.#views = connected.filter((view) => !this.#isSilent(view, connected));
    this.#unconnected = this.#views[0]?.voters.filter((uuid) => !this.#sourceOf(uuid)) ?? [];

    if (this.#presumedDown.size > 0) {
      this.#presumedDown = new Set(
        this.#unconnected.filter((uuid) => this.#presumedDown.has(uuid)),
      );
    }

    return true;
  }

  /** The state to show for a member, as of the last `update`. */
  stateOf(uuid: string): MergedState {
    const own = this.#views.find((view) => view.own === uuid);
    if (own !== undefined) return own;
    const source = this.#sourceOf(uuid);
    if (source !== undefined && source.lostAt === undefined) return "unreachable|silent";
    return this.#stateWithoutExporter(uuid, source?.lostAt);
  }

  /**
   * The merged stream's fields of `origin`. `reach` says who can't reach whom. `witnesses` lists
   * the members whose `own` exporters are connected, and those that were `heard` recently. `roles`
   * has the roles of the members that are up.
   */
  originFields(roles: ReadonlyMap<string, string>): Pick<Origin, "reach" | "witnesses"> {
    const at = this.#at;
    const members = [...roles.keys()];
    const views = this.#views.filter(({ own }) => roles.has(own));
    const leaders = members
      .filter((uuid) => roles.get(uuid) === "leader")
      .map((uuid) => describeLeader(uuid, views));
    const reach = this.#leaderReach.reachAt(at, leaders, views, members);

    // A member that is apart from the leader hears those on its own side, who don't take part either.
    const isApart = ({ own }: LocalView): boolean =>
      leaders.length === 1 && reach?.[0]?.misses.includes(own) === true;

    const heard = members.filter((uuid) =>
      views.some((each) =>
        each.own === uuid ? isFresh(each, views, at) : !isApart(each) && each.hears(uuid, at),
      ),
    );

    const own = members.filter((uuid) => views.some((each) => each.own === uuid));
    return { witnesses: { own, heard }, ...(reach && { reach }) };
  }

  #sourceOf(uuid: string): ViewSource | undefined {
    return this.#sources.find(({ view }) => view?.own === uuid);
  }

  /** The state of a member whose exporter was lost at `lostAt`, or has never been connected. */
  #stateWithoutExporter(uuid: string, lostAt: number | undefined): MergedState {
    const evidence = gatherEvidence(uuid, lostAt, this.#views, this.#at);
    const { leaders, isHeard } = evidence;
    const wasPresumedDown = this.#presumedDown.delete(uuid);

    // It leads if a daemon still follows it, and its messages arrive.
    const follower = findFollower(evidence);
    if (follower !== undefined && isHeard) return follower;

    const isInactive = isReportedDown(evidence);
    if (isInactive && lostAt !== undefined) return "inactive";
    // Being followed is enough, unless its exporter was lost and another member leads.
    if (follower !== undefined && (lostAt === undefined || leaders.length === 0)) return follower;
    if (isInactive) return this.#presumeDown(uuid);

    if (!isHeard && !isRegainedByLeader(evidence)) {
      if (wasPresumedDown && this.#wouldShowReturn(evidence)) return this.#presumeDown(uuid);
      if (lostAt !== undefined) return stateWithoutSignOfLife(evidence, lostAt);
      if (this.#haveUnconnectedFailed()) return "unreachable";
    }

    // A minority without a leader can't tell whether one of the others leads.
    if (!isHeard && !knowsLeader(evidence) && this.#areUnconnectedMajority()) return "unasked";

    return findOrdinaryReport(evidence) ?? "follower";
  }

  /** Remembers that the member seems to be down, and returns the state to show for it. */
  #presumeDown(uuid: string): MergedState {
    this.#presumedDown.add(uuid);
    return this.#mayRunUnseen() ? "unreachable" : "inactive";
  }

  /**
   * A withdrawn `inactive` is not enough if a real return would have shown: the member's exporter
   * would answer, or it would take part in the ongoing election.
   */
  #wouldShowReturn(evidence: Evidence): boolean {
    if (this.#haveUnconnectedFailed()) return true;
    return !knowsLeader(evidence) && evidence.views.every((each) => each.hasArrivals);
  }

  /** How many of the exporters that have never answered refuse connections, and how many hang. */
  get #failures(): { readonly refused: number; readonly hanging: number } {
    const unanswered = this.#sources.filter(({ view }) => view === undefined);
    return {
      refused: unanswered.filter(({ lostAt }) => lostAt !== undefined).length,
      hanging: unanswered.filter(({ hangs }) => hangs).length,
    };
  }

  /**
   * Whether there is a failed exporter for each unconnected voter, so that those must be theirs.
   */
  #haveUnconnectedFailed(): boolean {
    const { refused, hanging } = this.#failures;
    return (
      this.#at - this.#since >= SIGN_OF_LIFE_MS &&
      refused + hanging >= Math.max(1, this.#unconnected.length)
    );
  }

  /** Whether these voters are a majority, even without one for each refused connection. */
  #areUnconnectedMajority(unconnected = this.#unconnected): boolean {
    return 2 * (unconnected.length - this.#failures.refused) > (this.#views[0]?.voters.length ?? 0);
  }

  /** Whether inactive, unconnected voters may be frozen, or a majority that we are cut off from. */
  #mayRunUnseen(): boolean {
    const inactive = this.#unconnected.filter(
      (uuid) =>
        this.#presumedDown.has(uuid) || this.#views.some((each) => each.reportsInactive(uuid)),
    );
    return this.#failures.hanging > 0 || this.#areUnconnectedMajority(inactive);
  }

  /** Whether a daemon seems frozen: its exporter is connected, but its report is out of date. */
  #isSilent(view: LocalView, connected: readonly LocalView[]): boolean {
    const leads = view.role === "leader";
    if (!leads && this.#at - view.lastActiveAt < EVIDENCE_MS) return false;

    const others = connected.filter(({ own }) => own !== view.own);
    if (!leads && others.some((each) => each.hears(view.own, this.#at))) return false;

    const regains = (each: LocalView): boolean =>
      !each.reportsInactive(view.own) && hasRegained(each, view.own, view.lastActiveAt, this.#at);
    if (!leads && others.some(regains)) return false;

    // Otherwise it stays silent until it speaks, whatever the others say of it later.
    const staysSilent = view.lastActiveAt < (this.#silentAt.get(view) ?? -Infinity);
    const isOutOfDate = leads ? hasFallenSilent : isSilentFollower;
    if (staysSilent || isOutOfDate(view, others, this.#at)) {
      this.#silentAt.set(view, this.#at);
      return true;
    }

    // A leader that wakes needs a moment to learn of its successor.
    const wasSilent = this.#at - (this.#silentAt.get(view) ?? -Infinity) < SIGN_OF_LIFE_MS;
    return leads && wasSilent && others.some(({ role }) => role === "leader");
  }
}

/** What the other daemons know of a member that has no connected exporter. */
interface Evidence {
  readonly uuid: string;
  readonly at: number;
  /** When its exporter was lost. Undefined if that has never been connected. */
  readonly lostAt: number | undefined;
  /** Only a sign of life after this instant counts. An earlier one may have been in flight. */
  readonly after: number;
  /** The views that list the member, and those of them whose daemons lead. */
  readonly views: readonly LocalView[];
  readonly leaders: readonly LocalView[];
  /** Its messages still arrive at some daemon. */
  readonly isHeard: boolean;
}

function gatherEvidence(
  uuid: string,
  lostAt: number | undefined,
  all: readonly LocalView[],
  at: number,
): Evidence {
  const views = all.filter(({ peers }) => peers.has(uuid));
  const leaders = views.filter(({ role }) => role === "leader");
  const after = (lostAt ?? -Infinity) + IN_FLIGHT_MS;
  const isHeard = views.some((each) => each.hears(uuid, at) && each.heardAt(uuid) > after);
  return { uuid, at, lostAt, after, views, leaders, isHeard };
}

/** Finds a daemon that still follows the member. */
function findFollower({ uuid, at, lostAt, views }: Evidence): LocalView | undefined {
  return views.find(
    (each) => stillFollows(each, uuid, at, views) && !namesRestartedLeader(each, uuid, lostAt),
  );
}

/**
 * Leaders decide whether a member is down. Without a leader's view, prefer the daemons that hear a
 * leader, since the others may be the ones that are cut off.
 */
function isReportedDown({ uuid, at, lostAt, views, leaders, isHeard }: Evidence): boolean {
  if (leaders.length > 0) return leaders.every((each) => each.reportsInactive(uuid));
  if (isHeard) return false;

  const hearingLeader = views.filter((each) => each.hears(each.followed ?? "", at));
  const trusted = hearingLeader.length > 0 && lostAt === undefined ? hearingLeader : views;
  return trusted.some((each) => each.reportsInactive(uuid));
}

function isRegainedByLeader({ uuid, at, after, leaders }: Evidence): boolean {
  return leaders.some((each) => hasRegained(each, uuid, after, at));
}

function knowsLeader({ views, leaders }: Evidence): boolean {
  return leaders.length > 0 || views.some(({ followed }) => followed !== undefined);
}

/** The member's exporter is gone, and there has been no sign of life since. */
function stateWithoutSignOfLife({ uuid, at, after, views }: Evidence, lostAt: number): MergedState {
  // A daemon has called it inactive, and may only have forgotten that.
  if (views.some((each) => each.returnedAt(uuid) > after)) return "inactive";

  const hasElection = views.some(({ roleSince }) => roleSince >= lostAt);
  return at - lostAt < SIGN_OF_LIFE_MS && !hasElection ? undefined : "unreachable";
}

/** Finds a view that calls the member neither down nor leader, preferably a leader's. */
function findOrdinaryReport({ uuid, views, leaders }: Evidence): LocalView | undefined {
  return [...leaders, ...views].find(({ peers }) => {
    const { role, isInactive } = peers.get(uuid)?.state ?? {};
    return role !== "leader" && !isInactive;
  });
}

function describeLeader(uuid: string, views: readonly LocalView[]): Leader {
  const view = views.find(({ own }) => own === uuid);
  const namedAt = views.flatMap(({ followed, peers }) =>
    followed === uuid ? (peers.get(uuid)?.changedAt ?? []) : [],
  );
  return { uuid, view, since: view?.roleSince ?? Math.min(...namedAt) };
}

/**
 * Whether a sitting leader has stopped calling this member inactive since `after`. Only a leader
 * tries everybody. Any other member may just have forgotten its `inactive`, and so may a leader
 * whose change of role is reported a moment earlier or later.
 */
function hasRegained(view: LocalView, uuid: string, after: number, at: number): boolean {
  const returnedAt = view.returnedAt(uuid);
  return (
    view.role === "leader" &&
    returnedAt > Math.max(after, view.roleSince + REVISION_MS) &&
    at - returnedAt >= REVISION_MS
  );
}

/** Whether a member's own stream still shows it alive. Some streams are quiet when all is well. */
function isFresh(view: LocalView, all: readonly LocalView[], at: number): boolean {
  const { lastActiveAt, hasRegularArrivals, role } = view;
  const timeoutMs = followsLeader(role) ? EVIDENCE_MS : CANDIDATE_INTERVAL_MS;
  if (role === "leader" || at - lastActiveAt < timeoutMs) return true;
  if (hasRegularArrivals) return false;
  return all.some((each) => each.role === "leader") || !isSuspected(view, all);
}

/** Whether another member has begun to call this one inactive since its last sign of life. */
function isSuspected({ own, lastActiveAt }: LocalView, others: readonly LocalView[]): boolean {
  return others.some(
    (each) => each.reportsInactive(own) && (each.peers.get(own)?.changedAt ?? 0) > lastActiveAt,
  );
}

/** Whether the view's daemon follows this member, and that report is not out of date. */
function stillFollows(
  view: LocalView,
  uuid: string,
  at: number,
  all: readonly LocalView[],
): boolean {
  const peer = view.peers.get(uuid);
  if (view.followed !== uuid || peer === undefined) return false;
  if (view.hasLost(uuid, at) || peer.arrivals.hasStopped(at, SIGN_OF_LIFE_MS)) return false;
  const confirmedAt = Math.max(peer.changedAt, peer.exchanges.lastAt);
  return !all.some(({ role, roleSince }) => role === "leader" && roleSince > confirmedAt);
}

/**
 * Whether a daemon names a lost member as its leader only because that is no longer inactive. It
 * may have restarted as a follower, so its regular messages must confirm the name.
 */
function namesRestartedLeader(
  { peers, hasArrivals }: LocalView,
  uuid: string,
  lostAt = Infinity,
): boolean {
  const peer = peers.get(uuid);
  if (peer === undefined || !hasArrivals || peer.arrivals.usualInterval !== undefined) return false;
  return peer.returnedAt === peer.changedAt && peer.returnedAt > lostAt;
}

/**
 * Whether a follower's report is out of date: its regular traffic has stopped, and another member
 * has given up on it since. One that is only cut off would stand for election.
 */
function isSilentFollower(follower: LocalView, others: readonly LocalView[], at: number): boolean {
  const { role, traffic } = follower;
  return followsLeader(role) && traffic.hasStopped(at) && isSuspected(follower, others);
}

/**
 * Whether a leader's report is out of date, as that of a frozen process is. A quiet stream alone
 * doesn't show that: the others must have begun an election since its last sign of life.
 */
function hasFallenSilent(leader: LocalView, others: readonly LocalView[], at: number): boolean {
  const { own, voters, traffic } = leader;
  // A leader that has lost most of its peers may have nobody to send to, unless it has gone on
  // sending without them.
  const lost = voters.filter((uuid) => leader.reportsInactive(uuid));
  const lostAt = Math.max(...lost.map((uuid) => leader.peers.get(uuid)?.changedAt ?? 0));
  if (2 * lost.length >= voters.length && traffic.lastAt - lostAt < SIGN_OF_LIFE_MS) return false;

  // Its claim lapses beside a newer leader, even if that one was elected while it still ran.
  const isReplaced = others.some(
    ({ role, lastActiveAt }) => role === "leader" && lastActiveAt > leader.lastActiveAt,
  );
  if (
    isReplaced &&
    traffic.usualInterval !== undefined &&
    at - leader.lastActiveAt >= traffic.timeoutMs()
  ) {
    return true;
  }

  const aliveAt = Math.max(leader.lastActiveAt, ...others.map((each) => each.heardAt(own)));
  const movedAt = ({ peers, followed = "", roleSince }: LocalView): number =>
    Math.max(roleSince, peers.get(followed)?.changedAt ?? 0);
  const movedOn = others.filter(
    (each) => each.followed !== own && movedAt(each) > Math.max(aliveAt, each.firstAt),
  );
  if (movedOn.length === 0) return false;

  const intervals = [traffic, ...others.flatMap(({ peers }) => peers.get(own)?.arrivals ?? [])];
  const known = intervals.filter(({ usualInterval }) => usualInterval !== undefined);
  if (
    known.length > 0 &&
    known.every((each) => at - aliveAt >= each.timeoutMs(LEADER_SILENCE_MS))
  ) {
    return true;
  }

  // One that is only cut off goes on sending, so its next round must be overdue.
  if (at - aliveAt < (traffic.usualInterval ?? 0) + LEADER_SILENCE_MS) return false;
  // A candidate that gives up may still name its former leader, which is no successor.
  const hasSuccessor = ({ role, peers, followed = "", firstAt }: LocalView): boolean =>
    role === "leader" || (peers.get(followed)?.changedAt ?? 0) > Math.max(aliveAt, firstAt);

  return movedOn.some((each) => hasSuccessor(each) && at - movedAt(each) >= LEADER_SILENCE_MS);
}
