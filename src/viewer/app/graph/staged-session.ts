/**
 * Turns what is shown into a scene for each frame, and finds nodes in that scene. Positions
 * come from core/picture/layout (d3-force); edges and packets from core/picture/scene.
 */
import { type Point, type Size, compareNames } from "#viewer/core/base/index.ts";
import { CIRCLE_LIMIT, type Layout, type NodePair } from "#viewer/core/picture/layout/index.ts";
import {
  type ComposedScene,
  type PictureInput,
  type Scene,
  type Shown,
  createSceneComposer,
  layOut,
  linkUnder,
  nodeTowards,
  nodeUnder,
  springsOf,
  toWorld,
} from "#viewer/core/picture/scene/index.ts";
import type { Cluster } from "#viewer/core/cluster/index.ts";
import type { GraphSession } from "./graph-model.ts";
import type { Viewport } from "./viewport.ts";

/** The inputs of the picture that come from the browser rather than from the model. */
type StageSurroundings = Pick<
  PictureInput,
  "size" | "theme" | "reducedMotion" | "hovered" | "animatesSweeps"
>;

/** A session with what the stage needs to draw it: a layout, a camera and a scene composer. */
export interface StagedSession {
  readonly session: GraphSession;
  readonly layout: Layout;
  readonly viewport: Viewport;
  /** Advances the layout and the camera by `elapsedMs`, then composes the scene. */
  compose(shown: Shown, surroundings: StageSurroundings, elapsedMs: number): StagedFrame;
  /** Fits the camera to the cluster and closes gaps in the layout. */
  fit(): void;
  /** Pins a node. In a small cluster it pulls along the nodes that it is linked to. */
  pin(uuid: string, at: Point): void;
  /** Pins a node that is being dragged, and keeps the forces running until `layout.release`. */
  hold(uuid: string, at: Point): void;
  /** Whether the user has pinned a node or moved the camera. */
  isRearranged(): boolean;
  /** The uuid of the node at a point of the stage. */
  findNodeAt(at: Point): string | undefined;
  /** The ends of the link at a point of the stage. */
  findLinkAt(at: Point): NodePair | undefined;
  /** The next node in a direction; the first one if none is selected. */
  findNodeTowards(uuid: string | undefined, dx: number, dy: number): string | undefined;
  /** The first or the last node by name. */
  findNodeAtEnd(last: boolean): string | undefined;
  /** Converts a point of the stage to the layout's coordinates, undoing pan and zoom. */
  toWorld(at: Point, size: Size): Point;
}

export interface StagedFrame extends ComposedScene {
  /** What the scene was composed from. */
  readonly picture: PictureInput;
  /** True while the layout or the camera is still moving. */
  readonly isSettling: boolean;
}

const NO_KINDS: ReadonlySet<string> = new Set();

/** Prepares a session for drawing. */
export function stageSession(
  session: GraphSession,
  { layout, viewport }: Pick<StagedSession, "layout" | "viewport">,
): StagedSession {
  const compose = createSceneComposer(session.eventLog);
  // The scene and the cluster of the last frame.
  let scene: Scene | undefined;
  let cluster: Cluster | undefined;

  const findSprings = (): readonly NodePair[] =>
    scene === undefined || layout.count > CIRCLE_LIMIT ? [] : springsOf(scene, layout);

  return {
    session,
    layout,
    viewport,
    compose(shown, surroundings, elapsedMs) {
      const { size, reducedMotion } = surroundings;
      const isPaused = session.isPaused?.() ?? false;

      // Move the nodes and the camera.
      layout.resize(size);
      layOut(layout, shown);
      const areNodesMoving = layout.tick(reducedMotion ? Infinity : elapsedMs);
      const isCameraMoving = viewport.advance(layout, size, elapsedMs);

      // Gather all that the picture depends on.
      const picture: PictureInput = {
        ...surroundings,
        ...shown,
        layout,
        camera: viewport.camera,
        selected: shown.selected,
        hiddenKinds: shown.hiddenKinds ?? NO_KINDS,
        greyed: shown.greyed ?? false,
        isPaused,
        standsStill: isPaused || shown.step !== undefined,
        hasTimers: shown.timers?.hasRings ?? false,
      };

      const composed = compose(picture);
      scene = composed.scene;
      cluster = shown.cluster;
      return { ...composed, picture, isSettling: areNodesMoving || isCameraMoving };
    },
    fit() {
      viewport.fit();
      layout.closeGaps();
    },
    pin: (uuid, at) => layout.pin(uuid, at, findSprings()),
    hold: (uuid, at) => layout.hold(uuid, at, findSprings()),
    isRearranged: () => layout.pins.size > 0 || viewport.isMoved,
    findNodeAt(at) {
      const index = scene && nodeUnder(scene.nodes, at);
      return index === undefined ? undefined : layout.uuids[index];
    },
    findLinkAt(at) {
      const link = scene && linkUnder(scene, at);
      return link && [layout.uuids[link.from] ?? "", layout.uuids[link.to] ?? ""];
    },
    findNodeTowards(uuid, dx, dy) {
      const from = uuid === undefined ? undefined : layout.indexOf(uuid);
      if (from === undefined || scene === undefined) return layout.uuids[0];
      const next = nodeTowards(scene.nodes, from, dx, dy);
      return next === undefined ? uuid : layout.uuids[next];
    },
    findNodeAtEnd(last) {
      const sorted = [...(cluster?.nodes.values() ?? [])].toSorted((a, b) =>
        compareNames(a.commonName, b.commonName),
      );
      return sorted.at(last ? -1 : 0)?.uuid;
    },
    toWorld: (at, size) => toWorld(viewport.camera, size, at),
  };
}
