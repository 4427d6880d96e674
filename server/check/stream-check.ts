/** Looks for problems in a stream of frames, whether from a file or from a live exporter. */
import { type Instant, START, countOf, instant, since } from "../../src/core/base/index.ts";
import {
  createMessagePace,
  freshnessOf,
  formatDuration,
} from "../../src/core/stream/analysis/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  isLeading,
  openDraft,
  markStale,
} from "../../src/core/stream/cluster/index.ts";
import { LEADER_KINDS, RaftFields, RaftRules } from "../../src/core/history/rules/index.ts";
import { type Violation, evidenceText } from "../../src/core/history/violations/index.ts";
import { ORIGIN_FRAME } from "../../src/core/stream/printed/index.ts";
import {
  type Frame,
  type Message,
  PRINTED_LINES,
  decode,
} from "../../src/core/stream/protocol/index.ts";
import { type Finding, type Findings, createFindings } from "./findings.ts";
import { createLeaderCheck } from "./leader-check.ts";
import { createRoleCheck } from "./role-check.ts";

export interface CheckReport {
  readonly frames: number;
  readonly messages: number;
  readonly refusals: number;
  /** Members that are known at the end. */
  readonly nodes: number;
  /** How often a node became leader. */
  readonly leaders: number;
  /** From the first frame to the end. */
  readonly lastAt: Instant;
  readonly wrong: number;
  readonly noted: number;
  /** Sorted by time. Only the first of each kind are listed. */
  readonly findings: readonly Finding[];
}

/** Origins that report every change as it happens. Others are polled. */
const COMPLETE_ORIGINS: ReadonlySet<string> = new Set(["pfsd", "simulation", "recording"]);

