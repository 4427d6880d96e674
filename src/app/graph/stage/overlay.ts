/** An overlay above the graph, such as a simulation's timers. The source brings it. */
import type { Instant, Point } from "../../../core/base/index.ts";
import type { Scene } from "../../../core/picture/scene/index.ts";

export interface OverlayFrame {
  readonly scene: Scene;
  /** The uuids of the scene's nodes, in its order. */
  readonly uuids: readonly string[];
  readonly at: Instant;
  readonly pixelRatio: number;
}

export interface Overlay {
  /** Returns true while it moves by itself. */
  draw(frame: OverlayFrame): boolean;
  /** The message whose packet is at that point. */
  messageUnder(at: Point): number | undefined;
  close(): void;
}

export type MountOverlay = (host: HTMLElement) => Overlay;
