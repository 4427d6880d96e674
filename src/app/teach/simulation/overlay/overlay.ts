/** The overlay of a simulation: timers, votes, terms, cuts and the selected message. */
import { type Instant, type Point, instant } from "../../../../core/base/index.ts";
import type { SceneNodes } from "../../../../core/picture/scene/index.ts";
import type { MountOverlay, Overlay, OverlayFrame } from "../../../graph/stage/index.ts";
import type { SimulationView } from "../../simulation-view.ts";
import { composeOverlay, createOverlayScene } from "./compose-overlay.ts";
import { drawOverlay } from "./draw-overlay.ts";
import { messageAt, messagePosition } from "./message-positions.ts";

/** `view` returns the current state of the simulation. */
export function overlayOf(view: () => SimulationView | undefined): MountOverlay {
  return (host) => new CanvasOverlay(host, view);
}

class CanvasOverlay implements Overlay {
  readonly #canvas = document.createElement("canvas");
  readonly #context = this.#canvas.getContext("2d");
  readonly #view: () => SimulationView | undefined;
  readonly #scene = createOverlayScene();
  #nodes: SceneNodes | undefined;
  #at: Instant = instant(0);
  #uuids: readonly string[] = [];
  #indexes: ReadonlyMap<string, number> = new Map();

  constructor(host: HTMLElement, view: () => SimulationView | undefined) {
    this.#view = view;
    this.#canvas.className = "overlay";
    this.#canvas.setAttribute("aria-hidden", "true");
    host.querySelector("canvas")?.after(this.#canvas);
  }

  draw({ scene, uuids, at, pixelRatio }: OverlayFrame): boolean {
    const view = this.#view();
    this.#setIndexes(uuids);
    this.#nodes = scene.nodes;
    this.#at = at;
    const context = this.#context;
    if (context === null) return false;
    const width = Math.max(1, Math.round(scene.size.width * pixelRatio));
    const height = Math.max(1, Math.round(scene.size.height * pixelRatio));
    if (this.#canvas.width !== width) this.#canvas.width = width;
    if (this.#canvas.height !== height) this.#canvas.height = height;
    context.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
    context.clearRect(0, 0, scene.size.width, scene.size.height);
    if (view === undefined) return false;
    const where = { nodes: scene.nodes, nodeIndexOf: this.#nodeIndexOf, at };
    composeOverlay(this.#scene, { state: view.state, ...where });
    const chosen = view.state.inFlight.find(({ id }) => id === view.chosenMessage);
    this.#scene.chosen = chosen && messagePosition(chosen, where);
    drawOverlay(context, this.#scene, scene.theme);
    return view.state.nodes.some(({ timer }) => timer !== undefined);
  }

  messageUnder(point: Point): number | undefined {
    const nodes = this.#nodes;
    const view = this.#view();
    if (nodes === undefined || view === undefined) return undefined;
    const where = { nodes, nodeIndexOf: this.#nodeIndexOf, at: this.#at };
    return messageAt(view.state.inFlight, point, where);
  }

  close(): void {
    this.#canvas.remove();
  }

  readonly #nodeIndexOf = (uuid: string): number | undefined => this.#indexes.get(uuid);

  #setIndexes(uuids: readonly string[]): void {
    if (uuids === this.#uuids) return;
    this.#uuids = uuids;
    this.#indexes = new Map(uuids.map((uuid, index) => [uuid, index]));
  }
}
