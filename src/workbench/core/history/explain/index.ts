export { type Account, type AccountSources, accountOf } from "./account.ts";
export { cardsOf } from "./cards.ts";
export {
  churnExcuses,
  lossRule,
  withoutDuplicateFindings,
  withoutDuplicateProblems,
} from "./causes.ts";
export { type Election, wasWatched } from "./elections.ts";
export { type Episode, episodesOf } from "./episode.ts";
export { isInMinority, isReported } from "./subjects.ts";
export { outageClockAt } from "./outage-clock.ts";
export { HANDOVER_MS } from "./rules/excuses.ts";
export { isHarmlessGap, repeatedGapsOf, separateGaps } from "./repeated-gaps.ts";
