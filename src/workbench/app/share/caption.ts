/** Writes the text of the caption below an image or a video. */
import { displayText } from "#viewer/core/base/index.ts";
import type { Scene } from "#viewer/core/picture/scene/index.ts";
import { NODE_STATUSES, statusText } from "#viewer/core/picture/theme/index.ts";
import { type AppState, instantFormat } from "../store/index.ts";
import { imageEntries } from "../graph/legend/image-entries.ts";
import { withoutTold } from "../graph/legend/steady-entries.ts";
import type { ImageCaption } from "./paint-caption.ts";
import { sessionTitle } from "../store/session-title.ts";
import { leadershipSentence, describeHealth } from "../ui/status/index.ts";

const RECORDS_SEARCHED = 2_000;

/**
 * Returns an image's caption. It says who leads or what is wrong, unless the title already does.
 * The title alone is not enough, because it may describe another instant.
 */
export function captionOf(appState: AppState, title: string, scene?: Scene): ImageCaption {
  const { slowMotion } = appState;
  const step = slowMotion?.replay.steps[slowMotion.step];
  if (slowMotion !== undefined && step !== undefined) {
    const { length } = slowMotion.replay.steps;
    const place = length > 1 ? `slow motion, step ${slowMotion.step + 1} of ${length}` : "";
    const details = joined([timeText(appState, 1, step.at), place, sourceText(appState)]);
    const state = `${step.headline} ${step.explanation}`.trim();
    return { title, details, state, legend: legendOf(appState, scene) };
  }

  const state = stateText(appState);
  const isInTitle = title.toLowerCase().includes(stateGist(appState).toLowerCase());
  const details = joined([timeText(appState, 0), sourceText(appState)]);
  return { title, details, ...(!isInTitle && { state }), legend: legendOf(appState, scene) };
}

/**
 * Returns the caption of a video frame. It always has the same parts, so its height is constant.
 * Its words are about the moment that is `drawn`, and only its clock runs on.
 */
export function filmCaptionOf(
  appState: AppState,
  title: string,
  scene: Scene,
  drawn = appState,
): ImageCaption {
  const details = joined([timeText(appState, 1), sourceText(appState)]);
  const state = joined([stateText(drawn), lastChangeText(drawn)]);
  return { title, details, state, legend: legendOf(appState, scene), isFilm: true };
}

/**
 * Returns the marks in the picture, plus the roles that no node's label names. The reader of an image
 * can't open the full legend to look those up.
 */
function legendOf(state: AppState, scene: Scene | undefined): ImageCaption["legend"] {
  if (scene === undefined || state.session === undefined) return [];
  const { nodes, labels } = scene;
  const named = new Set(labels.map(({ node, detail }) => detail !== "" && node));
  const unnamed = new Set(
    nodes.status.subarray(0, nodes.count).filter((_, node) => !named.has(node)),
  );
  const roles = NODE_STATUSES.filter((_, status) => unnamed.has(status));

  return [
    ...withoutTold(imageEntries(state, state.session.playheadTime(), scene), state.showsBallots),
    ...roles.map((role) => ({ type: "role", role, text: statusText(role) }) as const),
  ];
}

function joined(parts: readonly string[]): string {
  return parts.filter((part) => part !== "").join(" · ");
}

function timeText(state: AppState, decimals: 0 | 1, at = state.session?.playheadTime()): string {
  const format = instantFormat(state);
  return at === undefined ? "" : `${format(at, decimals)} ${format.zone}`;
}

function sourceText({ session }: AppState): string {
  return session === undefined ? "" : sessionTitle(session);
}

function stateText(state: AppState): string {
  const { session } = state;
  return session === undefined
    ? ""
    : leadershipSentence(describeHealth(state, session.playheadTime()));
}

/**
 * Returns the state without its duration, such as “No leader”, to look for in a title. A state that
 * is only last known is returned in full.
 */
function stateGist(state: AppState): string {
  const { session } = state;
  if (session === undefined) return "";
  const { isLastKnown, headline } = describeHealth(state, session.playheadTime(), () => "");
  return isLastKnown ? stateText(state) : headline;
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
