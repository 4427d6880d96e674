/** Shows the ring that expands around a new leader. The browser animates it, without repainting. */
import type { Instant } from "#viewer/core/base/index.ts";
import { type ComposedScene, SWEEP_MS, sweepLook } from "#viewer/core/picture/scene/index.ts";
import { PALETTES } from "#viewer/core/picture/theme/index.ts";

const AGES = [0, 0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0.875, 1];

export class SweepLayer {
  /** When the last ring has faded. */
  endsAt = 0;
  readonly #canvas: HTMLCanvasElement;
  readonly #rings = new Map<string, HTMLElement>();

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
  }

  /** Adds, moves and removes rings to match the scene. `scale` is CSS pixels per picture unit. */
  show({ scene, animatedSweeps }: ComposedScene, at: Instant, scale: number): void {
    for (const [key, ring] of this.#rings) {
      if (animatedSweeps.some((sweep) => sweep.key === key)) continue;
      this.#rings.delete(key);
      ring.remove();
    }

    this.endsAt = Math.max(0, ...animatedSweeps.map(({ age }) => at + (1 - age) * SWEEP_MS));
    for (const { key, x, y, age } of animatedSweeps) {
      const ring = this.#rings.get(key) ?? document.createElement("span");
      ring.style.translate = `${x * scale}px ${y * scale}px`;
      if (this.#rings.has(key)) continue;

      this.#rings.set(key, ring);
      const largest = sweepLook(scene.nodes.radius, 1).radius;
      ring.className = "stage-sweep";
      ring.style.color = PALETTES[scene.theme].status.leader;
      ring.style.setProperty("--reach", `${largest * scale}px`);
      this.#canvas.after(ring);

      const keyframes = AGES.map((each) => {
        const { radius, alpha } = sweepLook(scene.nodes.radius, each);
        return { transform: `scale(${radius / largest})`, opacity: alpha };
      });

      ring.animate(keyframes, SWEEP_MS).currentTime = age * SWEEP_MS;
    }
  }

  close(): void {
    for (const ring of this.#rings.values()) ring.remove();
  }
}
