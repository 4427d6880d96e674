/**
 * A client's box, for the graph, the playground and the lessons: what it asked, above what it was
 * told. An answer doesn't change its size.
 */
import type { Size } from "../../base/index.ts";
import { type TonedText, askedText, shortRequest, toldText, verbOf } from "../../clients/index.ts";
import type { ClientRequest } from "../../protocol/index.ts";
import type { Plate } from "../arrows/index.ts";
import { textWidth } from "../labels/index.ts";
import type { Pen } from "../pen/pen.ts";
import type { Palette } from "../theme/index.ts";

export interface ClientBox extends Size {
  /** All that the box says, before it is shortened to fit. */
  readonly text: string;
  readonly asked: readonly string[];
  readonly told: TonedText;
  /** The font size. */
  readonly size: number;
}

const SMALLEST_FONT = 11;
/** The height of a line, the room on both sides of it together, and the widths, in font sizes. */
const LINE = 1.15;
const PADDING = 0.6;
const NARROWEST = 7.6;
const WIDEST = { narrow: 11, wide: 18, brief: 11 };
/** A key or a value is shortened to between so many letters. */
const LETTERS = { most: 24, fewest: 3 };

/**
 * The box in the forms to try, best first. The brief one leaves out key and value, to spare a smaller
 * font. A serial number is never left out.
 */
export function clientBoxes(
  request: ClientRequest,
  largest: number,
  client = "client",
): readonly ClientBox[] {
  const sizes = [1, 0.8, 0.65].map((share) => Math.max(SMALLEST_FONT, Math.round(largest * share)));
  const forms: (keyof typeof WIDEST)[] = ["wide", "narrow"];
  if (request.serial === undefined) forms.push("brief");
  return [...new Set(sizes)].flatMap((size) =>
    forms.map((form) => clientBox(request, client, size, form)),
  );
}

function clientBox(
  request: ClientRequest,
  client: string,
  size: number,
  form: keyof typeof WIDEST,
): ClientBox {
  const linesOf = (each: ClientRequest): readonly string[] => {
    if (form === "narrow") return [`${client}:`, askedText(each)];
    return [`${client}: ${form === "brief" ? verbOf(each) : askedText(each)}`];
  };

  const widthOf = (each: ClientRequest): number =>
    Math.max(...linesOf(each).map((line) => textWidth(line, size))) + size * PADDING;
  const question = shortened(request, (each) => widthOf(each) <= size * WIDEST[form]);
  const width = Math.max(size * NARROWEST, widthOf(question)) | 1;
  const room = width - size * PADDING;
  const answer = shortened(request, (each) => textWidth(toldText(each).text, size, true) <= room);
  const asked = linesOf(question);

  return {
    text: `${client}: ${askedText(request)}, ${toldText(request).text}`,
    asked,
    told: toldText(answer),
    size,
    width,
    height: (size * ((asked.length + 1) * LINE + (form === "brief" ? 0.1 : PADDING))) | 1,
  };
}

/** Cuts the key and the value until the request fits, so that its verb and serial number stay. */
function shortened(request: ClientRequest, fits: (each: ClientRequest) => boolean): ClientRequest {
  let short = request;
  for (let letters = LETTERS.most; letters >= LETTERS.fewest && !fits(short); letters -= 1) {
    short = shortRequest(request, letters);
  }
  return short;
}

export function clientPlate(box: ClientBox, palette: Palette): Plate {
  const { text, asked, told, size, width, height } = box;
  const { ink, good, alarm, muted, surface } = palette;
  const color = { plain: ink, good, unsure: palette.text.leader, bad: alarm }[told.tone];
  const baseline = (line: number): number => size * ((line - asked.length / 2) * LINE + 0.35);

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

    const look = { anchor: "middle", maxWidth: width - size * PADDING } as const;
    const faint = { ...look, size, color: muted };
    for (const [i, line] of asked.entries()) pen.text(line, 0, baseline(i), faint);
    pen.text(told.text, 0, baseline(asked.length), { ...look, size, weight: 600, color });
  };

  return { text, width, height, key: `${size} ${width} ${height} ${text}`, paint };
}
