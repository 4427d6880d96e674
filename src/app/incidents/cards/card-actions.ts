/** The actions of a card: play the incident in a loop, or list its messages. */
import type { Actions, Session } from "../../store/index.ts";
import { stretchAround } from "../session-history.ts";
import type { IncidentCard } from "./incident-cards.ts";

export async function replay(session: Session, actions: Actions, card: IncidentCard) {
  const loop = stretchAround(session, card);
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
    ...stretchAround(session, card),
    opensAt: card.begin,
  });
  // The card goes, and its button with it.
  document.querySelector<HTMLElement>('[data-tab="events"]')?.focus();
  actions.setTab("events");
}
