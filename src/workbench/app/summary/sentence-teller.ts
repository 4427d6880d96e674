/** Puts together the sentence that the page shows, which also depends on the one before it. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import type { AppState, Connection } from "../store/index.ts";
import { findRecentStepDowns, winsInView } from "../store/wins-in-view.ts";
import { type ShownSentence, holdSentence } from "./hold-sentence.ts";
import { withOpeningElection } from "./opening-election.ts";
import { type TurningPoints, countFailedRounds, findTurningPoints } from "./recent-past.ts";
import { withRequestNews } from "./request-news.ts";
import { summarize } from "./summarize.ts";
import type { SummarySentence } from "./summary.text.ts";

export class SentenceTeller {
  #shown: ShownSentence | undefined;
  #ballots = { topic: "", areShown: false };

  /**
   * Returns the sentence for `now`. The newest one may have to wait until the one on screen has been
   * read, and a client's request or a press of a demo's button may replace either.
   */
  tell(
    state: AppState,
    now: Instant,
    line: ExplainedLine,
    connection: Connection,
  ): SummarySentence {
    const next = summarize(this.#withSteadyBallots(state, now), now, line, connection);
    this.#shown = holdSentence(this.#shown, next, state, now, line);

    const readTurningPoints = (): TurningPoints => {
      // A leader that was cut off has lost its lead long before it steps down.
      const points = findTurningPoints(state.session);
      const stepDowns = findRecentStepDowns(state, now).map(({ at }) => at);
      return { ...points, losses: [...points.losses, ...stepDowns] };
    };
    const told = withRequestNews(this.#shown.sentence, state, now, line, readTurningPoints);
    return withOpeningElection(told, state, now);
  }

  /**
   * The sentence leaves out what the ballot table says. So that no words change when the table comes
   * or goes, that counts only from the next failed round or win on.
   */
  #withSteadyBallots(state: AppState, now: Instant): AppState {
    const { session, showsBallots } = state;
    const topic = `${session && countFailedRounds(session, now)} ${winsInView(state).at(-1)?.begin}`;
    if (topic !== this.#ballots.topic) this.#ballots = { topic, areShown: showsBallots };

    const { areShown } = this.#ballots;
    return areShown === showsBallots ? state : { ...state, showsBallots: areShown };
  }
}
