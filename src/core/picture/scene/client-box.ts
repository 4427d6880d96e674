/** A client's box: what it asked, above what it was told. An answer doesn't change its size. */
import { askedText, toldText } from "../../stream/clients/index.ts";
import type { ClientRequest } from "../../stream/protocol/index.ts";
import type { Plate } from "../arrows/index.ts";
import { detailSizeOf, nameSizeFor } from "../labels/index.ts";
import type { Pen } from "../pen/pen.ts";
import { PALETTES, type Palette } from "../theme/index.ts";
import type { Scene } from "./scene.ts";

const SMALLEST_FONT = 11;
/** The height of a line, in font sizes. */
const LINE = 1.15;

/** The box in the forms to try, best first. Each size has a wide form and a narrow one. */
export function clientBoxes(request: ClientRequest, { nodes, theme }: Scene): readonly Plate[] {
  const largest = detailSizeOf(nameSizeFor(nodes.radius));
  const sizes = [1, 0.8, 0.65].map((share) => Math.max(SMALLEST_FONT, Math.round(largest * share)));
  return [...new Set(sizes)].flatMap((size) =>
    [false, true].map((isNarrow) => clientBox(request, size, isNarrow, PALETTES[theme])),
  );
}

function clientBox(
  request: ClientRequest,
  size: number,
  isNarrow: boolean,
  palette: Palette,
): Plate {
  const words = ["client:", askedText(request)];
  const lines = isNarrow ? words : [words.join(" ")];
  const told = toldText(request);
  const { ink, good, alarm, muted, surface } = palette;
  const color = { plain: ink, good, unsure: palette.text.leader, bad: alarm }[told.tone];
  const width = (size * (isNarrow ? 6.8 : 9.6)) | 1;
  const height = (size * (2.15 + lines.length * LINE)) | 1;
  const paint = (pen: Pen): void => {
    const x = -width / 2;
    const y = -height / 2;
    pen.rect({ x, y, width, height }, ink, 1, size / 2);
    pen.rect(
      { x: x + 1, y: y + 1, width: width - 2, height: height - 2 },
      surface,
      1,
      size / 2 - 1,
    );
    const look = { anchor: "middle", maxWidth: width - size * 0.6 } as const;
    const small = { ...look, size: Math.max(SMALLEST_FONT, size * 0.88), color: muted };
    for (const [i, line] of lines.entries()) pen.text(line, 0, y + size * (1.3 + i * LINE), small);
    pen.text(told.text, 0, -y - size * 0.65, { ...look, size: size * 1.1, weight: 600, color });
  };
  const text = `${words.join(" ")}, ${told.text}`;
  return { text, width, height, key: `${size} ${width} ${text}`, paint };
}
