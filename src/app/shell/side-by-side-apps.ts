/**
 * Runs an app of its own for each of two recordings side by side. The left one shows what the page
 * shows; the right one opens what the viewer chooses, or what `?beside=` in the address names.
 */
import { type RunningApp, createApp } from "./create-app.ts";
import {
  addressOfRecording,
  asksForRecording,
  createPreferences,
  readAddress,
  readStored,
  updateAddress,
  writeStored,
} from "../browser/index.ts";
import { browserEnvironment } from "../sources/index.ts";

const TOO_MANY_RECORDINGS =
  "The link names more than two recordings, and no more than two can be side by side: " +
  "the others are left out.";

export function followSideBySide({ view }: RunningApp): void {
  let close: (() => void) | undefined;
  view.subscribe(({ sideBySide, session, theme, markers }, before) => {
    // Another source ends the comparison.
    if (sideBySide !== undefined && session?.name !== before.session?.name) {
      view.setState({ sideBySide: undefined });
      return;
    }
    if (sideBySide !== undefined && before.sideBySide === undefined) {
      const [second, third] = readAddress().beside;
      const apps = [createPaneApp(undefined), createPaneApp(second)] as const;
      const [left, right] = apps;
      left.view.setState({ markers });
      if (second && third !== undefined) warnAboutThird(right);
      close = () => apps.forEach(closePaneApp);
      session?.playhead?.pause();
      view.setState({ sideBySide: { panes: apps } });
      for (const app of apps) app.view.setState({ theme });
    }
    // While a recording is being read, its markers keep arriving.
    if (markers !== before.markers) sideBySide?.panes?.[0].view.setState({ markers });
    for (const pane of sideBySide?.panes ?? []) {
      if (theme !== before.theme) pane.view.setState({ theme });
    }
    if (sideBySide === undefined && before.sideBySide !== undefined) {
      close?.();
      close = undefined;
      updateAddress({ beside: undefined });
    }
  });
  followAddress({ view });
}

function followAddress({ view }: Pick<RunningApp, "view">): void {
  if (!readAddress().beside[0]) return;
  let isDone = false;
  const check = (): void => {
    const { session } = view.getState();
    if (isDone || session === undefined) return;
    isDone = true;
    stop();
    if (session.name.type === "recording" && asksForRecording(readAddress())) {
      view.setState({ sideBySide: {} });
    } else updateAddress({ beside: undefined });
  };
  // A recording is in the store before the code that opens it has finished: so after that.
  const stop = view.subscribe(() => queueMicrotask(check));
  check();
}

/** Warns at once, while the viewer is asked about the link, and again after opening cleared it. */
function warnAboutThird({ view }: RunningApp): void {
  const warn = (): void => view.setState({ errorMessage: TOO_MANY_RECORDINGS });
  warn();
  const stop = view.subscribe(({ session }) => {
    if (session === undefined) return;
    stop();
    queueMicrotask(warn);
  });
}

/** Changes no address and stores nothing but the URL that the viewer approved in this tab. */
function createPaneApp(recording: string | undefined): RunningApp {
  const app = createApp({
    environment: browserEnvironment(),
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
  app.view.setState({ stageOnly: true });
  return app;
}

/** Closes whatever the app is still opening, too. */
function closePaneApp({ view, actions }: RunningApp): void {
  view.getState().loading?.stop();
  actions.closeSource();
  view.subscribe(({ session }) => {
    if (session !== undefined) queueMicrotask(() => actions.closeSource());
  });
}
