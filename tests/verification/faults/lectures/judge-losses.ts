/** Holds the cards about a dead or frozen leader against the truth, to within one heartbeat. */
import { type ToldLoss, type TrueLoss, judgeLoss, lossText, toldText } from "../lost-leaders.ts";
import type { Card } from "./surfaces.ts";

/** Each loss needs one card, with the outage's true length and its cause. */
export function* lossFaults(
  losses: readonly TrueLoss[],
  cards: readonly Card[],
): Generator<string, void, void> {
  for (const loss of losses) {
    const told = findTold(loss, cards);
    if (judgeLoss(loss, told).length > 0) yield `${lossText(loss)}; told: ${toldText(told)}`;

    // A member that keeps going down gets one more card, for all those times.
    const own = cards
      .filter(({ cause }) => cause.type !== "flapping")
      .filter(({ begin }) => begin > loss.at - 1_000 && begin < loss.repairedAt);
    if (own.length > 1 && loss.victims.length === 1) {
      yield `${lossText(loss)}; cards: ${own.map(({ id }) => id).join(", ")}`;
    }
  }
}

function findTold(
  { successor, at, repairedAt }: TrueLoss,
  cards: readonly Card[],
): ToldLoss | undefined {
  const election = cards
    .flatMap(({ elections }) => elections)
    .find(({ winner, to = 0 }) => winner === successor && to > at && to < repairedAt);
  if (election === undefined) return undefined;

  const { incident, lost } = election;
  const isOutage = incident.type === "leaderless";
  const isGone = lost?.how === "went inactive" || lost?.how === "fell silent";

  return {
    begin: isOutage && !incident.beganUnseen ? incident.begin : undefined,
    end: isOutage && !incident.endedUnseen ? incident.end : undefined,
    blamed: isGone ? lost.uuid : undefined,
  };
}
