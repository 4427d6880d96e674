/** Reports time, cluster and changes of role to the embedding page, a few times a second. */
import { type Instant, displayText } from "#viewer/core/base/index.ts";
import { causesFirst } from "#workbench/core/stream/analysis/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type Obstacle,
  nameOf,
  obstacleOf,
  statusOf,
} from "#viewer/core/cluster/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import type { AppState, AppStore } from "../store/index.ts";
import { listedProblems } from "./listed-problems.ts";
import { type DescribedHealth, leadershipSentence, describeHealth } from "../ui/status/index.ts";

type EmbedUpdate =
  | {
      readonly type: "time";
      readonly at: number;
      /** The end of a recording, or the newest instant of a live source. */
      readonly end: number;
      readonly playing: boolean;
      readonly speed: number;
    }
  | {
      readonly type: "change";
      readonly at: number;
      readonly node: { readonly uuid: string; readonly name: string } | undefined;
      readonly sentence: string;
    }
  | {
      readonly type: "state";
      readonly at: number;
      /** The kind of source. Only trusted pages get reports about a live one. */
      readonly source: "recording" | "simulation" | "live";
      readonly level: string;
      readonly state: DescribedHealth["state"];
      /** The ongoing problems, causes first. Empty while the cluster's state is only last known. */
      readonly problems: readonly Pick<Problem, "kind" | "members" | "from" | "sentence">[];
      readonly sentence: string;
      readonly nodes: readonly {
        readonly uuid: string;
        readonly name: string;
        readonly standing: string;
        /** A caveat to `standing`: what hinders the node, or that its role is only last known. */
        readonly remark?: Obstacle | "last known";
      }[];
    }
  | { readonly type: "ended"; readonly at: number };

/** The most changes that one report sends. After a jump to the end there may be thousands. */
const CHANGES_MOST = 100;
const NODES_MOST = 200;
const PROBLEMS_MOST = 20;
const TEXT = 200;
const SENTENCE = 600;

export class EmbedReporter {
  readonly #store: AppStore;
  readonly #send: (update: EmbedUpdate) => void;
  #last: Pick<AppState, "session" | "cluster"> | undefined;
  #time: Extract<EmbedUpdate, { type: "time" }> | undefined;
  #eventLog: EventLog | undefined;
  #reportedUntil = 0;
  /**
   * The health as last reported, as a key for comparing. Health can change through the passing of
   * time alone, so comparing clusters is not enough.
   */
  #health = "";

  constructor(store: AppStore, send: (update: EmbedUpdate) => void) {
    this.#store = store;
    this.#send = send;
  }

  reportChanges(): void {
    const state = this.#store.getState();
    const { session } = state;
    if (session === undefined) {
      this.#last = undefined;
      this.#time = undefined;
      return;
    }

    const at = session.playheadTime();
    this.#sendChanges(session.eventLog);
    this.#sendState(state, at);
    this.#sendTime(state, at);
    this.#last = state;
  }

  #sendChanges(eventLog: EventLog): void {
    const { next } = eventLog;
    const isOther = eventLog !== this.#eventLog;
    const from =
      isOther || next < this.#reportedUntil ? next : Math.max(this.#reportedUntil, eventLog.first);
    this.#eventLog = eventLog;
    this.#reportedUntil = next;
    const updates: EmbedUpdate[] = [];
    for (let seq = next - 1; seq >= from && updates.length < CHANGES_MOST; seq--) {
      const note = eventLog.noteAt(seq);
      if (note?.type !== "change" || note.sentence === "") continue;
      const node = note.change.after ?? note.change.before;
      updates.push({
        type: "change",
        at: note.change.at,
        node: node && { uuid: displayText(node.uuid, TEXT), name: nameOf(node) },
        sentence: note.sentence,
      });
    }

    for (const change of updates.toReversed()) this.#send(change);
  }

  #sendState(state: AppState, at: Instant): void {
    const { session, cluster } = state;
    const last = this.#last;
    if (session === undefined) return;

    const health = describeHealth(state, at);
    const problems = problemsOf(health.isLastKnown ? [] : listedProblems(state, at));
    const key = JSON.stringify([health.level, health.isLastKnown, problems]);
    const isSame = last?.cluster === cluster && last.session?.name === session.name;
    if (isSame && key === this.#health) return;

    this.#health = key;
    const leadership = leadershipSentence(health);

    this.#send({
      type: "state",
      at,
      source: session.name.type,
      level: health.level,
      state: health.state,
      problems,
      sentence: health.quorum === "" ? leadership : `${leadership}, ${health.quorum}`,
      nodes: nodesOf(cluster, health.isLastKnown),
    });
  }

  #sendTime({ session, simulation, time }: AppState, at: Instant): void {
    if (session === undefined) return;
    const playing = time?.playing ?? simulation?.playing ?? true;
    const speed = time?.speed ?? simulation?.speed ?? 1;
    const end = simulation?.end ?? session.liveTime();
    const last = this.#time;
    this.#time = { type: "time", at, end, playing, speed };
    const isSame =
      last?.at === at && last.end === end && last.playing === playing && last.speed === speed;
    if (!isSame) this.#send(this.#time);
    const isOver = session.name.type === "recording" && !playing && at >= end;

    // A fast recording may begin and end between two reports: it ended if it was not over before.
    if (isOver && last !== undefined && last.at < end) this.#send({ type: "ended", at });
  }
}

function problemsOf(
  ongoing: readonly Problem[],
): Extract<EmbedUpdate, { type: "state" }>["problems"] {
  return causesFirst(ongoing)
    .slice(0, PROBLEMS_MOST)
    .map(({ kind, members, from, sentence }) => ({
      kind: displayText(kind, TEXT),
      members: members.map((uuid) => displayText(uuid, TEXT)),
      from,
      sentence: displayText(sentence, SENTENCE),
    }));
}

function nodesOf(
  cluster: Cluster,
  isLastKnown: boolean,
): Extract<EmbedUpdate, { type: "state" }>["nodes"] {
  return [...cluster.nodes.values()].slice(0, NODES_MOST).map((node) => {
    const remark = isLastKnown || node.isStale ? "last known" : obstacleOf(node, cluster);
    const uuid = displayText(node.uuid, TEXT);
    const name = nameOf(node);
    const standing = reportedStatus(node);
    return remark === undefined ? { uuid, name, standing } : { uuid, name, standing, remark };
  });
}

/** Returns a node's status for the embedding API, which reports a pre-candidate as a candidate. */
function reportedStatus(node: ClusterNode): string {
  const status = statusOf(node);
  return status === "pre-candidate" ? "candidate" : status;
}
