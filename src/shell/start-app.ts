/** Creates the app in the browser, from the page's address and what its server tells it. */
import { type RunningApp, createApp } from "./create-app.ts";
import { captureOf, hasCapture } from "#workbench/app/capture/capture.ts";
import {
  createServedEnvironment,
  isServedFile,
  keepExporterTokens,
  meetServer,
  serverAccess,
  serverFacts,
} from "#workbench/app/sources/index.ts";
import {
  announcesAlarms,
  createPreferences,
  asksForRecording,
  dropPunctuation,
  exporterTokenStorage,
  readAddress,
  readMetaTag,
  readStored,
  reportFailure,
  setHash,
  showAddress,
  takeLinkToken,
  tokenStorage,
  withSavedPlace,
  withSource,
  withoutAliases,
  writeStored,
} from "#workbench/app/browser/index.ts";
import { keepLastAccess } from "#workbench/app/access/last-access.ts";
import { watchAccess } from "#workbench/app/access/watch-access.ts";
import { loadLectureClicker } from "#workbench/app/clicker/index.ts";
import { answerAlive } from "#workbench/app/embed/alive.ts";
import { endSearchWithSource, rereadSequenceSettings } from "#workbench/app/sequence/index.ts";
import { LECTURE_NAME, linkedSample } from "#workbench/app/slow-motion/index.ts";
import { publishProbe } from "./probe.ts";
import { ScreenNavigator } from "./screens.ts";
import { setUpPage } from "./set-up-page.ts";

/**
 * Applies what the server or a classroom file wants to open to an empty address. A redirect
 * wouldn't do, because the server can't see a lesson or a run after `#`.
 */
function completeAddress(savedPlace?: string): void {
  const servedQuery = serverFacts().query;
  if (servedQuery !== undefined && window.location.search + window.location.hash === "") {
    showAddress(servedQuery);
  }
  if (savedPlace !== undefined) showAddress(withSavedPlace(window.location.href, savedPlace));
}

/** Opens the files or the cluster of a server that has answered late. */
function openServed(app: RunningApp): void {
  completeAddress();
  if (asksForRecording(readAddress())) {
    void app.actions.openAddress(window.location.href);
  } else {
    app.followVisit();
  }
}

/** Creates the store, and opens the source that the page was asked to show. */
export async function startApp(): Promise<RunningApp> {
  dropPunctuation();
  rereadSequenceSettings();
  if (window.top !== window && readAddress().isEmbedded) answerAlive();

  const savedPlace = readMetaTag("raftglass-classroom");
  const hasToken = readAddress().token !== undefined;
  if (savedPlace === undefined) await meetServer(takeLinkToken(), tokenStorage(), keepLastAccess());
  // The frames of one tab share their storage, so they would take each other's tokens.
  if (window.top === window) keepExporterTokens(exporterTokenStorage);

  completeAddress(savedPlace);

  // A classroom file lies on somebody else's site, where `?url=` or `?host=` has its own meaning.
  if (savedPlace === undefined) showAddress(withoutAliases(window.location.href));

  const address = readAddress();
  const namesSample = linkedSample(address) !== undefined;
  const lesson = address.lesson ?? address.lecture[0];

  // The first slide needs it beside the recording. `useClicker` reports a failure.
  if (address.sample === LECTURE_NAME) loadLectureClicker().catch(() => {});

  // Lessons, links that hold a recording, and other exporters open without the server's token.
  const namesSource =
    namesSample ||
    asksForRecording(address) ||
    (address.exporter ?? address.run ?? lesson ?? address.exercise) !== undefined;
  const namesServedFile = address.recordings.some((url) => isServedFile(url, document.baseURI));
  const needsServer = namesServedFile || !namesSource;
  const { isRefused, isAwaited } = serverAccess.getState();
  const needsLink = isRefused && needsServer;

  const app = createApp({
    environment: createServedEnvironment(() => !announcesAlarms()),
    preferences: createPreferences(),
    visit: {
      requestedExporter: address.exporter,
      // The server may answer only later.
      get servedExporter() {
        return serverFacts().exporter;
      },
      isDirect: serverFacts().isDirect === true,
      fetchSite: readMetaTag("raftglass-opened"),
      referrer: document.referrer,
      ownOrigin: window.location.origin,
      approvedUrl: readStored("agreed") ?? undefined,
      isFramed: window.top !== window,
    },
    showInAddress: (url) =>
      showAddress(withSource(window.location.href, url, serverFacts().exporter)),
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
    recording: asksForRecording(address) && !needsLink ? window.location.href : undefined,
    opensLater: namesSample || (isAwaited && namesServedFile),
    run: address.run,
    lesson,
    exercise: address.exercise,
    setRunInAddress(text) {
      const { lesson: open, exercise } = app.store.getState();
      const href = withSource(window.location.href, undefined, serverFacts().exporter);
      // In a lesson the address names the step, which already determines the run.
      if (open === undefined) {
        setHash({ run: text, exercise }, href);
      } else {
        showAddress(href);
      }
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

  watchAccess(app, needsLink);
  if (isAwaited) {
    const open = needsServer ? () => openServed(app) : undefined;
    import("#workbench/app/access/await-server.ts")
      .then(({ awaitServer }) =>
        awaitServer(app, { open, isAskedFor: hasToken || namesServedFile }),
      )
      .catch(reportFailure);
  }

  publishProbe(app);
  setUpPage(app);
  // A frame's search is a setting of the page around it, whatever that loads.
  if (!address.isEmbedded) endSearchWithSource(app.store);
  return app;
}
