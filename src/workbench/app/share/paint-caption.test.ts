import { describe, expect, test } from "vitest";
import { svgFile } from "#viewer/core/picture/pen/svg-pen.ts";
import { CAPTION_WIDTH, type ImageCaption, captionLayout } from "./paint-caption.ts";
import { withCaption } from "./image-file.ts";

const CAPTION: ImageCaption = {
  title: "node-4 went down: no leader for 3.7 s",
  details: "14:31:49 UTC · pfsd-1",
  legend: [{ type: "kind", kind: "request-vote", text: "request-vote" }],
};
const ABOUT = { title: "run", description: "d", background: "#fff" };
const IMAGE = svgFile({ ...ABOUT, size: { width: CAPTION_WIDTH, height: 256 } }, () => undefined);

const textsOf = (caption: ImageCaption): readonly string[] =>
  captionLayout(caption).texts.map(({ text }) => text);

describe("the caption of an image", () => {
  test("says title, time of day, cluster, and what the symbols mean", () => {
    expect(textsOf(CAPTION)).toEqual([CAPTION.title, CAPTION.details, "request-vote"]);
    expect(captionLayout(CAPTION).symbols).toHaveLength(1);
  });

  const sentence = "node-4 went down, and nobody knows for how long that had been expected.";
  const legend = Array.from({ length: 30 }, () => CAPTION.legend).flat();

  test("keeps its height in a film", () => {
    const film = { ...CAPTION, isFilm: true } as const;
    const { height } = captionLayout({ ...film, state: "", legend: [] });
    expect(captionLayout({ ...film, state: sentence.repeat(9), legend }).height).toBe(height);
  });

  test("wraps a long title and a long reason, and cuts an endless title", () => {
    const long = `${sentence} ${sentence}`;
    const lines = textsOf({ ...CAPTION, title: long, state: long }).slice(0, 4);
    expect(lines.join(" ")).toBe(`${long} ${long}`);
    expect(textsOf({ ...CAPTION, title: sentence.repeat(9) })[2]).toMatch(/…$/);
  });

  test("wraps a long legend", () => {
    const { texts, symbols } = captionLayout({ ...CAPTION, legend });
    expect(symbols).toHaveLength(legend.length);
    for (const { x } of texts) expect(x).toBeLessThan(CAPTION_WIDTH - 100);
  });

  test("is text in an SVG file, whatever it is, and the file says first what it shows", () => {
    const title = `<script>alert("1")</script>&\u202e`;
    const svg = withCaption(IMAGE, { ...CAPTION, title }, "light");
    for (const sign of ["<script", "\u202e"]) expect(svg).not.toContain(sign);
    expect(svg).toContain("&lt;script&gt;");
    expect(svg).toMatch(/^<svg[^>]*>\s*<title>run<\/title>\s*<desc>d<\/desc>/);
    expect(svg.match(/<title>/g)).toHaveLength(1);
    expect(svg).toContain('viewBox="0 0 1120 353"');
  });
});
