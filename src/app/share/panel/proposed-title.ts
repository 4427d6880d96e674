/** The title that is proposed for a stretch: an incident in it, else who leads. */
import {
  type Stretch,
  type StretchName,
  incidentShareTitle,
  sessionTitle,
} from "../files/index.ts";
import { type Session, type View, leadershipSentence, viewHealth } from "../../store/index.ts";
import { incidentCards, isOutage } from "../../incidents/cards/index.ts";
import { sessionIncidents } from "../../incidents/session-incidents.ts";
import { nodeLabel } from "../../parts/controls/index.ts";

/** `state`: the view as an image of the stretch shows it. */
export function proposedTitle(
  state: View,
  session: Session,
  name: StretchName,
  stretch: Stretch,
): string {
  if (name === "all") return sessionTitle(session);
  const nameOf = (uuid: string): string => nodeLabel(state.tableCluster, uuid);
  const { list } = sessionIncidents(session);
  const cards = incidentCards(session, nameOf).map((card) => ({
    ...card,
    isOutage: isOutage(card),
  }));
  const title = incidentShareTitle(stretch, cards, list, nameOf);
  return (
    title ?? leadershipSentence(viewHealth(state, state.session?.playheadTime() ?? stretch.to))
  );
}
