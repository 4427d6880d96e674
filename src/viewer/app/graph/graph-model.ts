/** All that the graph knows of the page around it, and what it offers to that page. */
import type { Instant, NodePosition } from "#viewer/core/base/index.ts";
import type { Layout, NodePair } from "#viewer/core/picture/layout/index.ts";
import type { Scene, Shown } from "#viewer/core/picture/scene/index.ts";
import type { ThemeName } from "#viewer/core/picture/theme/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";

type Positions = ReadonlyMap<string, NodePosition>;

/** The first four members are enough for a running graph. */
export interface GraphModel {
  /** The events to draw; undefined while there are none. */
  session(): GraphSession | undefined;
  /** What to draw in this frame. `mayWait` is false if nobody would see its packets fly. */
  show(mayWait: boolean, session: GraphSession): Shown;
  /** Calls `redraw` whenever the picture may have changed, until the result is called. */
  subscribe(redraw: () => void, stage: Stage): () => void;
  readonly selection: GraphSelection;

  /** The page may bring its state up to date now, without asking for another frame. */
  beginFrame?(): void;
  /** A frame is painted, and shows this. It is undefined if there was nothing to paint. */
  endFrame?(shown: Shown | undefined): void;
  /** Nobody has seen the graph for a while, so its next frame must show the true moment. */
  interrupt?(): void;
  /** When something on top of the cluster next changes by itself. */
  nextChangeAt?(): number;
  theme?(): ThemeName | "system";
  /** The graph stands in another page, whose scrolling it must not take. */
  readonly isEmbedded?: boolean;
  /** The places at which the user has pinned nodes. */
  loadPositions?(session: GraphSession): Positions;
  savePositions?(session: GraphSession, positions: Positions): void;
}

/** A source's events and its clock. While `name` is the same object, the nodes keep their places. */
export interface GraphSession {
  /** The browser animates the packets of the type "live" by itself. */
  readonly name: { readonly type: string };
  readonly eventLog: EventLog;
  /** Set while the past is in view. */
  readonly playhead?: object | undefined;
  playheadTime(): Instant;
  isPaused?(): boolean;
}

export interface GraphSelection {
  selected(): string | undefined;
  select(uuid: string | undefined): void;
  /** Handles a click beside the nodes, which may have hit a link. */
  clickBesideNodes(link: NodePair | undefined): void;
  offersLinks?(gesture: "click" | "hover"): boolean;
  /** Whether a single click shows the node's details. */
  inspectsOnClick?(): boolean;
  inspect?(by: "pointer" | "key"): void;
  leaveInspector?(): void;
}

/** What the graph offers to React's controls, such as the zoom buttons and the tooltip. */
export interface StageControls {
  fit(): void;
  zoomBy(factor: number): void;
  pin(uuid: string, pinned: boolean): void;
  isPinned(uuid: string): boolean;
  /** The viewer has pinned a node or moved the camera; `resetLayout` undoes both. */
  readonly isRearranged: boolean;
  resetLayout(): void;
  positionOf(uuid: string): { readonly x: number; readonly y: number } | undefined;
  /** How many packets one drawn symbol stands for; 1 unless traffic is heavy. */
  readonly packetsPerSymbol: number;
  /** The node under the pointer. */
  readonly hovered: string | undefined;
  /** Where the hovered node's tooltip goes: above or below this point, on a stage `room` wide. */
  readonly tipPlace:
    | { readonly x: number; readonly y: number; readonly isAbove: boolean; readonly room: number }
    | undefined;
  /** The scene painted last. Its arrays are reused for the next frame. */
  readonly lastScene: Scene | undefined;
  /** What the rings of votes show, in words. */
  readonly ringTexts: string;
  subscribe(listener: () => void): () => void;
}

export interface Stage extends StageControls {
  /** The number of painted frames: an idle stage paints none. */
  readonly frames: number;
  /** The node positions; undefined before the first frame. */
  readonly layout: Layout | undefined;
  /** True when nothing is moving and no frame is pending. */
  readonly isIdle: boolean;
  /**
   * Draws a frame at once unless the stage is idle, so that `lastScene` is up to date. That may
   * update the store, so don't call it while React renders.
   */
  drawIfMoving(): void;
  close(): void;
}
