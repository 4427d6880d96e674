/** For tests: what the page says of a recording in `tests/fixtures/exporter-runs`. */
import {
  cardSentence,
  cardSteps,
  incidentCards,
} from "#workbench/app/incidents/cards/incident-cards.ts";
import { connectionOf } from "#workbench/app/ui/status/connection.ts";
import type { Session } from "#workbench/app/store/index.ts";
import { buildStatusLine } from "#workbench/app/ui/status/status-line.ts";
import { instant } from "#viewer/core/base/index.ts";
import { replayOf, sessionElections } from "#workbench/app/slow-motion/index.ts";
import { fakePage } from "./fake-session.ts";
import { readRun } from "../server/exporter-runs.ts";

/** Sends the frames to a live page at their times. */
export function watchRun(name: string | URL, until?: string) {
  const page = fakePage(undefined, 65_536);
  const { entries, end } = readRun(name, until);
  for (const { at, type, text } of entries) {
    if (type === "f") {
      page.inbox.onFrame({ at: instant(at), wire: text });
    } else if (text === "lost") {
      page.advance(at, text);
    } else {
      page.inbox.onStatus({ type: "open", at: instant(at) });
    }
  }

  page.advance(end);
  return { ...page, ...shownIn(page) };
}

export function replaysIn(session: Session) {
  return sessionElections(session).map((span) => ({ span, replay: replayOf(session, span) }));
}

export function shownIn({ store, live }: ReturnType<typeof fakePage>) {
  const state = store.getState();
  const now = live.liveTime();
  const nameOf = (uuid: string): string => state.cluster.nodes.get(uuid)?.commonName || uuid;

  const { pill, age, headline, since, cause, sentence } = buildStatusLine(
    state,
    now,
    connectionOf(state, now),
  );

  return {
    header: [pill, age, headline, since && "since", cause, sentence].filter(Boolean).join(" | "),
    cards: incidentCards(live, nameOf).map((card) => ({
      text: `${card.title}: ${cardSentence(live, card, nameOf)}`,
      steps: cardSteps(live, card, nameOf).map(({ text }) => text),
      votes: card.elections.map((span) => replayOf(live, span)?.votes).join("; "),
    })),
  };
}
