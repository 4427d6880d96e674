/** Shows a stream to the page and to `history`, and reads what each of their surfaces says. */
import { replayOf } from "#workbench/app/slow-motion/index.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import type { SourceClock } from "#workbench/app/store/source-clock.ts";
import { entryOf, instant } from "#viewer/core/base/index.ts";
import type { Election, Episode } from "#workbench/core/history/explain/index.ts";
import { type Incident, isProblem } from "#workbench/core/history/detect/incidents/index.ts";
import type { ElectionReplay } from "#workbench/core/history/tell/election-replay/index.ts";
import { DEFAULT_CAPACITY } from "#viewer/core/event-log/index.ts";
import { fakePage } from "../../../support/app/fake-session.ts";
import { type Stream, wireOf } from "../../laws/stream.ts";
import { type Claim, claimsOfFinding, claimsOfIncident } from "./claims.ts";

export interface Card extends Episode {
  readonly claims: readonly Claim[];
  /** What it claims of the incident that is said to explain the others. */
  readonly causeClaim: Claim | undefined;
}

export class ViewedPage {
  readonly page: ReturnType<typeof fakePage>;
  readonly #stream: Stream;
  readonly #replays = new Map<Election, ElectionReplay | undefined>();
  #next = 0;

  constructor(stream: Stream, clock?: SourceClock) {
    this.page = fakePage(undefined, DEFAULT_CAPACITY, clock);
    this.#stream = stream;
  }

  /** Shows the stream up to `now`. */
  show(now: number): void {
    const { inbox, advance } = this.page;
    for (; (this.#stream[this.#next]?.at ?? Infinity) <= now; this.#next += 1) {
      const line = this.#stream[this.#next]!;
      const at = instant(line.at);
      if (line.gap === undefined) {
        inbox.onFrame({ at, wire: wireOf(line) });
      } else if (line.gap === "lost") {
        advance(at, "lost");
      } else {
        inbox.onStatus({ type: "open", at });
      }
    }

    advance(now);
  }

  /** Shows the stream up to `now`, and returns the cards. */
  cardsAt(now: number): readonly Card[] {
    this.show(now);
    const { inbox, live } = this.page;
    const findings = [...inbox.findings.beyondRoles, ...inbox.findings.staged];

    const claimsOf = (incident: Incident): readonly Claim[] => {
      if (!isProblem(incident)) return claimsOfIncident(incident);
      const { kind, from, members } = incident.problem;
      return findings
        .filter(
          (each) =>
            each.kind === kind && each.from === from && each.members.join() === members.join(),
        )
        .flatMap(claimsOfFinding);
    };

    return sessionHistory(live).episodes.map((episode) => ({
      ...episode,
      causeClaim: claimsOf(episode.cause)[0],
      claims: [
        ...episode.incidents.flatMap(claimsOf),
        ...episode.elections.flatMap(claimsOfElection),
      ],
    }));
  }

  replayOf(election: Election): ElectionReplay | undefined {
    return entryOf(this.#replays, election, () => replayOf(this.page.live, election));
  }
}

/** Whether the card gives only a bound for the loss of the leader, or no time at all. */
export function isLossLate({ lost, incident }: Election): boolean {
  const isSilence = lost?.how === "stopped answering" || lost?.how === "fell silent";
  return lost?.isLate ?? incident.beganUnseen ?? (incident.type === "leader-change" && isSilence);
}

function claimsOfElection(election: Election): readonly Claim[] {
  const { from, to, winner, lost, incident, leadership } = election;
  const claims: Claim[] = [];
  if (lost !== undefined && lost.how !== "went out of sight") {
    const at = lost.askedAt ?? lost.at ?? incident.begin;
    claims.push({
      type: "lost",
      members: [lost.uuid],
      from: at,
      lost,
      isOfLeader: true,
      term: lost.higherTerm,
      replacedAt: winner === undefined ? undefined : to,
      mayBeginEarlier: isLossLate(election),
    });
  }

  if (winner !== undefined && to !== undefined) {
    const rounds = incident.type === "leaderless" && {
      rounds: {
        count: incident.rounds,
        since: incident.beganUnseen ? -Infinity : from,
        begin: incident.begin,
      },
    };

    claims.push({
      type: "won",
      members: [winner],
      term: leadership?.term,
      from: to,
      mayBeginEarlier: leadership?.beganUnseen ?? leadership === undefined,
      ...rounds,
    });
  }

  return claims;
}
