/**
 * Opens what was shared at the incident that it is about, paused, so that the first sentence is the
 * news and stays to be read. Playing goes on from there.
 */
import type { Instant } from "../../core/base/index.ts";
import { separateGaps } from "../../core/history/explain/index.ts";
import { isFromLogs } from "../../core/stream/cluster/index.ts";
import { isFirstCard } from "../incidents/cards/incident-cards.ts";
import { whenRead } from "../slow-motion/index.ts";
import { type AppStore, type Session, sessionHistory } from "../store/index.ts";
import { featuredCard, tellingInstant } from "./featured-incident.ts";

export function openSharedAtIncident(store: AppStore): void {
  const seekToIncident = (session: Session): true => {
    const { time, slowMotion, sideBySide } = store.getState();
    // The viewer or the link may have chosen an instant while the recording was read.
    const isUntouched = time?.playing === true && (slowMotion ?? sideBySide) === undefined;
    const at = isUntouched ? openingInstant(session) : undefined;
    if (at !== undefined) session.playhead?.seek(at);
    return true;
  };

  store.subscribe(({ session }, before) => {
    const isNew = session?.name !== before.session?.name;
    if (isNew && session?.name.type === "recording") whenRead(store, seekToIncident);
  });
}

/** Undefined for a recording that plays from its beginning. Only a shared time range loops. */
function openingInstant(session: Session): Instant | undefined {
  const last = session.liveTime();
  const isOfLogs = isFromLogs(session.journal.observer.cluster);
  // Like the logs themselves, their whole history opens at its end.
  if (session.recording?.loops !== true) return isOfLogs ? last : undefined;

  const { cards } = sessionHistory(session);
  if (cards.some(isFirstCard)) return last;

  const card = featuredCard(separateGaps(cards));
  return card && tellingInstant(card, last);
}
