export {
  episodeExplanations,
  episodeSteps,
  episodeTitle,
  incidentRow,
  isHandover,
  isOutage,
  mainIncident,
  titleBegin,
  titleSince,
  titleUntil,
  titledIncidents,
} from "./episode-text.ts";
export { episodeSentence, describeAftermath } from "./episode-sentence.ts";
