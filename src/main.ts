/**
 * The page's entry point. It opens the source and draws the graph first, and then loads React.
 * README.md in this folder follows a message from the socket to the screen.
 */
import { createApp } from "./shell/create-app.ts";
import { browserEnvironment } from "./app/sources/index.ts";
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
  reportFailure,
  setHash,
  showAddress,
  updateAddress,
  withSavedPlace,
  withSource,
  writeStored,
} from "./app/browser/index.ts";
import { drawFirstPicture, firstNodesDrawn } from "./shell/first-picture.ts";
import { missingBecause } from "./app/ui/missing.text.ts";
import { publishProbe } from "./shell/probe.ts";
import { ScreenNavigator } from "./shell/screens.ts";

let servedExporter = readMetaTag("raftglass-exporter");
if (readMetaTag("raftglass-daemon") !== undefined) {
  servedExporter = daemonExporters(servedExporter, window.location.href);
  // The daemon has put the token into a cookie, and links to this page must not carry it.
  updateAddress({ token: undefined });
}

function showInAddress(url: string | undefined): void {
  showAddress(withSource(window.location.href, url, servedExporter));
}

// The server names the files to open, and the page applies them to an empty address. A redirect
// wouldn't do, because the server can't see a lesson or a run after `#`.
const servedQuery = readMetaTag("raftglass-query");
if (servedQuery !== undefined && window.location.search + window.location.hash === "")
  showAddress(servedQuery);
const savedPlace = readMetaTag("raftglass-classroom");
if (savedPlace !== undefined) showAddress(withSavedPlace(window.location.href, savedPlace));

const address = readAddress();
const namesSample = address.election === SAMPLE_ELECTION || address.sample === SAMPLE_PARTITION;
const app = createApp({
  environment: browserEnvironment(() => !announcesAlarms()),
  preferences: createPreferences(),
  visit: {
    requestedExporter: address.exporter,
    servedExporter,
    fetchSite: readMetaTag("raftglass-opened"),
    referrer: document.referrer,
    ownOrigin: window.location.origin,
    approvedUrl: readStored("agreed") ?? undefined,
    isFramed: window.top !== window,
  },
  showInAddress,
  rememberApproved: (url) => writeStored("agreed", url),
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

const root = document.querySelector("#app") ?? document.body;
/** An embedded page skips the early graph, because its options decide which parts to show. */
const hasFirstPicture = !address.isEmbedded && app.store.getState().session !== undefined;
const mountStage = hasFirstPicture ? drawFirstPicture(root, app) : app.mountStage;
const mayLoad = hasFirstPicture ? firstNodesDrawn(app) : Promise.resolve();
async function draw(): Promise<void> {
  try {
    await mayLoad;
    (await import("./shell/render-page.tsx")).renderPage(root, app, mountStage);
  } catch (error) {
    const missing = document.createElement("p");
    missing.setAttribute("role", "alert");
    missing.textContent = missingBecause(reportFailure(error));
    root.prepend(missing);
  }
}

const settled = mayLoad
  .then(() => import("./shell/after-first-paint.ts"))
  .then(({ setUpPage }) => setUpPage({ app, readMetaTag }));
if (address.isEmbedded) settled.then(draw, draw);
else void draw();
