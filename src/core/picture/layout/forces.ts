/**
 * Moves the nodes by d3-force's forces, step by step: each is pulled to its place on a ring. d3's
 * own simulation is left out: it brings a timer and events that we would have to stop.
 */
import { type Force, type SimulationNodeDatum, forceX, forceY } from "d3-force";
import type { Place } from "./room.ts";

export interface ForceNode extends SimulationNodeDatum {
  readonly uuid: string;
  x: number;
  y: number;
  radius: number;
  place: Place;
}

/** The share of a velocity that a step keeps. */
const DAMPING = 0.4;
/** With this damping a node comes to its place as fast as it can without passing it. */
const STRENGTH = (1 - Math.sqrt(DAMPING)) ** 2 / DAMPING;

const noRandom = (): number => 0;

/** Edges exert no force: traffic must not move the nodes. */
export class ForceField {
  #data: readonly ForceNode[] = [];
  readonly #forces: readonly Force<ForceNode, never>[] = [
    forceX<ForceNode>(({ place }) => place.x).strength(STRENGTH),
    forceY<ForceNode>(({ place }) => place.y).strength(STRENGTH),
  ];

  /** Reads the places again, too. */
  set(data: ForceNode[]): void {
    this.#data = data;
    for (const datum of data) {
      datum.vx ??= 0;
      datum.vy ??= 0;
    }
    for (const force of this.#forces) force.initialize?.(data, noRandom);
  }

  /** Moves every node without `fx` and `fy`. */
  step(): void {
    for (const force of this.#forces) force(1);
    for (const datum of this.#data) {
      datum.vx = (datum.vx ?? 0) * DAMPING;
      datum.vy = (datum.vy ?? 0) * DAMPING;
      datum.radius += (datum.place.radius - datum.radius) * (1 - DAMPING) * 0.5;
      if (datum.fx != null) continue;
      datum.x += datum.vx;
      datum.y += datum.vy;
    }
  }

  /** Puts every node at its place. */
  finish(): void {
    for (const datum of this.#data) {
      datum.radius = datum.place.radius;
      [datum.vx, datum.vy] = [0, 0];
      if (datum.fx == null) ({ x: datum.x, y: datum.y } = datum.place);
    }
  }
}
