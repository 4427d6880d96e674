import { describe, expect, test } from "vitest";
import { NODE_STATUSES, STATUS_STYLES } from "../theme/index.ts";
import { CAPTION_WIDTH, type Caption, captionLayout } from "./caption.ts";
import { withCaption } from "./caption-svg.ts";

const CAPTION: Caption = {
  title: "node-4 went down: no leader for 3.7 s",
  details: "14:31:49 UTC · pfsd-1",
  kinds: ["request-vote"],
};
const IMAGE = {
  svg: '<svg xmlns="http://www.w3.org/2000/svg" width="9"><title>run</title><desc>d</desc></svg>',
  width: 656,
  height: 256,
};

const textsOf = (caption: Caption): readonly string[] =>
  captionLayout(caption, "light").texts.map(({ text }) => text);

describe("the caption of an image", () => {
  test("says title, time of day, cluster, and what the symbols mean", () => {
    expect(textsOf(CAPTION)).toEqual([CAPTION.title, CAPTION.details, "request-vote"]);
    expect(captionLayout(CAPTION, "light").symbols).toHaveLength(1);
  });

  test("explains each role, but a film keeps its height", () => {
    const all = { ...CAPTION, roles: NODE_STATUSES };
    expect(textsOf(all).slice(3)).toEqual(NODE_STATUSES.map((role) => STATUS_STYLES[role].text));
    const film = { ...all, isFilm: true } as const;
    const { height } = captionLayout({ ...film, roles: ["leader"] }, "light");
    expect(captionLayout(film, "light").height).toBe(height);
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
    const { texts, symbols } = captionLayout({ ...CAPTION, kinds }, "dark");
    expect(symbols.length).toBeLessThan(4);
    for (const { x } of texts) expect(x).toBeLessThan(CAPTION_WIDTH);
  });

  test("is text in an SVG file, whatever it is, and the file says first what it shows", () => {
    const title = `<script>alert("1")</script>&\u202e`;
    const svg = withCaption(IMAGE, { ...CAPTION, title }, "light");
    for (const sign of ["<script", "\u202e"]) expect(svg).not.toContain(sign);
    expect(svg).toContain("&lt;script&gt;");
    expect(svg).toMatch(/^<svg[^>]*>\s*<title>run<\/title><desc>d<\/desc>/);
    expect(svg.match(/<title>/g)).toHaveLength(1);
  });
});
