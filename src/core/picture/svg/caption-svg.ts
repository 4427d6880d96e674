/** Puts a caption below an SVG image. */
import { element, textElement } from "../diagram/index.ts";
import { PALETTES, type ThemeName } from "../theme/index.ts";
import { CAPTION_SIZE, CAPTION_WIDTH, type Caption, captionLayout } from "./caption.ts";

const FONT = "system-ui, -apple-system, 'Segoe UI', Roboto, 'Noto Sans', sans-serif";

export interface CaptionedImage {
  /** An `svg` element of that size. */
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}

/** What is read out of an image, its title and description, stays at the beginning of the file. */
export function withCaption(image: CaptionedImage, caption: Caption, theme: ThemeName): string {
  const { width, height, svg } = image;
  const { background, edge } = PALETTES[theme];
  const layout = captionLayout(caption, theme);
  const scale = width / CAPTION_WIDTH;
  const whole = height + layout.height * scale;
  const texts = layout.texts.map(({ x, y, text, isBold, color }) =>
    textElement("text", text, { x, y, fill: color, "font-weight": isBold ? 600 : undefined }),
  );
  const symbols = layout.symbols.map(
    ({ x, y, d, fill, stroke, strokeWidth, dash, scale: size = 1 }) =>
      element("path", {
        d,
        fill,
        stroke,
        "stroke-width": strokeWidth,
        "stroke-dasharray": dash?.join(" "),
        transform: `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${size.toFixed(2)})`,
      }),
  );
  const line = element("path", { d: `M0 0H${CAPTION_WIDTH}`, stroke: edge, "stroke-opacity": 0.3 });
  const place = `translate(0 ${height.toFixed(1)}) scale(${scale.toFixed(4)})`;
  const about = /^<svg[^>]*>\s*((?:<(title|desc)>[^<]*<\/\2>\s*)*)/.exec(svg)?.[1] ?? "";
  const attributes = {
    xmlns: "http://www.w3.org/2000/svg",
    width,
    height: whole,
    viewBox: `0 0 ${width.toFixed(1)} ${whole.toFixed(1)}`,
    role: "img",
    "font-family": FONT,
  };
  const inner = [
    about.trimEnd(),
    element("rect", { width: "100%", height: "100%", fill: background }),
    svg.replace(about, "").trimEnd(),
    element(
      "g",
      { class: "caption", transform: place, "font-size": CAPTION_SIZE },
      [line, ...texts, ...symbols].join(""),
    ),
  ];
  return `${element("svg", attributes, `\n${inner.join("\n")}\n`)}\n`;
}
