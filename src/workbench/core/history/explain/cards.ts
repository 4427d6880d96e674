/** Chooses the cards: one for all problems that last, and one for each episode that it leaves untold. */
import { type Incident, isProblem, worstProblem } from "../detect/incidents/index.ts";
import type { Account } from "./account.ts";
import { type Episode, episodeOf, oldestFirst } from "./episode.ts";
import { mergeGaps } from "./repeated-gaps.ts";
import { isOutageIncident, meet, isAbout, isFinding, isPartition } from "./subjects.ts";

export function cardsOf(account: Account): readonly Episode[] {
  const { incidents } = account;
  const episodes = mergeGaps(account.episodes);
  const ongoing = new Set<Incident>(
    incidents.filter(isProblem).filter(({ end }) => end === undefined),
  );
  const worst = worstProblem([...ongoing]);
  if (worst === undefined || [...ongoing].every((each) => isToldSilence(each, episodes))) {
    return episodes;
  }

  const lastOutage = episodes.findLast((each) => each.incidents.some(isOutageIncident));
  // The end of a stream cuts an outage off, whereas its problems go on.
  const goesOn = (incident: Incident): boolean =>
    isOutageIncident(incident) &&
    (incident.end === undefined || incident.cutOff === true) &&
    [...ongoing].some((problem) => meet(problem, incident, 0.01));

  const isPresent = (episode: Episode): boolean =>
    ongoing.has(episode.cause) || (episode === lastOutage && episode.incidents.some(goesOn));

  // An election that has been won keeps its card, from which it can be watched.
  const told = episodes.filter(
    (each) => isPresent(each) && each.elections.every(({ winner }) => !winner),
  );
  const effects = told
    .flatMap((each) => each.incidents)
    .filter((each) => !isProblem(each) && each.type !== "absence");
  const all = [...ongoing, ...effects].toSorted((a, b) => a.begin - b.begin);
  const summary = episodeOf(worst, all, []);

  const first: Episode = {
    ...summary,
    id: `first ${summary.id}`,
    end: undefined,
    isFirstCard: true,
  };

  const hidden = new Set(told);
  return oldestFirst([first, ...episodes.filter((each) => !hidden.has(each))]);
}

/** A silent leader doesn't answer its successor, and the card of its loss says so already. */
function isToldSilence(problem: Incident, episodes: readonly Episode[]): boolean {
  if (!isFinding(problem, "unreachable") || isPartition(problem)) return false;

  const { cause, elections = [] } =
    episodes.findLast(({ incidents }) => incidents.includes(problem)) ?? {};
  const isSilence = cause?.type === "absence" && cause.how === "silent" && !cause.cutOff;
  if (!isSilence || !isAbout(problem, cause.uuid)) return false;
  return cause.beganUnseen === true || elections.some(({ winner }) => winner);
}
