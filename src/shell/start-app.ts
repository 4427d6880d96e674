/** Creates the app in the browser, from the page's address and what its server wrote into it. */
import { type RunningApp, createApp } from "./create-app.ts";
import { captureOf, hasCapture } from "../app/capture/capture.ts";
import { createBrowserEnvironment } from "../app/sources/index.ts";
import {
  SAMPLE_ELECTION,
  SAMPLE_PARTITION,
  announcesAlarms,
  createPreferences,
  asksForRecording,
  daemonExporters,
  readAddress,
  readMetaTag,
  readStored,
  setHash,
  showAddress,
  updateAddress,
  withSavedPlace,
  withSource,
  withoutAliases,
  writeStored,
} from "../app/browser/index.ts";
import { publishProbe } from "./probe.ts";
import { ScreenNavigator } from "./screens.ts";
import { setUpPage } from "./set-up-page.ts";

/** The exporters that the page's server names. */
function readServedExporter(): string | undefined {
  const named = readMetaTag("raftglass-exporter");
  if (readMetaTag("raftglass-daemon") === undefined) return named;
  const exporters = daemonExporters(named, window.location.href);
  // The daemon has put the token into a cookie, and links to this page must not carry it.
  updateAddress({ token: undefined });
  return exporters;
}

/**
 * Applies what the server or a classroom file wants to open to an empty address. A redirect
 * wouldn't do, because the server can't see a lesson or a run after `#`.
 */
function completeAddress(savedPlace: string | undefined): void {
  const servedQuery = readMetaTag("raftglass-query");
  if (servedQuery !== undefined && window.location.search + window.location.hash === "") {
    showAddress(servedQuery);
  }
  if (savedPlace !== undefined) showAddress(withSavedPlace(window.location.href, savedPlace));
}

/** Creates the store, and opens the source that the page was asked to show. */
export function startApp(): RunningApp {
  const servedExporter = readServedExporter();
  const savedPlace = readMetaTag("raftglass-classroom");
  completeAddress(savedPlace);

  // A classroom file lies on somebody else's site, where `?url=` or `?host=` has its own meaning.
  if (savedPlace === undefined) showAddress(withoutAliases(window.location.href));

  const address = readAddress();
  const namesSample = address.election === SAMPLE_ELECTION || address.sample === SAMPLE_PARTITION;

  const app = createApp({
    environment: createBrowserEnvironment(() => !announcesAlarms()),
    preferences: createPreferences(),
    visit: {
      requestedExporter: address.exporter,
      servedExporter,
      isDirect:
        readMetaTag("raftglass-direct") !== undefined &&
        servedExporter === readMetaTag("raftglass-exporter"),
      fetchSite: readMetaTag("raftglass-opened"),
      referrer: document.referrer,
      ownOrigin: window.location.origin,
      approvedUrl: readStored("agreed") ?? undefined,
      isFramed: window.top !== window,
    },
    showInAddress: (url) => showAddress(withSource(window.location.href, url, servedExporter)),
    rememberApproved: (url) => writeStored("agreed", url),
    readSavedPast: address.isEmbedded
      ? undefined
      : (store, urls) => captureOf(store).readSavedPast(urls),
    endSavedSession(store) {
      const reopen = hasCapture(store) ? captureOf(store).endSession() : undefined;
      // An embedding page that may not get live data would get it from the reopened recording.
      return address.isEmbedded ? undefined : reopen;
    },
    capacity: Number(readStored("memory")),
    recording: asksForRecording(address) ? window.location.href : undefined,
    opensLater: namesSample,
    run: address.run,
    lesson: address.lesson ?? address.lecture[0],
    exercise: address.exercise,
    setRunInAddress(text) {
      const { lesson, exercise } = app.store.getState();
      // In a lesson the address names the step, which already determines the run.
      if (lesson === undefined) setHash({ run: text, exercise });
    },
    goHome(): boolean {
      if (savedPlace === undefined) return screens.goHome();
      // The classroom file's home is its list of lessons.
      app.actions.setListingLessons(true);
      return true;
    },
  });

  const screens = new ScreenNavigator(app);

  const hasPlace =
    window.location.hash !== "" || address.lecture.length > 0 || namesSample || address.election;
  if (savedPlace !== undefined && !hasPlace) void app.actions.openPlayground();

  publishProbe(app);
  setUpPage(app);
  return app;
}
