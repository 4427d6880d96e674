/**
 * Opens what was shared at the incident that it is about, paused, so that the first sentence is the
 * news and stays to be read. Playing goes on from there.
 */
import type { Instant } from "#viewer/core/base/index.ts";
import { separateGaps } from "#workbench/core/history/explain/index.ts";
import { isFromLogs } from "#viewer/core/cluster/index.ts";
import { readAddress } from "../browser/index.ts";
import { wonAtIn } from "../browser/links.ts";
import { isFirstCard } from "../incidents/cards/incident-cards.ts";
import { whenRead } from "../slow-motion/index.ts";
import { type AppStore, type Session, sessionHistory } from "../store/index.ts";
import { openOnElection } from "../summary/opening-election.ts";
import { featuredCard, instantAfterWin, tellingInstant } from "./featured-incident.ts";

/** `savedQuery` is that of a replay file, which has no address of its own. */
export function openSharedAtIncident(store: AppStore, savedQuery = ""): void {
  const seekToIncident = (session: Session): true => {
    const { time, slowMotion, sideBySide } = store.getState();
    // The viewer or the link may have chosen an instant while the recording was read.
    const isUntouched = time?.playing === true && (slowMotion ?? sideBySide) === undefined;
    if (!isUntouched) return true;

    const afterWin = namedElectionInstant(session, savedQuery);
    if (afterWin !== undefined) openOnElection(session, afterWin);

    const at = afterWin ?? openingInstant(session);
    if (at !== undefined) session.playhead?.seek(at);
    return true;
  };

  store.subscribe(({ session }, before) => {
    const isNew = session?.name !== before.session?.name;
    if (isNew && session?.name.type === "recording") whenRead(store, seekToIncident);
  });
}

/** Undefined unless the link or the replay file was made for an election. */
function namedElectionInstant(session: Session, savedQuery: string): Instant | undefined {
  const isInLink = readAddress().compressedRecording !== undefined;
  const won = wonAtIn(isInLink ? window.location.search : savedQuery);
  if (won === undefined || session.recording?.loops !== true) return undefined;
  return instantAfterWin(sessionHistory(session).elections, won, session.liveTime());
}

/** Undefined for a recording that plays from its beginning. Only a shared time range loops. */
function openingInstant(session: Session): Instant | undefined {
  const last = session.liveTime();
  const isOfLogs = isFromLogs(session.journal.streamState.cluster);
  // Like the logs themselves, their whole history opens at its end.
  if (session.recording?.loops !== true) return isOfLogs ? last : undefined;

  const { cards } = sessionHistory(session);
  if (cards.some(isFirstCard)) return last;

  const card = featuredCard(separateGaps(cards));
  return card && tellingInstant(card, last);
}
