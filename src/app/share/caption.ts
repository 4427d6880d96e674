/** Words the caption of an image or a video. */
import { displayText } from "../../core/base/index.ts";
import type { Scene } from "../../core/picture/scene/index.ts";
import { NODE_STATUSES, statusText } from "../../core/picture/theme/index.ts";
import { type AppState, instantFormat, leadershipSentence, viewHealth } from "../store/index.ts";
import { legendEntries } from "../graph/legend/legend-entries.ts";
import type { Caption } from "./paint-caption.ts";
import { sessionTitle } from "../store/session-title.ts";

const RECORDS_SEARCHED = 2_000;

/** Adds who leads or what is wrong, unless the title has it. The title may be of another time. */
export function captionOf(view: AppState, title: string, scene?: Scene): Caption {
  const step = view.slowMotion?.replay.steps[view.slowMotion.step];
  if (step !== undefined) {
    const details = joined([timeText(view, 1, step.at), "slow motion", sourceText(view)]);
    const state = `${step.headline} ${step.explanation}`.trim();
    return { title, details, state, legend: legendOf(view, scene) };
  }
  const state = stateText(view);
  const isInTitle = title.toLowerCase().includes(stateGist(view).toLowerCase());
  const details = joined([timeText(view, 0), sourceText(view)]);
  return { title, details, ...(!isInTitle && { state }), legend: legendOf(view, scene) };
}

/** All frames have the same lines. */
export function filmCaptionOf(view: AppState, title: string, scene: Scene): Caption {
  const details = joined([timeText(view, 1), sourceText(view)]);
  const state = joined([stateText(view), lastChangeText(view)]);
  return { title, details, state, legend: legendOf(view, scene), isFilm: true };
}

/** The page's legend, and the roles that no label names: an image has no full legend to open. */
function legendOf(view: AppState, scene: Scene | undefined): Caption["legend"] {
  if (scene === undefined || view.session === undefined) return [];
  const { nodes, labels, failing } = scene;
  const named = new Set(labels.map(({ node, detail }) => detail !== "" && node));
  const unnamed = new Set(
    nodes.status.subarray(0, nodes.count).filter((_, node) => !named.has(node)),
  );
  const roles = NODE_STATUSES.filter((_, status) => unnamed.has(status));
  return [
    ...legendEntries(view, view.session.playheadTime(), failing !== undefined),
    ...roles.map((role) => ({ type: "role", role, text: statusText(role) }) as const),
  ];
}

function joined(parts: readonly string[]): string {
  return parts.filter((part) => part !== "").join(" · ");
}

function timeText(view: AppState, decimals: 0 | 1, at = view.session?.playheadTime()): string {
  const format = instantFormat(view);
  return at === undefined ? "" : `${format(at, decimals)} ${format.zone}`;
}

function sourceText({ session }: AppState): string {
  return session === undefined ? "" : sessionTitle(session);
}

function stateText(view: AppState): string {
  const { session } = view;
  return session === undefined ? "" : leadershipSentence(viewHealth(view, session.playheadTime()));
}

/** The state without its duration: “No leader”. A state that is only last known stays whole. */
function stateGist(view: AppState): string {
  const { session } = view;
  if (session === undefined) return "";
  const { age, headline } = viewHealth(view, session.playheadTime(), () => "");
  return age === "" ? headline : stateText(view);
}

function lastChangeText({ session }: AppState): string {
  if (session === undefined) return "";
  const { eventLog } = session;
  const oldest = Math.max(eventLog.first, eventLog.next - RECORDS_SEARCHED);
  for (let seq = eventLog.next - 1; seq >= oldest; seq -= 1) {
    const sentence = eventLog.noteAt(seq)?.sentence ?? "";
    if (sentence !== "") return displayText(sentence, 120);
  }
  return "";
}
