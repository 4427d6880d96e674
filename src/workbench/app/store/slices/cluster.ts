/**
 * The part of the store that holds the cluster and its connection, at the instant in view. The
 * reducer runs outside the store, for every message; publisher.ts puts its latest result here.
 * React components select from this state, and the graph reads it in each frame.
 */
import type { Duration, Instant } from "#viewer/core/base/index.ts";
import type { DrawnMoment } from "#viewer/core/picture/order/index.ts";
import type { Partition } from "#viewer/core/picture/overlays/index.ts";
import { type Cluster, EMPTY_CLUSTER } from "#viewer/core/cluster/index.ts";
import { NO_COUNTS, type ProtocolCounts } from "#workbench/core/stream/stream-state/index.ts";
import type { SourceStatus } from "#viewer/app/socket/index.ts";
import type { Slice } from "./slice.ts";

/** What the graph and the header show, as soon as it changes. */
export interface Observation {
  /** The reducer's result. It is replaced whenever a node changes, and never changed in place. */
  readonly cluster: Cluster;
  /** The state of the connection, such as connecting, open or offline. */
  readonly status: SourceStatus | undefined;
  /** When the last frame arrived, understood or not, on any connection of this session. */
  readonly lastFrameAt: Instant | undefined;
  /** When the current connection was opened. */
  readonly openedAt: Instant | undefined;
  /** When the last message was understood on the current connection. */
  readonly lastMessageAt: Instant | undefined;
  /** The usual interval between messages of this source. */
  readonly usualInterval: Duration | undefined;
}

/** What lists and tables show. It is updated only a few times a second. */
export interface Tables {
  /** The same as `cluster`, but updated less often. */
  readonly tableCluster: Cluster;
  /**
   * The number of the event log's next event. Events are not in the store: their log grows in
   * place, and a component that lists them selects this number to be rendered again.
   */
  readonly version: number;
  readonly counts: ProtocolCounts;
}

interface Staleness {
  /** The picture is out of date, because the connection is gone or silent. */
  readonly greyed: boolean;
  /** No message confirms the state any more, so the header and the nodes say “Last known”. */
  readonly isLastKnown: boolean;
}

export interface ObservedState extends Observation, Tables, Staleness {
  /**
   * The moment that the graph has last drawn, while that is not the true one. It only tells React
   * when to look again: `drawnState` has the moment's cluster.
   */
  readonly drawn: DrawnMoment | undefined;
  /** The partition that the graph has last drawn. It too only tells React when to look again. */
  readonly drawnPartition: Partition | undefined;
}

export interface ObservedActions {
  /** Stores the newest cluster and connection, and the tables too if they are due for an update. */
  publishObservation: (observation: Observation & Partial<Tables>) => void;
  publishCounts: (counts: ProtocolCounts) => void;
  publishDrawn: (drawn: DrawnMoment | undefined, drawnPartition?: Partition) => void;
  setStaleness: (staleness: Staleness) => void;
}

/** The state before any message has come. Opening another source returns to it. */
export const CLUSTER_RESET: ObservedState = {
  cluster: EMPTY_CLUSTER,
  status: undefined,
  lastFrameAt: undefined,
  openedAt: undefined,
  lastMessageAt: undefined,
  usualInterval: undefined,
  tableCluster: EMPTY_CLUSTER,
  version: 0,
  counts: NO_COUNTS,
  greyed: false,
  isLastKnown: false,
  drawn: undefined,
  drawnPartition: undefined,
};

export const createClusterSlice: Slice<ObservedState & ObservedActions> = (set, get) => ({
  ...CLUSTER_RESET,
  publishObservation: (observation) => set(observation),
  publishCounts: (counts) => set({ counts }),
  publishDrawn(drawn, drawnPartition) {
    if (drawn !== get().drawn || drawnPartition !== get().drawnPartition) {
      set({ drawn, drawnPartition });
    }
  },
  setStaleness({ greyed, isLastKnown }) {
    if (greyed !== get().greyed || isLastKnown !== get().isLastKnown) set({ greyed, isLastKnown });
  },
});
