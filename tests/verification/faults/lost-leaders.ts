/** Holds the length and the cause of an outage against the truth, when a leader died or froze. */
import type { Trace } from "./views/trace.ts";

/** Times are in milliseconds. */
export interface TrueLoss {
  readonly leader: string;
  /** All that the fault hit. */
  readonly victims: readonly string[];
  readonly at: number;
  /** For how long it had led by then. */
  readonly ledMs: number;
  readonly successor: string;
  readonly wonAt: number;
  readonly repairedAt: number;
}

export interface ToldLoss {
  /** Undefined if it is not given, or only as a bound. */
  readonly begin: number | undefined;
  readonly end: number | undefined;
  /** The member that is said to have gone down or silent. */
  readonly blamed: string | undefined;
}

/** A heartbeat's interval, and a step of the simulator on either side. */
const SLACK_MS = 600;

/** The leaders that died or froze, and were replaced before they came back. */
export function lossesIn({
  schedule,
  reigns,
}: Pick<Trace, "schedule" | "reigns">): readonly TrueLoss[] {
  return schedule.flatMap(({ fault, members: victims, from, until }) => {
    const index = reigns.findLastIndex((reign) => reign.from < from);
    const [reign, next] = [reigns[index], reigns[index + 1]];
    const isHit = /^(?:kill|freeze)/.test(fault) && victims.includes(reign?.name ?? "");
    if (!isHit || next === undefined || next.from > until - 5) return [];

    const times = { at: from * 1_000, wonAt: next.from * 1_000, repairedAt: until * 1_000 };
    const ledMs = (from - reign!.from) * 1_000;
    return { leader: reign!.name, successor: next.name, victims, ledMs, ...times };
  });
}

export type LossMistake = "wrongLength" | "wrongCause";

export function judgeLoss(loss: TrueLoss, told: ToldLoss | undefined): readonly LossMistake[] {
  const isNear = (at = NaN, truth: number): boolean => Math.abs(at - truth) <= SLACK_MS;
  const hasLength = isNear(told?.begin, loss.at) && isNear(told?.end, loss.wonAt);

  return [
    ...(hasLength ? [] : ["wrongLength" as const]),
    ...(told?.blamed === loss.leader ? [] : ["wrongCause" as const]),
  ];
}

export function lossText({ leader, at, successor, wonAt }: TrueLoss): string {
  return `${leader} was lost at ${secondsText(at)}, and ${successor} won at ${secondsText(wonAt)}`;
}

export function toldText(told: ToldLoss | undefined): string {
  if (told === undefined) return "no election";
  const { begin, end, blamed = "nobody" } = told;
  return `no leader from ${secondsText(begin)} to ${secondsText(end)}, with ${blamed} to blame`;
}

function secondsText(ms: number | undefined): string {
  return ms === undefined ? "an unknown time" : `${(ms / 1_000).toFixed(2)} s`;
}
