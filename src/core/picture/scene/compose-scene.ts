/**
 * Composes the scene of the graph from timeline, instant, positions and selection. It keeps only
 * caches: what does not change between frames is not computed again.
 */
import { type Instant, type Point, type Size, instant } from "../../base/index.ts";
import { type Camera, toScreen } from "./camera.ts";
import type { Layout } from "../layout/index.ts";
import type { ElectionStep } from "../../history/replay/election-replay.ts";
import type { Cluster } from "../../stream/cluster/index.ts";
import type { Timeline } from "../../stream/timeline/index.ts";
import { composeEdges, createNodePairs } from "./compose-edges.ts";
import { type ProblemLine, composeLabels } from "./compose-labels.ts";
import { composeNodes } from "./compose-nodes.ts";
import { REFUSED_VOTE_KIND, composePackets } from "./compose-packets.ts";
import { type Flight, flightsOf } from "./flights.ts";
import { LostPackets } from "./lost-packets.ts";
import { PacketsInFlight } from "./packets-in-flight.ts";
import { createPacketPaths, updatePacketPaths } from "./packet-paths.ts";
import { type ThemeName, REFUSED_VOTE } from "../theme/index.ts";
import { createTransientEffects } from "./transient-effects.ts";
import { type FailingLinks, type Scene, createScene } from "./scene.ts";

export interface PictureInput {
  readonly cluster: Cluster;
  readonly layout: Layout;
  readonly at: Instant;
  readonly camera: Camera;
  readonly size: Size;
  readonly theme: ThemeName;
  /** The data is out of date and must not look live. */
  readonly greyed: boolean;
  /** No message confirms the roles any more: their labels say so before the picture is greyed. */
  readonly isLastKnown?: boolean;
  readonly selected: string | undefined;
  readonly hovered: string | undefined;
  readonly hiddenKinds: ReadonlySet<string>;
  /** Packets stay at the middle of their path. */
  readonly reducedMotion: boolean;
  /** Labels have no role, except on a hindered node. */
  readonly hasNamesOnly?: boolean;
  /** The clock is paused: every change must be drawn at once. */
  readonly isPaused?: boolean;
  /** For a picture that stands still: the ring around a new leader would look like a status. */
  readonly hidesSweeps?: boolean;
  /** Those that last at this instant; the same object until they change. */
  readonly problems?: PicturedProblems | undefined;
  /** Slow motion: only this exchange is drawn. `cluster` must be that of the step. */
  readonly step?: ElectionStep | undefined;
}

/** `picture/problems` makes these, and is loaded only for a source that reports any. */
export interface PicturedProblems {
  /** By uuid. */
  readonly lines: ReadonlyMap<string, ProblemLine>;
  /** The scene has its nodes and their names. */
  composeLinks(scene: Scene, picture: PictureInput): FailingLinks | undefined;
}

export interface ComposedScene {
  readonly scene: Scene;
  /** Something under the packets has changed. */
  readonly backdropChanged: boolean;
  /** Packets are in flight or effects are running: the next frame will differ. */
  readonly isMoving: boolean;
  readonly hasEffects: boolean;
  /** The packets as flights, for whoever moves them without composing a scene for each frame. */
  flights(): readonly Flight[];
  /** If nothing moves: the next instant at which the scene changes as time passes. */
  readonly nextChangeAt: Instant;
}

/** Flows are measured this often: they would flicker with every packet. */
const FLOW_MS = 250;

/** One composer serves one timeline. */
export function createSceneComposer(timeline: Timeline): (picture: PictureInput) => ComposedScene {
  const composer = new SceneComposer(timeline);
  return (picture) => composer.compose(picture);
}

