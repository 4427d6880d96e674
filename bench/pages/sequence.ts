/** Our diagram, its window moving in every frame. */
import { SequencePainter } from "#workbench/app/sequence/canvas/index.ts";
import { SIZE, sequenceScene, windowOf } from "./sequence-scene.ts";

const { composer, inputAt, last } = sequenceScene();
const canvas = document.createElement("canvas");
document.querySelector("#stage")?.append(canvas);
const painter = new SequencePainter(canvas, composer);
painter.resize(SIZE.width, SIZE.height, 1);
window.bench = { frames: 0, drawn: 0, mainMs: 0 };

function frame(): void {
  const { from, span } = windowOf(window.bench.frames, last);
  const { events } = painter.paint(inputAt(from, span), { theme: "dark", greyed: false });
  window.bench.frames += 1;
  window.bench.drawn += events;
  requestAnimationFrame(frame);
}
requestAnimationFrame(frame);
