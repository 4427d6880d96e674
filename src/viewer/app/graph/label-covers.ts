/**
 * Keeps texts readable while animated packets (flight-layer.ts) pass over the canvas. Each text in
 * their way gets a cover: a copy of its pixels, on a layer above the packets.
 */
import { CIRCLE_LIMIT } from "#viewer/core/picture/layout/index.ts";
import { type Scene, type SceneLabel, touches } from "#viewer/core/picture/scene/index.ts";
import type { ScenePainter } from "../paint/index.ts";

/**
 * Returns the texts that a packet may cross, which need a copy above the packets. Others are left
 * out, because each copy costs the compositor time in every frame.
 */
export function findTextsInTheWay(scene: Scene): readonly Pick<SceneLabel, "box">[] {
  // A copy of a node's ring would hide its election timer.
  const plates = scene.plates.filter(({ isOnNode }) => isOnNode !== true);
  const texts = [...scene.labels, ...plates, ...(scene.failing?.tags ?? [])];
  if (scene.nodes.count > CIRCLE_LIMIT) return texts;
  return texts.filter(({ box }) => scene.arrows.some(({ curve }) => touches(curve, box, 4)));
}

/** Copies labels onto a layer above the animated packets, so that they stay readable. */
export class LabelCovers {
  readonly #layer = document.createElement("div");
  readonly #covers: HTMLCanvasElement[] = [];

  /** `canvas` is the graph's canvas; the new layer fills the same parent. */
  constructor(canvas: HTMLCanvasElement) {
    this.#layer.setAttribute("aria-hidden", "true");
    this.#layer.style.pointerEvents = "none";
    canvas.parentElement?.append(this.#layer);
  }

  /** Replaces the copies with these labels, as they were last painted. */
  show(labels: readonly Pick<SceneLabel, "box">[], painter: ScenePainter): void {
    for (const cover of this.#covers.splice(labels.length)) cover.remove();

    for (const [index, { box }] of labels.entries()) {
      const cover = this.#covers[index] ?? document.createElement("canvas");
      this.#covers[index] = cover;
      painter.copy(box, cover);
      if (!cover.isConnected) this.#layer.append(cover);
    }
  }

  close(): void {
    this.#layer.remove();
  }
}
