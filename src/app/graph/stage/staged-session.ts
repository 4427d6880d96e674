/**
 * Turns the store's state into a scene for each frame, and finds nodes in that scene. Positions
 * come from core/picture/layout (d3-force); edges and packets from core/picture/scene.
 */
import { type Instant, type Point, type Size, compareNames } from "../../../core/base/index.ts";
import { CIRCLE_LIMIT, type Layout, type NodePair } from "../../../core/picture/layout/index.ts";
import { picturedProblems } from "../../../core/picture/problems/pictured-problems.ts";
import {
  type ComposedScene,
  type PictureInput,
  type Scene,
  createSceneComposer,
  linkUnder,
  nodeTowards,
  nodeUnder,
  springsOf,
  toWorld,
} from "../../../core/picture/scene/index.ts";
import { type Session, type AppState, lastingProblems } from "../../store/index.ts";
import { layOutMoment } from "./moment.ts";
import type { Viewport } from "./viewport.ts";

type StageSurroundings = Pick<
  PictureInput,
  "size" | "theme" | "reducedMotion" | "hovered" | "animatesSweeps"
>;

export interface StagedSession {
  readonly session: Session;
  readonly layout: Layout;
  readonly viewport: Viewport;
  /** Advances the layout and the camera by `elapsedMs`, then composes the scene. */
  compose(state: AppState, surroundings: StageSurroundings, elapsedMs: number): StagedFrame;
  /** Whether the ongoing problems have changed since the last frame. */
  hasOtherProblems(state: AppState): boolean;
  /** Fits the camera to the cluster and closes gaps in the layout. */
  fit(): void;
  /** Pins a node. In a small cluster it pulls along the nodes that it is linked to. */
  pin(uuid: string, at: Point): void;
  /** Pins a node that is being dragged, and keeps the forces running until `layout.release`. */
  hold(uuid: string, at: Point): void;
  isRearranged(): boolean;
  nodeUnder(at: Point): string | undefined;
  linkUnder(at: Point): NodePair | undefined;
  /** The next node in a direction; the first one if none is selected. */
  nodeTowards(uuid: string | undefined, dx: number, dy: number): string | undefined;
  /** The first or the last node by name. */
  nodeAtEnd(state: AppState, last: boolean): string | undefined;
  worldOf(at: Point, size: Size): Point;
}

export interface StagedFrame extends ComposedScene {
  /** What the scene was composed from. */
  readonly picture: PictureInput;
  /** True while the layout or the camera is still moving. */
  readonly isSettling: boolean;
}

/** Prepares a session for drawing. */
export function stageSession(
  session: Session,
  { layout, viewport }: Pick<StagedSession, "layout" | "viewport">,
): StagedSession {
  const compose = createSceneComposer(session.eventLog);
  let scene: Scene | undefined;
  let lasting: ReturnType<typeof lastingProblems> | undefined;
  const links = (): readonly NodePair[] =>
    scene === undefined || layout.count > CIRCLE_LIMIT ? [] : springsOf(scene, layout);

  return {
    session,
    layout,
    viewport,
    compose(state, surroundings, elapsedMs) {
      const { size, reducedMotion } = surroundings;
      const isPaused = session.isPaused?.() ?? false;
      layout.resize(size);
      const moment = layOutMoment(layout, state);
      const isSpreading = layout.tick(reducedMotion ? Infinity : elapsedMs);
      const isGliding = viewport.advance(layout, size, elapsedMs);
      lasting = lastingProblems(state, moment.at);

      const picture: PictureInput = {
        ...surroundings,
        ...moment,
        layout,
        problems: moment.step ? undefined : picturedProblems(lasting),
        camera: viewport.camera,
        selected: state.selected,
        selectedLink: state.demo && !moment.step ? state.selectedLink?.ends : undefined,
        isAiming: state.demo !== undefined,
        hiddenKinds: state.hiddenKinds,
        isPaused,
        standsStill: isPaused || moment.step !== undefined,
        hasTimers: (session.timers?.byMember.size ?? 0) > 0,
      };

      const composed = compose(picture);
      scene = composed.scene;
      return { ...composed, picture, isSettling: isSpreading || isGliding };
    },
    hasOtherProblems: (state) => lastingProblems(state) !== lasting,
    fit() {
      viewport.fit();
      layout.closeUp();
    },
    pin: (uuid, at) => layout.pin(uuid, at, links()),
    hold: (uuid, at) => layout.hold(uuid, at, links()),
    isRearranged: () => layout.pins.size > 0 || viewport.isMoved,
    nodeUnder(at) {
      const index = scene && nodeUnder(scene.nodes, at);
      return index === undefined ? undefined : layout.uuids[index];
    },
    linkUnder(at) {
      const link = scene && linkUnder(scene, at);
      return link && [layout.uuids[link.from] ?? "", layout.uuids[link.to] ?? ""];
    },
    nodeTowards(uuid, dx, dy) {
      const from = uuid === undefined ? undefined : layout.indexOf(uuid);
      if (from === undefined || scene === undefined) return layout.uuids[0];
      const next = nodeTowards(scene.nodes, from, dx, dy);
      return next === undefined ? uuid : layout.uuids[next];
    },
    nodeAtEnd(state, last) {
      const sorted = [...state.cluster.nodes.values()].toSorted((a, b) =>
        compareNames(a.commonName, b.commonName),
      );
      return sorted.at(last ? -1 : 0)?.uuid;
    },
    worldOf: (at, size) => toWorld(viewport.camera, size, at),
  };
}

/** The fields of the store that affect the graph. */
const PICTURED = [
  "session",
  "cluster",
  "slowMotion",
  "simulation",
  "demo",
  "greyed",
  "isLastKnown",
  "selected",
  "selectedLink",
  "hiddenKinds",
  "theme",
  "stageOnly",
] as const satisfies readonly (keyof AppState)[];

/** Whether a store update needs a new frame. `drawnAt` is the instant that was last drawn. */
export function looksDifferent(
  state: AppState,
  before: AppState,
  drawnAt: Instant | undefined,
): boolean {
  return (
    PICTURED.some((key) => state[key] !== before[key]) ||
    state.time?.playing !== before.time?.playing ||
    // The playhead was moved.
    (state.time !== undefined && state.session?.playheadTime() !== drawnAt)
  );
}