class SceneComposer {
  readonly #timeline: Timeline;
  readonly #scene = createScene();
  readonly #packetsInFlight = new PacketsInFlight();
  readonly #lostPackets = new LostPackets();
  readonly #pairs = createNodePairs();
  readonly #effects = createTransientEffects();
  #paths = createPacketPaths(0);
  #hidden = new Uint8Array(0);
  /** The index of each drawn node, by the number of its uuid; -1 for others. */
  #nodeIndexOf = new Int32Array(0);
  #last: PictureInput | undefined;
  #lastLayout = -1;
  #lastUuids: readonly string[] = [];
  #lastEdges = -1;
  #lastRecord = -1;
  /** When the next edge disappears, a flow changes, a label counts on, a cross disappears. */
  #fadesAt = 0;
  #flowsAt = 0;
  #labelsAt = 0;
  #crossesAt = Infinity;
  #hasFlow = false;
  /** The number of effects in the last frame. */
  #lastEffectCount = 0;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#scene.kindName = (kind) =>
      kind === REFUSED_VOTE_KIND ? REFUSED_VOTE : timeline.kinds.textOf(kind);
  }

  compose(picture: PictureInput): ComposedScene {
    const scene = this.#scene;
    const { edges } = this.#timeline.traffic;
    scene.size = picture.size;
    scene.theme = picture.theme;
    scene.greyed = picture.greyed;
    this.#effects.read(this.#timeline);
    this.#setHidden(picture.hiddenKinds);
    const isRenamed =
      this.#setNodeIndexes(picture.layout) || picture.cluster !== this.#last?.cluster;
    const hasNewEdges = edges.source.length !== this.#lastEdges;
    const isStill = !isRenamed && !hasNewEdges && this.#isStill(picture);
    if (!isStill) this.#composeGround(picture, isRenamed);
    // A wire that disappeared comes back with the next message.
    const isCarrying = this.#timeline.next !== this.#lastRecord && this.#hasDarkEdges();
    composePackets(scene, this.#packetsInFlight, {
      timeline: this.#timeline,
      at: picture.at,
      paths: this.#paths,
      hidden: this.#hidden,
      areFixed: picture.reducedMotion,
    });
    const effects = this.#composeEffects(picture);
    // While the clock is paused, effects do not change.
    const effectsDiffer =
      effects !== this.#lastEffectCount || (effects > 0 && picture.at !== this.#last?.at);
    const edgesDiffer =
      (!isStill || isCarrying || this.#isDue(picture)) && this.#composeEdges(picture);
    const crossesDiffer = this.#composeCrosses(picture.at);
    const backdropChanged = !isStill || edgesDiffer || effectsDiffer || crossesDiffer;
    this.#last = picture;
    this.#lastLayout = picture.layout.version;
    this.#lastEdges = edges.source.length;
    this.#lastRecord = this.#timeline.next;
    this.#lastEffectCount = effects;
    return {
      scene,
      backdropChanged,
      isMoving: scene.inFlight > 0 || effects > 0,
      hasEffects: effects > 0,
      flights: () =>
        flightsOf(scene, this.#timeline, this.#paths, this.#packetsInFlight, picture.reducedMotion),
      // A flow must disappear when its last packet has landed, even if no edge fades then.
      nextChangeAt: instant(
        Math.min(
          this.#fadesAt,
          this.#hasFlow ? this.#flowsAt : Infinity,
          this.#labelsAt,
          this.#crossesAt,
          this.#packetsInFlight.nextDepartureAt,
        ),
      ),
    };
  }

  #setHidden(kinds: ReadonlySet<string>): void {
    const { size } = this.#timeline.kinds;
    if (this.#last?.hiddenKinds === kinds && this.#hidden.length === size) return;
    this.#hidden = new Uint8Array(size);
    for (let kind = 0; kind < size; kind++) {
      if (kinds.has(this.#timeline.kinds.textOf(kind))) this.#hidden[kind] = 1;
    }
  }

  /** True when the set of drawn nodes has changed. */
  #setNodeIndexes(layout: Layout): boolean {
    const { uuids } = this.#timeline;
    if (this.#nodeIndexOf.length === uuids.size && this.#lastUuids === layout.uuids) return false;
    this.#nodeIndexOf = new Int32Array(uuids.size);
    for (let id = 0; id < uuids.size; id++) {
      this.#nodeIndexOf[id] = layout.indexOf(uuids.textOf(id)) ?? -1;
    }
    this.#lastUuids = layout.uuids;
    return true;
  }

  #isStill(picture: PictureInput): boolean {
    const last = this.#last;
    return (
      last !== undefined &&
      picture.camera === last.camera &&
      picture.size === last.size &&
      picture.theme === last.theme &&
      picture.greyed === last.greyed &&
      picture.isLastKnown === last.isLastKnown &&
      picture.problems === last.problems &&
      picture.selected === last.selected &&
      picture.hovered === last.hovered &&
      picture.reducedMotion === last.reducedMotion &&
      picture.layout.version === this.#lastLayout &&
      picture.at < this.#labelsAt &&
      // When time runs backwards, a label counts down.
      (this.#labelsAt === Infinity || picture.at >= last.at)
    );
  }

  #hasDarkEdges(): boolean {
    return this.#scene.edges.count < this.#pairs.a.length;
  }

  #composeGround(picture: PictureInput, isRenamed: boolean): void {
    const { edges } = this.#timeline.traffic;
    const { camera, size, layout } = picture;
    composeNodes(this.#scene, picture, isRenamed);
    this.#scene.orbits = layout.orbits.map(({ radiusX, radiusY, ...at }) => ({
      ...toScreen(camera, size, at),
      radiusX: radiusX * camera.scale,
      radiusY: radiusY * camera.scale,
    }));
    const middle = this.#scene.orbits[0] ?? toScreen(camera, size, { x: 0, y: 0 });
    this.#labelsAt = composeLabels(this.#scene, picture, camera.scale, middle);
    this.#scene.failing = picture.problems?.composeLinks(this.#scene, picture);
    this.#pairs.update(edges);
    if (this.#paths.visible.length < edges.source.length) {
      const { version } = this.#paths;
      this.#paths = { ...createPacketPaths(edges.source.length * 2), version: version + 1 };
    }
    updatePacketPaths(this.#paths, edges, this.#scene.nodes, this.#nodeIndexOf);
  }

  /** True when other messages are crossed out. */
  #composeCrosses(at: Instant): boolean {
    this.#lostPackets.read(this.#timeline);
    const { crosses: before } = this.#scene;
    const { crosses, nextAt } = this.#lostPackets.crossesAt(at, this.#paths, this.#hidden);
    this.#scene.crosses = crosses;
    this.#crossesAt = nextAt;
    return (
      crosses.length !== before.length ||
      crosses.some(({ since, x }, i) => since !== before[i]?.since || x !== before[i].x)
    );
  }

  /** Returns the number of running effects. */
  #composeEffects({ at, camera, size, layout, reducedMotion, hidesSweeps }: PictureInput): number {
    const positionOf = (uuid: string): Point | undefined => {
      const world = layout.positionOf(uuid);
      return world && toScreen(camera, size, world);
    };
    const scene = this.#scene;
    scene.sweeps = reducedMotion || hidesSweeps ? [] : this.#effects.sweeps(at, positionOf);
    scene.departures = this.#effects.departures(at, positionOf);
    return scene.sweeps.length + scene.departures.length;
  }

  #isDue({ at, isPaused }: PictureInput): boolean {
    return (
      at >= this.#fadesAt ||
      at >= this.#flowsAt ||
      // Backwards in time edges get stronger again.
      at < (this.#last?.at ?? 0) ||
      (isPaused === true && at !== this.#last?.at)
    );
  }

  /** True when the edges look different. */
  #composeEdges({ at }: PictureInput): boolean {
    const before = edgeSignature(this.#scene);
    this.#fadesAt = composeEdges(this.#scene, {
      timeline: this.#timeline,
      at,
      pairs: this.#pairs,
      nodeIndexOf: this.#nodeIndexOf,
      flights: this.#packetsInFlight,
    });
    this.#flowsAt = at + FLOW_MS;
    const { flow, count } = this.#scene.edges;
    this.#hasFlow = flow.subarray(0, count).some((width) => width > 0);
    return edgeSignature(this.#scene) !== before;
  }
}

/** A hash of everything that is visible of the edges. */
function edgeSignature({ edges }: Scene): number {
  let hash = edges.count;
  for (let i = 0; i < edges.count; i++) {
    hash = Math.imul(hash ^ (edges.level[i] ?? 0), 0x01000193);
    hash = Math.imul(hash ^ (edges.flow[i] ?? 0), 0x01000193);
    hash = Math.imul(hash ^ (edges.from[i] ?? 0), 0x01000193);
    hash = Math.imul(hash ^ (edges.to[i] ?? 0), 0x01000193);
  }
  return hash;
}
