export { type IncidentCard, cardAt, incidentCards } from "./incident-cards.ts";
export { IncidentsTab } from "./IncidentsTab.tsx";
