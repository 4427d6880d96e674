/** The page without its picture: it receives messages as in the browser, and makes its claims. */
import { EventLogHistory } from "#workbench/core/history/intake/index.ts";
import { type Instant, instant, ok } from "#viewer/core/base/index.ts";
import { episodesOf } from "#workbench/core/history/explain/index.ts";
import { episodeSentence, incidentRow } from "#workbench/core/history/tell/cards/index.ts";
import type { Incident } from "#workbench/core/history/detect/incidents/index.ts";
import { silenceLimits } from "#workbench/core/stream/failure-detector/index.ts";
import type { Source } from "#workbench/app/sources/index.ts";
import {
  type Assessment,
  type ClusterNode,
  assess,
  isTakingPart,
} from "#viewer/core/cluster/index.ts";
import type { Message } from "#viewer/core/protocol/index.ts";
import { createEventLog } from "#viewer/core/event-log/index.ts";
import {
  type Session,
  type AppStore,
  confirmedTime,
  idleSince,
  lastConfirmation,
  Attachments,
} from "#workbench/app/store/index.ts";
import { combineSlices } from "#workbench/app/store/app-store.ts";
import { createFakeStore } from "../../support/app/fake-store.ts";
import { Inbox } from "#workbench/app/store/inbox.ts";
import { ANY_NUMBER, anyWin } from "../../support/core/wins.ts";

/** What the page says at an instant; undefined while it dates that to an earlier message. */
export interface Claims extends Pick<Assessment, "leadership" | "majority" | "spare"> {
  readonly leaders: readonly string[];
  /** The nodes that are shown as active, and those shown as down or cut off. */
  readonly up: readonly string[];
  readonly down: readonly string[];
}

/** An incident without a leader, or a change of leader, by the world's clock. */
export interface LeaderlessClaim {
  readonly beginMs: number;
  readonly endMs: number;
  /** The page says that it began then, and not only that it was first seen. */
  readonly hasSeenLoss: boolean;
  /** Since when the page has shown its last leader: of the time before, this says nothing. */
  readonly ledSinceMs: number;
  readonly winner: string | undefined;
  /** The page says that the winner was elected after this time. */
  readonly wonAfterMs: number;
}

const WINS = [
  anyWin(),
  anyWin({ hasAsked: true }),
  anyWin({ isAgain: true }),
  anyWin({ rounds: ANY_NUMBER }),
  anyWin({ shownBy: "change" }),
  anyWin({ took: String(ANY_NUMBER) }),
];

/** Its card or its export says that an election was won, and not only that a node leads. */
function saysWon(incident: Incident, now: Instant): boolean {
  if (!("winner" in incident)) return false;
  const context = { now, nameOf: String, lossesOf: () => ({ lost: 0, total: 0 }) };
  return [
    ...Object.values(incidentRow(incident, context)),
    ...episodesOf([incident]).map((group) => episodeSentence(group, context)),
  ].some((text) => WINS.some((win) => win.test(text)));
}

/** Nobody subscribes here, so the state changes in place: copying it took a sixth of the time. */
function unwatchedStore(): AppStore {
  const store = createFakeStore();
  const state: ReturnType<AppStore["getState"]> = combineSlices()(
    (change) => void Object.assign(state, typeof change === "function" ? change(state) : change),
    () => state,
    store,
  );
  return { ...store, getState: () => state };
}

export class Page {
  readonly #session: Session;
  readonly #incidents: EventLogHistory;
  readonly #ended = new Set<Incident>();
  #openedAtMs = 0;
  #leader: string | undefined;
  #ledSinceMs = 0;
  /** The nodes at the last reading of the incidents, if no time without a leader went on then. */
  #calm: ReadonlyMap<string, ClusterNode> | undefined;
  readonly #store = unwatchedStore();
  readonly #inbox: Inbox;
  #now: Instant = instant(0);

