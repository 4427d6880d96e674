/** The newest frames of one stream, within limits, and the cluster that it describes. */
import { type Instant, START } from "../../base/index.ts";
import {
  type ClusterChange,
  type ClusterNode,
  EMPTY_CLUSTER,
  apply,
  openDraft,
} from "../cluster/index.ts";
import { Problems } from "../observer/index.ts";
import type { DecodeResult, Frame } from "../protocol/index.ts";

export interface KeptFrame extends Frame {
  readonly messages: readonly DecodeResult[];
  /** What each message changed, by its index; events have no entry. */
  readonly changes: readonly (readonly ClusterChange[] | undefined)[];
}

const KEPT = { frames: 50_000, characters: 8_000_000, milliseconds: 30_000 };

export class RecentStream {
  readonly cluster = openDraft(EMPTY_CLUSTER);
  readonly problems = new Problems();
  /** Every frame after this instant is kept. */
  completeSince: Instant;
  lastAt = START;
  #frames: (KeptFrame | undefined)[] = [];
  #first = 0;
  #characters = 0;

  constructor(openedAt: Instant) {
    this.completeSince = openedAt;
  }

  /** Frames before `neededSince` are dropped. */
  add({ at, wire }: Frame, messages: readonly DecodeResult[], neededSince: number): KeptFrame {
    const changes = messages.map((decoded) => {
      if (!decoded.ok || decoded.value.type === "event") return undefined;
      const changed: ClusterChange[] = [];
      apply(this.cluster, decoded.value, at, (change) => changed.push(change));
      this.problems.add(decoded.value, at);
      return changed;
    });
    const frame = { at, wire, messages, changes };
    this.lastAt = at;
    this.#frames.push(frame);
    this.#characters += wire.length;
    this.#dropBefore(Math.max(neededSince, at - KEPT.milliseconds));
    return frame;
  }

  framesSince(at: number): readonly KeptFrame[] {
    return this.#frames.filter(
      (frame): frame is KeptFrame => frame !== undefined && frame.at >= at,
    );
  }

  /** The nodes as they were before these frames, which must be the newest. */
  nodesBefore(frames: readonly KeptFrame[]): Map<string, ClusterNode> {
    const nodes = new Map(this.cluster.nodes);
    for (const { before, after } of frames.flatMap(changesIn).toReversed()) {
      if (before !== undefined) nodes.set(before.uuid, before);
      else if (after !== undefined) nodes.delete(after.uuid);
    }
    return nodes;
  }

  #dropBefore(at: number): void {
    const frames = this.#frames;
    for (let oldest = frames[this.#first]; oldest !== undefined; oldest = frames[this.#first]) {
      const fits =
        frames.length - this.#first <= KEPT.frames && this.#characters <= KEPT.characters;
      if (fits && oldest.at >= at) break;
      if (oldest.at > this.completeSince) this.completeSince = oldest.at;
      this.#characters -= oldest.wire.length;
      frames[this.#first++] = undefined;
    }
    if (this.#first < KEPT.frames) return;
    this.#frames = frames.slice(this.#first);
    this.#first = 0;
  }
}

export function changesIn({ changes }: KeptFrame): readonly ClusterChange[] {
  return changes.flatMap((changed) => changed ?? []);
}

export function changedUuid({ before, after }: ClusterChange): string {
  return (after ?? before)?.uuid ?? "";
}

/** What all exporters should say alike about a node. Its indexes change too often to compare. */
export function statusKey(node: ClusterNode | undefined): string {
  if (node === undefined) return "absent";
  return node.isInactive ? "inactive" : `${node.role} ${node.raft?.term ?? ""}`;
}

export function changesStatus({ before, after }: ClusterChange): boolean {
  return statusKey(before) !== statusKey(after);
}
