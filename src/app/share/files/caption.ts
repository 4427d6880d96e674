/** Words the caption of an image, and draws it on a canvas. */
import { displayText } from "../../../core/base/index.ts";
import type { Scene } from "../../../core/picture/scene/index.ts";
import {
  CAPTION_SIZE,
  CAPTION_WIDTH,
  type Caption,
  type CaptionLayout,
  kindsIn,
  rolesIn,
} from "../../../core/picture/svg/index.ts";
import { PALETTES, type ThemeName } from "../../../core/picture/theme/index.ts";
import { type View, instantFormat, leadershipSentence, viewHealth } from "../../store/index.ts";
import { sessionTitle } from "./session-title.ts";

const RECORDS_SEARCHED = 2_000;

/** Says who leads, or what is wrong, unless the title does: that may be of another moment. */
export function captionOf(view: View, title: string, scene?: Scene): Caption {
  const state = stateText(view);
  const [what = ""] = state.split(/ for |:/);
  const isInTitle = title.toLowerCase().includes(what.toLowerCase());
  const details = joined([timeText(view, 0), sourceText(view)]);
  return { title, details, ...(!isInTitle && { state }), ...legendOf(scene) };
}

/** All frames have the same lines. */
export function filmCaptionOf(view: View, title: string, scene: Scene): Caption {
  const details = joined([timeText(view, 1), sourceText(view)]);
  const state = joined([stateText(view), lastChangeText(view)]);
  return { title, details, state, ...legendOf(scene), isFilm: true };
}

function legendOf(scene: Scene | undefined): Pick<Caption, "kinds" | "roles"> {
  return scene === undefined ? { kinds: [] } : { kinds: kindsIn(scene), roles: rolesIn(scene) };
}

function joined(parts: readonly string[]): string {
  return parts.filter((part) => part !== "").join(" · ");
}

function timeText(view: View, decimals: 0 | 1): string {
  const format = instantFormat(view);
  return view.session === undefined
    ? ""
    : `${format(view.session.playheadTime(), decimals)} ${format.zone}`;
}

function sourceText({ session }: View): string {
  return session === undefined ? "" : sessionTitle(session);
}

function stateText(view: View): string {
  const { session } = view;
  return session === undefined ? "" : leadershipSentence(viewHealth(view, session.playheadTime()));
}

function lastChangeText({ session }: View): string {
  if (session === undefined) return "";
  const { timeline } = session;
  const oldest = Math.max(timeline.first, timeline.next - RECORDS_SEARCHED);
  for (let seq = timeline.next - 1; seq >= oldest; seq -= 1) {
    const sentence = timeline.noteAt(seq)?.sentence ?? "";
    if (sentence !== "") return displayText(sentence, 120);
  }
  return "";
}

/** `top`: where the image ends, in pixels of the canvas. */
export function drawCaption(
  context: CanvasRenderingContext2D,
  layout: CaptionLayout,
  top: number,
  theme: ThemeName,
): void {
  const scale = context.canvas.width / CAPTION_WIDTH;
  const { background, edge } = PALETTES[theme];
  context.save();
  context.translate(0, top);
  context.scale(scale, scale);
  context.fillStyle = background;
  // Down to the edge, where the canvas was rounded up.
  context.fillRect(0, 0, CAPTION_WIDTH, layout.height + 4);
  context.globalAlpha = 0.3;
  context.fillStyle = edge;
  context.fillRect(0, 0, CAPTION_WIDTH, 1);
  context.globalAlpha = 1;
  context.textBaseline = "alphabetic";
  context.textAlign = "left";
  context.direction = "ltr";
  for (const { x, y, text, isBold, color } of layout.texts) {
    context.font = `${isBold ? 600 : 400} ${CAPTION_SIZE}px system-ui, sans-serif`;
    context.fillStyle = color;
    context.fillText(text, x, y, CAPTION_WIDTH - x);
  }
  for (const {
    x,
    y,
    d,
    fill,
    stroke,
    strokeWidth = 1,
    dash = [],
    scale: size = 1,
  } of layout.symbols) {
    context.save();
    context.translate(x, y);
    context.scale(size, size);
    context.lineWidth = strokeWidth;
    context.setLineDash([...dash]);
    const outline = new Path2D(d);
    context.fillStyle = fill;
    context.strokeStyle = stroke;
    // oxlint-disable-next-line unicorn/no-array-fill-with-reference-type -- a canvas is no array
    if (fill !== "none") context.fill(outline);
    context.stroke(outline);
    context.restore();
  }
  context.restore();
}
