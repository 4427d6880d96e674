/** Copies of the names above the flying packets, which pass under them. */
import type { SceneLabel } from "../../../core/picture/scene/index.ts";
import type { ScenePainter } from "../paint/index.ts";

export class NameCovers {
  readonly #layer = document.createElement("div");
  readonly #covers: HTMLCanvasElement[] = [];

  /** `canvas`: the one with the names; both layers fill its parent. */
  constructor(canvas: HTMLCanvasElement) {
    this.#layer.setAttribute("aria-hidden", "true");
    this.#layer.style.pointerEvents = "none";
    canvas.parentElement?.append(this.#layer);
  }

  /** Covers these names, as they were last painted, and no others. */
  show(labels: readonly SceneLabel[], painter: ScenePainter): void {
    for (const cover of this.#covers.splice(labels.length)) cover.remove();
    for (const [index, { box }] of labels.entries()) {
      const cover = (this.#covers[index] ??= document.createElement("canvas"));
      painter.copy(box, cover);
      if (!cover.isConnected) this.#layer.append(cover);
    }
  }

  close(): void {
    this.#layer.remove();
  }
}
