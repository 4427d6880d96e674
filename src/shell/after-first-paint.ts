/** Sets up everything that the first picture does not need; loaded after it. */
import type { RunningApp } from "./create-app.ts";
import { LECTURE_RUN, asksForOperatorView, readAddress } from "../app/browser/index.ts";
import { followSideBySide } from "./side-by-side-apps.ts";
import { followReplayLinks } from "../app/slow-motion/index.ts";
import { hostAndPort } from "../app/sources/index.ts";
import { type AppState, watchedUrl } from "../app/store/index.ts";

interface PageSetupDeps {
  readonly app: RunningApp;
  /** What the server wrote into the head of the page. */
  readonly readMetaTag: (name: string) => string | undefined;
}

/** Resolves when the page looks as its address wants it. */
export async function setUpPage({ app, readMetaTag }: PageSetupDeps): Promise<void> {
  const { store, actions } = app;
  const { isEmbedded, compare, line } = readAddress();
  const updateTitle = (): void => {
    const title = pageTitle(store.getState());
    // The browser does work for every assignment, even of the same text.
    if (document.title !== title) document.title = title;
  };
  updateTitle();
  store.subscribe(updateTitle);
  if (!isEmbedded) followSideBySide(app);
  // The comparison that the address asks for is in that tab.
  if (compare !== undefined) actions.setTab("protocol");
  followOperatorView(app);
  followReplayLinks(app);
  if (line !== undefined) actions.setTab("logs");
  // A page that was saved with a recording in it.
  const saved = document.querySelector<HTMLScriptElement>('script[type="application/x-ndjson"]');
  if (saved !== null) {
    void actions.openRecording(saved.dataset["title"] ?? "a recording", saved.text);
  }
  if (isEmbedded) {
    const { embed } = await import("../app/embed/embed.ts");
    embed({ store, actions, allowedOrigins: readMetaTag("raftglass-embed-from") });
  }
  // Not awaited: it takes much longer than the rest.
  void setUpOffline(app);
}

/** Simulations and tests open in the view that the address asks for; a lesson only in a frame. */
function followOperatorView({ store, actions }: RunningApp): void {
  const follow = (): void => {
    const { session, lesson } = store.getState();
    const address = readAddress();
    const isStep = lesson !== undefined && lesson.id !== LECTURE_RUN && !address.isEmbedded;
    if (session?.name.type === "simulation" && !isStep && asksForOperatorView(address))
      actions.setOperatorView(true);
    // A frame and a comparison have always shown a test in the graph.
    const needsGraph = address.isEmbedded || address.hasTime || address.compare !== undefined;
    if (session?.name.isPrinted && (needsGraph || asksForOperatorView(address)))
      actions.setOperatorView(true);
  };
  follow();
  store.subscribe(({ session }, before) => {
    if (session?.name !== before.session?.name) follow();
  });
}

/** Caches the page for use without a network, and opens files that the installed app is given. */
async function setUpOffline({ store, actions }: RunningApp): Promise<void> {
  try {
    const { cacheForOffline, openLaunchedFiles } = await import("../app/offline/offline.ts");
    openLaunchedFiles(
      (file) => actions.openRecording(file.name, file),
      (errorMessage) => store.getState().showError(errorMessage),
    );
    await cacheForOffline(() => store.getState());
  } catch {
    // The page works without.
  }
}

/** Computes the page's title, which names the open source. */
export function pageTitle(state: AppState): string {
  const name = state.session?.name;
  if (name === undefined) return "Raftglass";
  return `${name.type === "live" ? hostAndPort(watchedUrl(state) ?? name.url) : name.title} · Raftglass`;
}
