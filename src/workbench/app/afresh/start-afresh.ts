/**
 * Implements “Start afresh”, which clears the history of a live cluster in this tab. The
 * connection, the members' states and the detectors are kept, so an ongoing problem stays in view,
 * and a recording in progress loses nothing.
 */
import { writeStored } from "../browser/index.ts";
import { freshStarts } from "./fresh-start.ts";
import { type AppState, type AppStore, type Session, exporterUrls } from "../store/index.ts";
import { afreshText } from "./afresh.text.ts";

/**
 * Whether “Start afresh” is offered: only for a connection to exporters. Files and followed logs
 * would have nothing left to show, and a simulation has its own restart.
 */
export function canStartAfresh({ session }: AppState): boolean {
  return session?.exporters !== undefined;
}

export function startAfresh(store: AppStore): void {
  const actions = store.getState();
  actions.endSlowMotion();
  store.getState().session?.playhead?.goLive();
  const { session } = store.getState();
  if (session?.exporters === undefined) return;

  remember(session);
  const now = session.liveTime();
  session.fullEventLog.forgetBefore(now);

  // The journal can drop only whole segments, so start a new segment at this instant.
  session.journal.cut(now);
  session.journal.enforceLimit();

  // Drop the cached history, figures, timeline and alarms; they are rebuilt from what is left.
  session.attachments.clear();
  actions.openIncident(undefined);
  actions.setMarkers([]);
  actions.markTimeRange(undefined);
  actions.resumeFeed();
  actions.leavePast({ ...session });
  session.showLive();
  actions.showNotice(afreshText.done);
}

/**
 * Stores the time of this fresh start under every exporter of the cluster, because after a reload
 * the page may connect to any of them.
 */
function remember(session: Session): void {
  const { problems } = session;
  // Use the source's clock if there is one. `clockStart` is 0 if messages carry no timestamps; past
  // elections are then dated by a relay, so the wall clock is the best match.
  const now = problems?.clockStart ? problems.clockStart + session.liveTime() : Date.now();
  const starts = Object.fromEntries(exporterUrls(session).map((url) => [url, Math.round(now)]));
  writeStored("afresh", JSON.stringify({ ...freshStarts(), ...starts }));
}
