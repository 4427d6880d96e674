/** Applies the options in the page's address, keeps its title current, and caches it. */
import { holdRecordingUntilSeen } from "#workbench/app/embed/hold-recording.ts";
import { isFramed } from "#viewer/app/input/focus.ts";
import type { RunningApp } from "./create-app.ts";
import {
  LECTURE_RUN,
  asksForOperatorView,
  readAddress,
  readMetaTag,
  awaitFirstSight,
} from "#workbench/app/browser/index.ts";
import { followSideBySide } from "./side-by-side-apps.ts";
import { followReplayLinks } from "#workbench/app/slow-motion/index.ts";
import { hostAndPort } from "#viewer/app/socket/index.ts";
import { type AppState, watchedUrl } from "#workbench/app/store/index.ts";
import { openSharedAtIncident } from "#workbench/app/share/open-at-incident.ts";
import { embed } from "#workbench/app/embed/embed.ts";
import { cacheForOffline, openLaunchedFiles } from "#workbench/app/offline/offline.ts";

export function setUpPage(app: RunningApp): void {
  const { store, actions } = app;
  const { isEmbedded, compare, line } = readAddress();

  if (isFramed()) {
    awaitFirstSight();
    holdRecordingUntilSeen(store);
  }

  const updateTitle = (): void => {
    const title = pageTitle(store.getState());
    // Setting the title costs the browser time, even if the text is the same.
    if (document.title !== title) document.title = title;
  };

  updateTitle();
  store.subscribe(updateTitle);
  if (!isEmbedded) followSideBySide(app);

  // The comparison of exporters that the address asks for is in the Protocol tab.
  if (compare !== undefined) actions.setTab("protocol");
  followOperatorView(app);
  if (line !== undefined) actions.setTab("logs");

  // A page that was saved as a file holds its recording in a script element.
  const saved = document.querySelector<HTMLScriptElement>('script[type="application/x-ndjson"]');
  followReplayLinks(app, saved?.dataset["query"]);
  // An embedded page may have no button to play with.
  if (!isEmbedded) openSharedAtIncident(store, saved?.dataset["query"]);

  if (saved !== null) {
    void actions.openRecording(saved.dataset["title"] ?? "a recording", saved.text);
  }

  if (isEmbedded) {
    void embed({ store, actions, allowedOrigins: readMetaTag("raftglass-embed-from") });
  }

  // Don't wait for the offline cache, which takes much longer than the rest.
  void setUpOffline(app);
}

/**
 * Shows a simulation or a student's test in the operator's view if the address asks for that. A
 * lesson's step does so only in an embedded page.
 */
function followOperatorView({ store, actions }: RunningApp): void {
  const follow = (): void => {
    const { session, lesson } = store.getState();
    const address = readAddress();
    const isStep = lesson !== undefined && lesson.id !== LECTURE_RUN && !address.isEmbedded;
    if (session?.name.type === "simulation" && !isStep && asksForOperatorView(address)) {
      actions.setOperatorView(true);
    }

    // An embedded page, a link to an instant and a comparison all show a test in the graph.
    const needsGraph = address.isEmbedded || address.hasTime || address.compare !== undefined;
    if (session?.name.isPrinted && (needsGraph || asksForOperatorView(address))) {
      actions.setOperatorView(true);
    }
  };

  follow();
  store.subscribe(({ session }, before) => {
    if (session?.name !== before.session?.name) follow();
  });
}

/** Caches the page for use without a network, and opens files that the installed app is given. */
async function setUpOffline({ store, actions }: RunningApp): Promise<void> {
  try {
    openLaunchedFiles(
      (file) => actions.openRecording(file.name, file),
      (errorMessage) => store.getState().showError(errorMessage),
    );
    await cacheForOffline(() => store.getState());
  } catch {
    // The page also works without the offline cache.
  }
}

/** Computes the page's title, which names the open source. */
export function pageTitle(state: AppState): string {
  const name = state.session?.name;
  if (name === undefined) return "Raftglass";
  return `${name.type === "live" ? hostAndPort(watchedUrl(state) ?? name.url) : name.title} · Raftglass`;
}
