/** A small world as data, without its messages, which are stored separately. */

import type { NumberedHistory, NumberedNode } from "./parts.ts";

export interface SmallWorld {
  readonly nodes: readonly NumberedNode[];
  readonly campaigns: number;
  readonly writes: number;
  readonly crashes: number;
  readonly heartbeats: number;
  readonly history: NumberedHistory;
}
