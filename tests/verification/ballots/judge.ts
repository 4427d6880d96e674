/** Shows a stream to the page, live and in slow motion, and holds its table and its reasons against the truth. */
import { type BallotsPicture, ballotsPicture } from "#workbench/app/ballots/ballots-picture.ts";
import { sessionElections } from "#workbench/app/slow-motion/index.ts";
import { Drawing, shareDrawing } from "#workbench/app/store/drawing.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { type Cluster, isCandidate } from "#viewer/core/cluster/index.ts";
import { instantOfRecord } from "#viewer/core/event-log/index.ts";
import { drawnPage } from "../../support/app/drawn-page.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import { endOf } from "../laws/stream.ts";
import { TrueVotes } from "../order/true-votes.ts";
import type { Hearing } from "./hearing.ts";
import { HAS_REASON, REASONS } from "./reasons.ts";
import { type Finding, UNREADABLE, judgeTable, plainly } from "./table.ts";
import { type Trial, spanOf } from "./truth.ts";

export interface Screen {
  readonly table: BallotsPicture | undefined;
  readonly sentence: string;
}

export interface Reading {
  /** The live page, or one election's slow motion. */
  readonly view: string;
  readonly when: string;
  readonly findings: readonly Finding[];
}

type StreamVote = TrueVotes["votes"][number];

const STEP_MS = 200;
/** A step is dated by the sending of its message, and draws the arrival too. */
const FLIGHT_MS = 20;
const LETTERS = 12;
/** The picture is at most this late. */
const LAST_MS = 3_000;

/** `spoil` lets a test change the screen, to see that the judge notices. */
export function* judge(trial: Trial, spoil = (screen: Screen) => screen): Generator<Reading> {
  const { stream, delayMs } = trial;
  const viewed = new ViewedPage(stream);
  const { store, eventLog, live } = viewed.page;
  const page = drawnPage(store);
  const drawing = new Drawing(live);
  const shown = new TrueVotes();
  shareDrawing(live, drawing);

  let next = 0;
  for (let clock = stream[0]?.at ?? 0; clock <= endOf(stream) + LAST_MS; clock += STEP_MS) {
    viewed.show(clock);
    shown.read(eventLog, store.getState().cluster, clock);
    while ((stream[next]?.at ?? Infinity) <= clock) next += 1;

    const { state, plans } = drawing.read(store.getState());
    // A moment that ends among the messages of one instant is dated just before it.
    const now = instant(Math.ceil(state.session!.playheadTime()));
    const isDrawn = ({ seq, at }: StreamVote): boolean =>
      seq === undefined ? at <= now + STEP_MS : (plans?.planOf(seq)?.shownAt ?? 0) <= clock;
    const settledAt = Math.min(now, stream[next - 1]?.at ?? now) - delayMs;
    const hearing = { trial, now, settledAt, ...aheadOf(state.cluster, shown, isDrawn, now) };

    const { table, sentence } = spoil({
      table: ballotsPicture(state, LETTERS),
      sentence: page.sentence(),
    });
    const findings = [
      ...(table ? judgeTable(table, hearing) : []),
      ...judgeSentence(plainly(sentence), hearing),
    ];
    yield { view: "live", when: `at ${(clock / 1_000).toFixed(1)} s`, findings };
  }

  for (const election of sessionElections(live)) {
    const replay = viewed.replayOf(election);
    if (replay === undefined) continue;
    const view = `the replay from ${(election.from / 1_000).toFixed(1)} s`;

    for (const [form, steps] of Object.entries({
      step: replay.steps,
      "folded step": replay.folded,
    })) {
      for (const step of steps.keys()) {
        const slowMotion = { replay: { ...replay, steps }, step, isPlaying: false };
        const state = { ...store.getState(), slowMotion };
        const { table } = spoil({ table: ballotsPicture(state, LETTERS), sentence: "" });
        const findings = table
          ? judgeTable(table, hearingOfStep(trial, state, steps, step, shown))
          : [];
        yield { view, when: `in ${view}, ${form} ${step + 1}`, findings };
      }
    }
  }
}

/** Steps are in causal order, so a step's moment reaches as far as any record that has been told or drawn. */
function hearingOfStep(
  trial: Trial,
  { session }: AppState,
  steps: readonly ReplayStep[],
  place: number,
  shown: TrueVotes,
): Hearing {
  const withParts = (some: readonly ReplayStep[]) =>
    some.flatMap((each) => [each, ...(each.parts ?? [])]);
  const recordsIn = (some: readonly ReplayStep[]) =>
    some.flatMap(({ messages }) => messages.map(({ record }) => record));
  const soFar = withParts(steps.slice(0, place + 1));
  const told = recordsIn(soFar).filter((record) => record >= 0);
  const untold = new Set(recordsIn(withParts(steps.slice(place + 1)))).difference(new Set(told));

  const { at, cluster } = steps[place]!;
  const now =
    FLIGHT_MS +
    Math.max(
      ...soFar.flatMap((each) => [each.at, each.shownUntil ?? each.at, each.picturedAt ?? each.at]),
      ...[...cluster.nodes.values()].map(({ changedAt = at }) => changedAt),
      ...told.map((record) => instantOfRecord(session!.fullEventLog, record)),
    );
  const votes = shown.votes.filter(({ seq }) => seq !== undefined);
  const isDrawn = ({ seq }: StreamVote): boolean => !untold.has(seq!);
  return {
    trial,
    now,
    settledAt: at - trial.delayMs,
    ...aheadOf(cluster, { votes }, isDrawn, now),
  };
}

/** Holds the table against the graph beside it, which waits for its packets. */
function aheadOf(
  cluster: Cluster,
  { votes }: Pick<TrueVotes, "votes">,
  isDrawn: (vote: StreamVote) => boolean,
  now: number,
): Pick<Hearing, "isVoteAhead" | "isWinAhead"> {
  const nodes = new Map(
    [...cluster.nodes.values()].map((node) => [node.commonName ?? node.uuid, node]),
  );

  return {
    isVoteAhead(voter, candidate, round) {
      const own = votes.filter(
        (vote) =>
          vote.voter === nodes.get(voter)?.uuid &&
          vote.candidate === nodes.get(candidate)?.uuid &&
          (vote.term === undefined ? vote.at >= spanOf(round, now)[0] : vote.term === round.term),
      );
      return voter !== candidate && own.length > 0 && !own.some(isDrawn);
    },
    isWinAhead(winner, { term, win }) {
      const node = nodes.get(winner);
      const own = node?.raft?.term ?? ((win?.until ?? 0) > now ? term : Infinity);
      return (
        node !== undefined &&
        isCandidate(node) &&
        own <= term - Number(node.role === "pre-candidate")
      );
    },
  };
}

function judgeSentence(sentence: string, hearing: Hearing): readonly Finding[] {
  const findings = Object.entries(REASONS).flatMap(([kind, [pattern, judgeParts]]): Finding[] => {
    const match = pattern.exec(sentence);
    if (match === null) return [];
    const claims = [{ kind, mark: judgeParts(match.groups ?? {}, hearing) }];
    return [{ part: "reason", subject: match[0], words: sentence, claims }];
  });

  const unread = findings.reduce((rest, { subject }) => rest.replace(subject, ""), sentence);
  if (!HAS_REASON.test(unread)) return findings;
  return [...findings, { part: "reason", subject: unread, words: sentence, claims: [UNREADABLE] }];
}
