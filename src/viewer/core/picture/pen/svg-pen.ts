/** The pen that writes SVG files. It escapes every text and attribute. */
import type { Point, Size } from "../../base/index.ts";
import { FONT } from "../theme/index.ts";
import type { Look, Pen, PenGroup, TextLook, Trace } from "./pen.ts";

interface SvgImage {
  readonly size: Size;
  readonly background: string;
  /**
   * The image's title and description. Screen readers read both, and image viewers show the title.
   */
  readonly title: string;
  readonly description: string;
}

export function svgFile(image: SvgImage, paint: (pen: Pen) => void): string {
  const about = [
    element("title", {}, escaped(image.title)),
    element("desc", {}, escaped(image.description)),
    element("rect", { width: "100%", height: "100%", fill: image.background }),
  ];
  return fileOf(image.size, about.join("\n"), paint);
}

/** The size of an image that `svgFile` wrote. */
export function sizeOfSvg(svg: string): Size {
  const [, width, height] = /viewBox="0 0 ([\d.]+) ([\d.]+)"/.exec(svg) ?? [];
  return { width: Number(width), height: Number(height) };
}

/** Gives an image that `svgFile` wrote a larger size, and paints on top of it. */
export function extendedSvg(svg: string, size: Size, paint: (pen: Pen) => void): string {
  return fileOf(size, svg.slice(svg.indexOf(">") + 1, svg.lastIndexOf("</svg>")).trim(), paint);
}

function fileOf({ width, height }: Size, beginning: string, paint: (pen: Pen) => void): string {
  const pen = new SvgPen();
  paint(pen);

  const attributes = {
    xmlns: "http://www.w3.org/2000/svg",
    width,
    height,
    viewBox: `0 0 ${numbers(width, height)}`,
    role: "img",
    "font-family": FONT,
  };

  return `${element("svg", attributes, `\n${beginning}\n${pen.elements.join("\n")}\n`)}\n`;
}

class SvgPen implements Pen {
  elements: string[] = [];

  path(shape: string | Trace, look: Look): void {
    const d = typeof shape === "string" ? shape : traced(shape);
    if (d === "") return;

    const stroke = look.stroke !== undefined && {
      stroke: look.stroke,
      "stroke-width": look.width,
      "stroke-opacity": unless(1, look.strokeAlpha),
      "stroke-dasharray": unless("", numbers(...(look.dash ?? []))),
      "stroke-linecap": unless("butt", look.cap),
      "stroke-linejoin": unless("miter", look.join),
    };

    const fill = { fill: look.fill ?? "none", "fill-opacity": unless(1, look.fillAlpha) };
    this.elements.push(element("path", { class: look.name, d, ...fill, ...stroke }));
  }

  rect({ x, y, width, height }: Point & Size, fill: string, alpha?: number, rx?: number): void {
    this.elements.push(element("rect", { x, y, width, height, rx, fill, "fill-opacity": alpha }));
  }

  text(text: string, x: number, y: number, look: TextLook): void {
    const { size, halo } = look;
    const attributes = {
      x,
      // Centre the text by moving its baseline, because many programs ignore `dominant-baseline`.
      y: look.isCentered === true ? y + size / 3 : y,
      fill: look.color,
      "font-size": size,
      "font-weight": unless(400, look.weight),
      "text-anchor": unless("start", look.anchor),
      ...(halo && {
        stroke: halo.color,
        "stroke-width": halo.width,
        "stroke-linejoin": "round",
        "paint-order": "stroke",
      }),
    };

    this.elements.push(element("text", attributes, escaped(text)));
  }

  group({ x = 0, y = 0, scale = 1, clip, name, title }: PenGroup, paint: () => void): void {
    const outer = this.elements;
    this.elements = title === undefined ? [] : [element("title", {}, escaped(title))];
    paint();
    const moved = x === 0 && y === 0 ? "" : `translate(${numbers(x, y)})`;
    const scaled = scale === 1 ? "" : ` scale(${scale.toFixed(4)})`;

    // The clip path's id is made of its rectangle, so that ids don't clash when several images
    // share a page.
    const id =
      clip && `clip ${numbers(clip.x, clip.y, clip.width, clip.height)}`.replaceAll(" ", "_");
    if (clip !== undefined) outer.push(element("clipPath", { id }, element("rect", { ...clip })));
    const transform = unless("", (moved + scaled).trim());
    const attributes = { class: name, transform, "clip-path": id && `url(#${id})` };
    outer.push(element("g", attributes, this.elements.join("")));
    this.elements = outer;
  }
}

function traced(trace: Trace): string {
  let d = "";
  trace({
    moveTo(x, y) {
      d += `M${numbers(x, y)}`;
    },
    lineTo(x, y) {
      d += `L${numbers(x, y)}`;
    },
    curveTo(...points) {
      d += `C${numbers(...points)}`;
    },
    close() {
      d += "Z";
    },
    circle(x, y, radius) {
      const halfTo = (endX: number): string => `A${numbers(radius, radius, 0, 1, 1, endX, y)}`;
      d += `M${numbers(x + radius, y)}${halfTo(x - radius)}${halfTo(x + radius)}Z`;
    },
  });

  return d;
}

/** Leaves out an attribute that has its default value. */
function unless<Value>(usual: Value, value: Value | undefined): Value | undefined {
  return value === usual ? undefined : value;
}

function numbers(...values: readonly number[]): string {
  return values
    .map((value) => (Number.isFinite(value) ? Math.round(value * 100) / 100 : 0))
    .join(" ");
}

/** Writes an XML element. Attributes are escaped here, but `inner` must already be XML. */
function element(
  name: string,
  attributes: Readonly<Record<string, string | number | undefined>>,
  inner = "",
): string {
  const list = Object.entries(attributes).map(([key, value]) => {
    if (value === undefined) return "";
    return ` ${key}="${typeof value === "number" ? numbers(value) : escaped(value)}"`;
  });
  const head = `<${name}${list.join("")}`;
  return inner === "" ? `${head}/>` : `${head}>${inner}</${name}>`;
}

const ENTITIES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};
/** Characters that XML 1.0 does not allow in any form. */
const FORBIDDEN = /[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

function escaped(text: string): string {
  return text.replace(FORBIDDEN, "\u{fffd}").replace(/[&<>"']/g, (sign) => ENTITIES[sign] ?? "");
}
