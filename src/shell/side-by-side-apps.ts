/**
 * Runs an app of its own for each of two recordings side by side. The left one shows what the page
 * shows; the right one opens what the viewer chooses, or what `?beside=` in the address names.
 */
import { type RunningApp, createApp } from "./create-app.ts";
import {
  asksForRecording,
  createPreferences,
  readAddress,
  readStored,
  updateAddress,
  writeNote,
  writeStored,
} from "#workbench/app/browser/index.ts";
import { addressOfRecording } from "#workbench/app/browser/links.ts";
import { createServedEnvironment } from "#workbench/app/sources/index.ts";

const TOO_MANY_RECORDINGS =
  "The link names more than two recordings, and no more than two can be side by side: " +
  "the others are left out.";

export function followSideBySide({ store }: RunningApp): void {
  let close: (() => void) | undefined;
  store.subscribe(({ sideBySide, session, theme, markers }, before) => {
    // Another source ends the comparison.
    if (sideBySide !== undefined && session?.name !== before.session?.name) {
      store.getState().closeSideBySide();
      return;
    }

    if (sideBySide !== undefined && before.sideBySide === undefined) {
      const [second, third] = readAddress().beside;
      const apps = [createPaneApp(undefined), createPaneApp(second)] as const;
      const [left, right] = apps;
      left.store.getState().setMarkers(markers);
      if (second && third !== undefined) warnAboutThird(right);
      const stopNoting = noteFiles(right);
      close = () => {
        stopNoting();
        writeNote("closedBeside", undefined);
        apps.forEach(closePaneApp);
      };
      session?.playhead?.pause();
      store.getState().showPanes(apps);
      for (const app of apps) app.store.getState().inheritTheme(theme);
    }

    // While a recording is being read, its markers keep arriving.
    if (markers !== before.markers) sideBySide?.panes?.[0].store.getState().setMarkers(markers);
    for (const pane of sideBySide?.panes ?? []) {
      if (theme !== before.theme) pane.store.getState().inheritTheme(theme);
    }

    if (sideBySide === undefined && before.sideBySide !== undefined) {
      close?.();
      close = undefined;
      updateAddress({ beside: undefined });
    }
  });

  followAddress({ store });
}

/** Notes the names of the second recording's files, so that the page can name them after a reload. */
function noteFiles({ store }: RunningApp): () => void {
  return store.subscribe(({ session }, before) => {
    if (session?.name === before.session?.name) return;
    writeNote("closedBeside", session?.name.type === "recording" ? session.name.files : undefined);
  });
}

function followAddress({ store }: Pick<RunningApp, "store">): void {
  if (!readAddress().beside[0]) return;
  let isDone = false;

  const check = (): void => {
    const { session } = store.getState();
    if (isDone || session === undefined) return;
    isDone = true;
    stop();
    if (session.name.type === "recording" && asksForRecording(readAddress())) {
      store.getState().openSideBySide();
    } else {
      updateAddress({ beside: undefined });
    }
  };

  // Check in a microtask: a recording is in the store before the code that opens it has finished.
  const stop = store.subscribe(() => queueMicrotask(check));
  check();
}

/**
 * Warns that a third recording is left out. It warns again once the second is open, because opening
 * a source clears the error message.
 */
function warnAboutThird({ store }: RunningApp): void {
  const warn = (): void => store.getState().showError(TOO_MANY_RECORDINGS);
  warn();
  const stop = store.subscribe(({ session }) => {
    if (session === undefined) return;
    stop();
    queueMicrotask(warn);
  });
}

/**
 * Creates the app of one pane. It leaves the page's address alone, and stores nothing but the URL
 * that the viewer approved in this tab.
 */
function createPaneApp(recording: string | undefined): RunningApp {
  const app = createApp({
    environment: createServedEnvironment(),
    preferences: createPreferences({}),
    visit: {
      requestedExporter: undefined,
      servedExporter: undefined,
      fetchSite: undefined,
      referrer: "",
      ownOrigin: window.location.origin,
      approvedUrl: readStored("agreed.beside") ?? undefined,
      isFramed: false,
    },
    showInAddress: () => undefined,
    rememberApproved: (url) => writeStored("agreed.beside", url),
    recording: recording ? addressOfRecording(window.location.href, recording) : undefined,
  });

  app.store.getState().setStageOnly(true);
  return app;
}

/** Closes a pane's source, and any source that it is still opening. */
function closePaneApp({ store, actions }: RunningApp): void {
  store.getState().loading?.stop();
  actions.closeSource();
  store.subscribe(({ session }) => {
    if (session !== undefined) queueMicrotask(() => actions.closeSource());
  });
}
