export { type Account, accountOf } from "./account.ts";
export { cardsOf } from "./cards.ts";
export { type Election, wasWatched } from "./elections.ts";
export { type Episode, episodesOf } from "./episode.ts";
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
} from "./episode-text.ts";
export { episodeSentence, sequelText } from "./episode-sentence.ts";
export { isInMinority, isReported } from "./subjects.ts";
export { outageClockAt } from "./outage-clock.ts";
