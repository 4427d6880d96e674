export {
  type IncidentCard,
  cardAt,
  cardSentence,
  cardSteps,
  incidentCards,
  isOutage,
} from "./incident-cards.ts";
export { IncidentsTab } from "./IncidentsTab.tsx";
