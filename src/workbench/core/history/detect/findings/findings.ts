/** What a detector is, and the class in which it keeps its findings. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { StreamFinding, StreamKind } from "../../../problems/index.ts";
import type { ClusterChange, KnownNodes } from "#viewer/core/cluster/index.ts";
import type { EventMessage, NodeReport, StateMessage } from "#viewer/core/protocol/index.ts";

/**
 * A detector watches a stream for one sort of trouble. It extends `Findings`, implements the
 * methods below that it needs, and is listed in `stream-findings.ts`, which calls them.
 */
export interface Detector {
  readonly version: number;
  readonly findings: readonly StreamFinding[];
  readonly hasOpen: boolean;
  /** A node was added, changed or removed. The rest of the message may not be applied yet. */
  onChange?(change: ClusterChange, cluster: KnownNodes): void;
  /** The source has reported a node, whether or not that changed it. */
  onReport?(report: NodeReport): void;
  /** The source has sent a `state`, after `onReport` for each of its nodes. */
  onList?(message: StateMessage): void;
  /** One node has sent a message to another. */
  onSent?(event: EventMessage, at: Instant): void;
  /** Judges the cluster as it is now. This is called a few times a second while messages arrive. */
  scan?(moment: Moment): void;
  /** Messages were missed in this time: the source was silent, or this is a new connection. */
  forget?(since: Instant, until: Instant): void;
}

/** What a detector looks at. */
export interface Moment {
  readonly cluster: KnownNodes;
  /** When the newest message came. */
  readonly at: Instant;
  /**
   * Whether the source looks for problems itself, as a bridge does, even if it has found none yet.
   */
  readonly isLeftToSource: boolean;
}

/** The most ended findings that a detector keeps; the oldest is dropped first. */
const ENDED_LIMIT = 10_000;

/**
 * The fields that most findings share: seen once, proven, and with nothing to quote. In a finding
 * that is made at each scan, don't put them first; `extended` in core/base says why.
 */
export const FINDING_DEFAULTS = { count: 1, confidence: "proven", evidence: [] } as const;

/** The findings of one detector: the open ones, each under a key, and those that have ended. */
export class Findings<Kind extends StreamKind> {
  /** Grows whenever `findings` changes. */
  version = 0;
  readonly #open = new Map<string, StreamFinding<Kind>>();
  protected readonly open: ReadonlyMap<string, StreamFinding<Kind>> = this.#open;
  protected readonly ended: StreamFinding<Kind>[] = [];

  get findings(): readonly StreamFinding<Kind>[] {
    return [...this.ended, ...this.#open.values()];
  }

  get hasOpen(): boolean {
    return this.#open.size > 0;
  }

  protected put(key: string, finding: StreamFinding<Kind>): void {
    if (JSON.stringify(finding) === JSON.stringify(this.#open.get(key))) return;
    this.#open.set(key, finding);
    this.version += 1;
  }

  /**
   * Ends the open finding with this key. `last` overrides the fields that hindsight has changed.
   */
  protected end(key: string, until: number, last?: Partial<StreamFinding<Kind>>): void {
    const finding = this.#open.get(key);
    if (finding === undefined) return;
    this.retract(key);
    this.ended.push({ ...finding, ...last, until });
    if (this.ended.length > ENDED_LIMIT) this.ended.shift();
  }

  protected retract(key: string): void {
    if (this.#open.delete(key)) this.version += 1;
  }
}
