/** An election that left no other trace: neither a time without a leader, nor one with two. */
import type { IncidentBase, IncidentKind } from "../incident.ts";
import { lossSentence } from "../leader-loss.ts";
import { CAUSE_UNKNOWN } from "../phrases.ts";
import type { LeaderLoss } from "../role-end.ts";
import { winSentence } from "../win-text.ts";

interface WinIncident extends IncidentBase {
  readonly type: "win";
  readonly winner: string;
  readonly lost?: LeaderLoss;
}

declare module "../incident.ts" {
  interface IncidentsByType {
    win: WinIncident;
  }
}

export const WIN: IncidentKind<WinIncident> = {
  severity: "outage",
  title: () => "Leader elected",
  sentence({ winner, lost }, story) {
    const cause = lost === undefined ? CAUSE_UNKNOWN : lossSentence(lost, story);
    if (story.omitsWin) return cause;

    const name = story.nameOf(winner);
    return lost === undefined
      ? `${winSentence({ winner: name, shownBy: "change" })} ${cause}`
      : `${cause} ${winSentence({ winner: name })}`;
  },
  wasElected: () => true,
};