export class StreamCheck {
  readonly #findings: Findings = createFindings();
  readonly #leaders = createLeaderCheck(this.#findings);
  readonly #roles = createRoleCheck(this.#findings);
  readonly #doubleVoters = new Set<string>();
  readonly #rules = new RaftRules((violation) => {
    const [voter] = violation.nodes;
    if (violation.kind === "two-votes" && voter !== undefined) this.#doubleVoters.add(voter);
    this.#findings.add(findingOf(violation));
  });
  readonly #leading = new Map<string, ClusterNode>();
  readonly #pace = createMessagePace();
  #cluster = openDraft(EMPTY_CLUSTER);
  /** A cluster was seen from its first terms on. */
  #hasBeginning = false;
  #frames = 0;
  #messages = 0;
  #refusals = 0;
  #firstFrameAt: Instant | undefined;
  /** The last frame, or the opening of the connection if none came since. */
  #quietSince: Instant | undefined;
  #lostAt: Instant | undefined;
  #lastSeq: number | undefined;

  addFrame({ at: when, wire }: Frame): void {
    // It is our own, and no line of the program.
    if (wire === ORIGIN_FRAME) return;
    const at = this.#sinceFirstFrame(when);
    this.#frames += 1;
    this.#checkSilence(at);
    this.#quietSince = at;
    this.#pace.record(at);
    for (const decoded of decode(wire)) {
      if (decoded.ok) this.#applyMessage(decoded.value, at);
      else {
        this.#refusals += 1;
        this.#addProblem("refusal", at, decoded.error.sentence);
      }
    }
  }

  /** A frame that is no text. */
  addBinaryFrame(when: Instant, bytes: number): void {
    this.#frames += 1;
    this.#refusals += 1;
    const sentence = `A binary frame of ${bytes} bytes came; messages travel in text frames.`;
    this.#addProblem("refusal", this.#sinceFirstFrame(when), sentence);
  }

  addTooLongFrame(when: Instant, bytes: number): void {
    this.#frames += 1;
    this.#refusals += 1;
    const sentence = `A frame of ${bytes} bytes came; Raftglass reads none that long.`;
    this.#addProblem("refusal", this.#sinceFirstFrame(when), sentence);
  }

  /** The connection was lost: everything known is out of date. */
  onConnectionLost(when: Instant): void {
    const at = this.#sinceFirstFrame(when);
    this.#checkSilence(at);
    this.#lostAt = at;
    this.#quietSince = undefined;
    this.#lastSeq = undefined;
    this.#pace.reset();
    this.#leading.clear();
    this.#leaders.onConnectionLost(at);
    this.#rules.reset();
    this.#cluster = openDraft(markStale(closeDraft(this.#cluster)));
  }

  /** The connection is open. Time starts here if no frame came before. */
  onConnectionOpen(when: Instant): void {
    const at = this.#sinceFirstFrame(when);
    this.#quietSince = at;
    if (this.#lostAt === undefined) return;
    const span = formatDuration(since(this.#lostAt, at));
    this.#addProblem("gap", this.#lostAt, `The connection was lost for ${span}.`);
    this.#lostAt = undefined;
  }

  /** A line of a file that can't be read. */
  addUnreadableLine(sentence: string): void {
    this.#addProblem("unreadable", START, sentence);
  }

  /** `when`: the end of the observation. */
  finish(when: Instant): CheckReport {
    const at = this.#sinceFirstFrame(when);
    if (this.#frames > 0) this.#checkSilence(at);
    else this.#addProblem("gap", START, `Nothing came in ${formatDuration(since(START, at))}.`);
    if (this.#lostAt !== undefined) {
      this.#addProblem("gap", this.#lostAt, "The connection was lost and not made again.");
    }
    this.#leaders.end(at);
    const { origin, nodes } = this.#cluster;
    const isPlain = origin === undefined || origin.kind === PRINTED_LINES;
    const isPolled = !isPlain && !COMPLETE_ORIGINS.has(origin.kind);
    this.#roles.finish(isPolled, this.#doubleVoters);
    if (isPlain || origin.kind === "Raft program") this.#checkAnyLeader(at);
    const { list, wrong, noted } = this.#findings;
    return {
      frames: this.#frames,
      messages: this.#messages,
      refusals: this.#refusals,
      nodes: [...nodes.values()].filter(({ isDescribed }) => isDescribed).length,
      leaders: this.#leaders.leaderCount,
      lastAt: at,
      wrong,
      noted,
      findings: list.toSorted((a, b) => a.at - b.at),
    };
  }

  #applyMessage(message: Message, at: Instant): void {
    this.#messages += 1;
    this.#checkSequence(message, at);
    this.#rules.add(message, at);
    if (beginsCluster(message)) this.#forgetCluster(at);
    if (message.type === "nodechange" && message.node.raft?.term === 1) this.#hasBeginning = true;
    if (message.type === "event" && this.#hasBeginning && LEADER_KINDS.has(message.details))
      this.#leaders.onLeaderMessage(message.source, new RaftFields(message).term);
    let changed = false;
    apply(this.#cluster, message, at, (change) => {
      changed = true;
      this.#checkChange(change);
    });
    if (changed) this.#leaders.update(at, this.#leading);
  }

  /** Another cluster may have nodes of the same names: one after the other in a test's output. */
  #forgetCluster(at: Instant): void {
    this.#hasBeginning = true;
    this.#leaders.onNewCluster();
    this.#leading.clear();
    this.#leaders.onConnectionLost(at);
    this.#cluster = openDraft(EMPTY_CLUSTER);
  }

  /** A program that does nothing breaks no rule, and must not pass for a sound one. */
  #checkAnyLeader(at: Instant): void {
    if (!this.#hasBeginning || this.#leaders.leaderCount > 0 || this.#findings.wrong > 0) return;
    const sentence = "No leader was elected, or none was reported.";
    this.#findings.add({ level: "noted", kind: "no-leader", at, sentence, nodes: [] });
  }

  #checkChange(change: ClusterChange): void {
    const { before, after } = change;
    this.#roles.check(change);
    if (after === undefined || !isLeading(after)) {
      this.#leading.delete(after?.uuid ?? before?.uuid ?? "");
      if (after !== undefined && !after.isStale && after.role !== "unknown")
        this.#leaders.onOtherRole(after.uuid);
      return;
    }
    this.#leading.set(after.uuid, after);
    // Only a term that came with the role belongs to it.
    const { raft } = after;
    if (raft?.term !== undefined && raft !== before?.raft)
      this.#leaders.recordTerm(after, raft.term);
  }

  #checkSequence({ seq }: Message, at: Instant): void {
    if (seq === undefined) return;
    const last = this.#lastSeq;
    this.#lastSeq = seq;
    if (last === undefined || seq === last + 1) return;
    const missing = seq - last - 1;
    const sentence =
      missing > 0
        ? `${countOf(missing, "message is", "messages are")} missing before seq ${seq}.`
        : `seq went back from ${last} to ${seq}: the exporter began again, or repeats itself.`;
    this.#addProblem("gap", at, sentence);
  }

  #checkSilence(at: Instant): void {
    if (this.#quietSince === undefined) return;
    const pause = since(this.#quietSince, at);
    const { usualPause } = this.#pace;
    if (freshnessOf(pause, usualPause) !== "silent") return;
    const rhythm =
      usualPause === undefined
        ? ""
        : `; usually something comes every ${formatDuration(usualPause)}`;
    this.#addProblem(
      "gap",
      this.#quietSince,
      `Nothing came for ${formatDuration(pause)}${rhythm}.`,
    );
  }

  #addProblem(kind: Finding["kind"], at: Instant, sentence: string): void {
    this.#findings.add({ level: "wrong", kind, at, sentence, nodes: [] });
  }

  /** Time since the first frame. */
  #sinceFirstFrame(when: Instant): Instant {
    this.#firstFrameAt ??= when;
    return instant(Math.max(0, when - this.#firstFrameAt));
  }
}

function beginsCluster(message: Message): boolean {
  if (message.type !== "state" || message.partial === true) return false;
  return message.nodes.length > 0 && message.nodes.every(({ raft }) => raft?.term === 0);
}

/** These cost no safety, and messages that are not reported may explain them. */
const NOTED: ReadonlySet<string> = new Set([
  "unused-majority",
  "needless-elections",
  "restarted-timer",
  "silent-leader",
  "ignored-term",
]);

function findingOf({ proof, ...violation }: Violation): Finding {
  return {
    level: NOTED.has(violation.kind) ? "noted" : "wrong",
    ...violation,
    proof: proof.map((evidence) => ({ atMs: evidence.at, message: evidenceText(evidence) })),
  };
}
