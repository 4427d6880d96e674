/** A QR code. It is black on white in every theme, because some cameras read no inverted one. */
import { generate } from "lean-qr/nano";

const COLORS = { on: [0, 0, 0], off: [255, 255, 255] } as const;

export function QrCode({ text }: { text: string }) {
  const draw = (canvas: HTMLCanvasElement | null): void => {
    if (canvas !== null) generate(text).toCanvas(canvas, COLORS);
  };

  return <canvas ref={draw} />;
}
