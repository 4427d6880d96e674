/** The actions of a card: play the incident in a loop, or list its messages. */
import { instant } from "../../../core/base/index.ts";
import type { Loop } from "../../../core/history/playhead/index.ts";
import type { Actions, Session } from "../../store/index.ts";
import { AROUND_MS, firstMessageAt } from "../jump-to-start.ts";
import type { IncidentCard } from "./incident-cards.ts";

/** From a little before the incident to a little after it, as far as there is anything. */
function stretchOf(session: Session, { begin, end }: IncidentCard): Loop {
  const newest = session.liveTime();
  const from = instant(Math.max(firstMessageAt(session), begin - AROUND_MS));
  return { from, to: instant(Math.min(newest, (end ?? newest) + AROUND_MS)) };
}

export async function replay(session: Session, actions: Actions, card: IncidentCard) {
  const loop = stretchOf(session, card);
  actions.openIncident(card.begin);
  const playhead = await actions.openPlayhead();
  if (playhead === undefined || loop.from >= loop.to) return;
  playhead.seek(loop.from);
  playhead.setSpeed(1);
  playhead.setLoop(loop);
  playhead.play();
}

export async function showMessages(session: Session, actions: Actions, card: IncidentCard) {
  // The panel of messages is loaded when it is first shown.
  const { feedViewOf } = await import("../../panels/events/index.ts");
  feedViewOf(session.fullTimeline).showStretch({
    ...stretchOf(session, card),
    opensAt: card.begin,
  });
  // The card goes, and its button with it.
  document.querySelector<HTMLElement>('[data-tab="events"]')?.focus();
  actions.setTab("events");
}
