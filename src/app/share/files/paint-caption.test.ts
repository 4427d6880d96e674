import { describe, expect, test } from "vitest";
import { svgFile } from "../../../core/picture/pen/svg-pen.ts";
import { NODE_STATUSES, STATUS_STYLES } from "../../../core/picture/theme/index.ts";
import { CAPTION_WIDTH, type Caption, captionLayout } from "./paint-caption.ts";
import { withCaption } from "./image-file.ts";

const CAPTION: Caption = {
  title: "node-4 went down: no leader for 3.7 s",
  details: "14:31:49 UTC · pfsd-1",
  kinds: ["request-vote"],
};
const ABOUT = { title: "run", description: "d", background: "#fff" };
const IMAGE = svgFile({ ...ABOUT, size: { width: 656, height: 256 } }, () => undefined);

const textsOf = (caption: Caption): readonly string[] =>
  captionLayout(caption).texts.map(({ text }) => text);

describe("the caption of an image", () => {
  test("says title, time of day, cluster, and what the symbols mean", () => {
    expect(textsOf(CAPTION)).toEqual([CAPTION.title, CAPTION.details, "request-vote"]);
    expect(captionLayout(CAPTION).symbols).toHaveLength(1);
  });

  test("explains each role, but a film keeps its height", () => {
    const all = { ...CAPTION, roles: NODE_STATUSES };
    expect(textsOf(all).slice(3)).toEqual(NODE_STATUSES.map((role) => STATUS_STYLES[role].text));
    const film = { ...all, isFilm: true } as const;
    const { height } = captionLayout({ ...film, roles: ["leader"] });
    expect(captionLayout(film).height).toBe(height);
  });

  test("breaks a long title into two lines, and cuts a longer one", () => {
    const title = "node-4 went down, and nobody knows for how long that had been expected";
    const [first = "", second = ""] = textsOf({ ...CAPTION, title });
    expect(`${first} ${second}`).toBe(title);
    const [, cut = ""] = textsOf({ ...CAPTION, title: title.repeat(9) });
    expect(cut).toMatch(/…$/);
  });

  test("names no more kinds than there is room for", () => {
    const kinds = Array.from({ length: 50 }, (_, n) => `kind-of-message-${n}`);
    const { texts, symbols } = captionLayout({ ...CAPTION, kinds });
    expect(symbols.length).toBeLessThan(4);
    for (const { x } of texts) expect(x).toBeLessThan(CAPTION_WIDTH);
  });

  test("is text in an SVG file, whatever it is, and the file says first what it shows", () => {
    const title = `<script>alert("1")</script>&\u202e`;
    const svg = withCaption(IMAGE, { ...CAPTION, title }, "light");
    for (const sign of ["<script", "\u202e"]) expect(svg).not.toContain(sign);
    expect(svg).toContain("&lt;script&gt;");
    expect(svg).toMatch(/^<svg[^>]*>\s*<title>run<\/title>\s*<desc>d<\/desc>/);
    expect(svg.match(/<title>/g)).toHaveLength(1);
    expect(svg).toContain('viewBox="0 0 656 336"');
  });
});