  constructor() {
    const eventLog = createEventLog(4_096);
    this.#inbox = new Inbox({ eventLog, store: this.#store, onArrival: () => undefined });
    const now = (): Instant => this.#now;

    const session: Session = {
      // An address would be parsed at every instant, only for a sentence.
      name: { type: "live", url: "" },
      eventLog,
      fullEventLog: eventLog,
      journal: this.#inbox.journal,
      playheadTime: now,
      liveTime: now,
      showLive: () => undefined,
      attachments: new Attachments(),
      setTap: () => undefined,
      retry: () => undefined,
    };

    this.#store.getState().showSession(session);
    this.#session = session;
    this.#incidents = new EventLogHistory(eventLog);
  }

  /** The source's clock begins at `ms`. */
  connect(source: Source, ms: number): void {
    this.#openedAtMs = ms;
    this.#now = instant(this.#now - ms);
    source.open(this.#inbox);
  }

  open(): void {
    this.#inbox.onStatus({ type: "open", at: this.#now });
  }

  lose(): void {
    this.#inbox.onStatus({ type: "offline", at: this.#now, attempt: 1, reason: "lost" });
  }

  receive(message: Message): void {
    this.#inbox.onFrame({ at: this.#now, wire: "" }, [ok(message)]);
  }

  setTime(ms: number): void {
    this.#now = instant(ms - this.#openedAtMs);
  }

  /** The ongoing one, as long as its card says, and those that ended since the last call. */
  newLeaderlessClaims(): readonly LeaderlessClaim[] {
    const { cluster, pace } = this.#inbox.journal.streamState;
    if (this.#isStillCalm(cluster.nodes)) return [];

    this.#calm = cluster.leaderlessSince === undefined ? cluster.nodes : undefined;
    const until = this.#session.eventLog.next;
    this.#incidents.catchUp(instant(this.#now + 0.001), { cluster, until });
    const claims: LeaderlessClaim[] = [];
    for (const incident of this.#incidents.incidents) {
      if (incident.type !== "leaderless" && incident.type !== "leader-change") continue;
      if (this.#ended.has(incident)) continue;

      if (incident.end !== undefined) {
        this.#ended.add(incident);
      } else {
        this.#calm = undefined;
      }

      const saidAt = idleSince(this.#store.getState(), this.#now) ?? confirmedTime(this.#session);
      const countsTo = saidAt + silenceLimits(pace.usualInterval).quiet;
      const { begin, end = Math.min(this.#now, countsTo), lost } = incident;
      const winner = saysWon(incident, this.#now) ? incident.winner : undefined;
      const hasSeenLoss =
        incident.type === "leaderless" && lost !== undefined && !("beganUnseen" in incident);
      const beginMs = begin + this.#openedAtMs;
      const endMs = end + this.#openedAtMs;
      const wonAfterMs =
        incident.type === "leaderless" ? beginMs : (lost?.at ?? begin) + this.#openedAtMs;

      claims.push({
        beginMs,
        endMs,
        hasSeenLoss,
        ledSinceMs: this.#ledSinceMs,
        winner,
        wonAfterMs,
      });
    }

    return claims;
  }

  #isStillCalm(nodes: ReadonlyMap<string, ClusterNode>): boolean {
    for (const node of nodes.values()) if (this.#calm?.get(node.uuid) !== node) return false;
    return nodes.size === this.#calm?.size;
  }

  claims(): Claims | undefined {
    this.#inbox.publish(this.#now);
    const state = this.#store.getState();
    const datedTo = lastConfirmation(state, this.#now) ?? idleSince(state, this.#now);
    if (state.lastFrameAt === undefined || datedTo !== undefined) {
      this.#leader = undefined;
      return undefined;
    }

    const { leadership, claimants, majority, spare } = assess(state.cluster);
    const up: string[] = [];
    const down: string[] = [];
    for (const node of state.cluster.nodes.values()) {
      const answer = isTakingPart(node);
      if (answer !== "unknown") (answer === "yes" ? up : down).push(node.uuid);
    }

    const leaders = claimants.map(({ uuid }) => uuid);
    const leader = leadership === "none" || leaders.length > 1 ? undefined : leaders[0];
    if (leader !== undefined && leader !== this.#leader) {
      this.#ledSinceMs = this.#now + this.#openedAtMs;
    }

    this.#leader = leader;
    return { leadership, leaders, majority, spare, up, down };
  }
}
