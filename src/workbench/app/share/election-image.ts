/** Pictures an election in one image: the votes of the last round, and the leader that they made. */
import type { Election } from "#workbench/core/history/explain/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import { appStateAt } from "../playback/index.ts";
import { replayOf } from "../slow-motion/index.ts";
import type { AppState } from "../store/index.ts";

/**
 * Returns the app's state for that image, as slow motion with a single step. If the source shows no
 * votes, the image has only the winner.
 */
export function electionImageState(state: AppState, election: Election): AppState {
  const { session } = state;
  const won = appStateAt(state, election.to ?? election.from);
  const replay = session && replayOf(session, election);
  const step = replay && winningStep(replay.steps, election.winner);
  if (replay === undefined || step === undefined) return won;

  return {
    ...won,
    slowMotion: { replay: { ...replay, steps: [step] }, step: 0, isPlaying: false },
  };
}

function winningStep(steps: readonly ReplayStep[], winner = ""): ReplayStep | undefined {
  const lastBecoming = (role: NodeStatus): number =>
    steps.findLastIndex(({ changes }) =>
      changes.some(({ node, status }) => node === winner && status === role),
    );
  const stoodAt = lastBecoming("candidate");
  const wonAt = lastBecoming("leader");
  const win = steps[wonAt];
  const last = steps.at(-1);
  if (win === undefined || last === undefined) return undefined;

  const toWinner = (wanted: ReplayStep["kind"], until: number) =>
    steps
      .slice(stoodAt + 1, until)
      .flatMap(({ kind, messages }) => (kind === wanted ? messages : []))
      .filter(({ target }) => target === winner);

  // Each voter's last answer counts. If we don't know the source's words for votes, its last message.
  const answers = [...toWinner("message", wonAt), ...toWinner("answer", steps.length)];
  const messages = [...new Map(answers.map((answer) => [answer.source, answer])).values()];

  // The win's words may quote any of the steps, and only the labels of `parts` can be removed.
  const { cluster, tallies } = last;
  return { ...win, cluster, tallies, kind: "answer", messages, requests: [], parts: steps };
}
