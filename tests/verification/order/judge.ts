/** Shows a stream to the page frame by frame, and holds what is drawn against what was true. */
import type { StagedFrame } from "#viewer/app/graph/staged-session.ts";
import { type Cluster, isCandidate, statusOf } from "#viewer/core/cluster/index.ts";
import { type LogInView, logInView } from "#workbench/app/replicated-log/log-in-view.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import { drawnState } from "#workbench/app/store/drawing.ts";
import { drawnPage } from "../../support/app/drawn-page.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import { type Stream, endOf } from "../laws/stream.ts";
import { Clocks } from "./clocks.ts";
import {
  contradicts,
  deniesWin,
  findFalseVote,
  findStaleGrant,
  miscounts,
  missaysWait,
} from "./screen-laws.ts";
import { type TrueState, TrueStates, rolesOf } from "./true-states.ts";
import { TrueVotes } from "./true-votes.ts";

export interface Judgement {
  /**
   * How many frames showed an earlier state, how many crowns had votes to wait for, and how many
   * frames showed a member's vote.
   */
  readonly read: { held: number; crowns: number; voted: number };
  /** For each rule, the first frame that broke it. */
  readonly mistakes: ReadonlyMap<string, string>;
}

/** What one frame shows. */
export interface Screen {
  readonly frame: StagedFrame;
  readonly header: string;
  /** The header has an alarm that is ahead of the picture. */
  readonly isAhead: boolean;
  readonly sentence: string;
  readonly log: LogInView | undefined;
}

type Page = ReturnType<typeof drawnPage>;
type Mark = (rule: string, what: string) => void;

const MOST_LATE_MS = 3_000;
/** The time between two frames while something may be waiting, and otherwise. */
const FRAME_MS = { busy: 40, calm: 1_000 };

/** `spoil` lets a test change the screen, to see that the judge notices. */
export function judge(stream: Stream, spoil = (screen: Screen, _page: Page) => screen): Judgement {
  const viewed = new ViewedPage(stream);
  const { store, eventLog } = viewed.page;
  const page = drawnPage(store);
  const truth = new TrueStates();
  const votes = new TrueVotes();
  const read = { held: 0, crowns: 0, voted: 0 };
  const mistakes = new Map<string, string>();
  const clocks = new Clocks();
  const crowns = new Set<object>();
  const losers = new Set<string>();
  let shown = 0;
  let line = 0;

  for (let now = 0; now <= endOf(stream) + MOST_LATE_MS;) {
    viewed.show(now);
    truth.read(eventLog);
    votes.read(eventLog, store.getState().cluster, now);
    const screen = spoil(readScreen(page, store.getState()), page);
    const { frame } = screen;
    const { cluster, held } = frame.picture;
    const mark: Mark = (rule, what) => {
      if (!mistakes.has(rule)) mistakes.set(rule, `at ${(now / 1_000).toFixed(2)} s: ${what}`);
    };

    // The drawn states are true ones, in their order, and not too late.
    const roles = rolesOf(cluster);
    const fits = (each: TrueState, index: number): boolean =>
      index >= shown && (each.roles === roles || differsByGrants(each, cluster, votes));
    const state = truth.states.findIndex(
      (each, index) => now - each.until < MOST_LATE_MS && fits(each, index),
    );
    if (state < 0) mark(truth.states.some(fits) ? "too late" : "never true", roles);
    if (held !== undefined && now - held.at > MOST_LATE_MS + 0.01) mark("too late", roles);
    shown = Math.max(shown, state);
    read.held += Number(held !== undefined);

    // No vote is still on its way to a winner that wears the crown. A crash ends all waiting.
    for (const win of truth.wins.slice(-5)) {
      const isCrowned = win.state <= shown && win.votes.length > 0;
      const hasJumped = truth.crashes.some((at) => isJump(at, win));
      if (!isCrowned || hasJumped || frame.picture.plans === undefined) continue;
      crowns.add(win);
      if (isAnyFlying(frame, win.votes)) mark("crown before its votes", win.winner);
    }

    judgeScreen(screen, votes, mark);
    judgeLosers(frame, losers, mark);
    const clock = clocks.findBackwards(screen.header, frame);
    if (clock !== undefined) mark("clock runs backwards", clock);
    read.voted += Number(frame.scene.votes.size > 0);

    while ((stream[line]?.at ?? Infinity) <= now) line += 1;
    const isBusy = now - truth.stirredAt <= MOST_LATE_MS + FRAME_MS.calm;
    const calmUntil = Math.min(now + FRAME_MS.calm, stream[line]?.at ?? Infinity);
    now = Math.max(now + FRAME_MS.busy, isBusy ? 0 : calmUntil);
  }

  return { read: { ...read, crowns: crowns.size }, mistakes };
}

function readScreen(page: Page, state: AppState): Screen {
  const frame = page.frame();
  const { words, isAhead } = page.header();
  const log = logInView(drawnState(state));
  return { frame, header: words, isAhead, sentence: page.sentence(), log };
}

function judgeScreen(screen: Screen, votes: TrueVotes, mark: Mark): void {
  const { frame, sentence, log } = screen;
  const header = screen.isAhead ? "" : screen.header;
  const { picture } = frame;
  for (const [part, words] of Object.entries({ header, sentence })) {
    const isUnlike = contradicts(words, picture) || deniesWin(words, picture);
    if (isUnlike) mark(`${part} unlike the graph`, words);
  }

  const vote = findFalseVote(picture, votes);
  if (vote !== undefined) mark("false vote", vote);
  if (miscounts(sentence, picture, votes)) mark("wrong count", sentence);

  const grant = findStaleGrant(frame, votes);
  if (grant !== undefined) mark("grant of an earlier term", grant);
  if (missaysWait(log, picture)) mark("wait for answers", JSON.stringify(log?.caption));
}

/** A candidate that was drawn as not elected never leads that term. `losers` remembers them. */
function judgeLosers({ picture }: StagedFrame, losers: Set<string>, mark: Mark): void {
  for (const { uuid, role, raft } of picture.cluster.nodes.values()) {
    if (raft?.term === undefined) continue;
    const key = `${uuid} in term ${raft.term}`;
    if (picture.votes?.stances?.out.includes(uuid)) losers.add(key);
    if (role === "leader" && losers.has(key)) mark("elected after all", key);
  }
}

/** Whether the drawn roles are the state's, except for candidates that have granted a later vote. */
function differsByGrants({ nodes }: TrueState, drawn: Cluster, { votes }: TrueVotes): boolean {
  const fits = [...drawn.nodes.values()].every((node) => {
    const own = nodes.get(node.uuid);
    if (own === undefined || statusOf(own) === statusOf(node)) return own !== undefined;

    const hasGranted = votes.some(
      ({ voter, term, seq }) => voter === node.uuid && seq && term === node.raft?.term,
    );
    return isCandidate(own) && node.role === "follower" && hasGranted;
  });

  return fits && nodes.size === drawn.nodes.size;
}

/** A crash may have cut this win's votes short if it came after the first of them was reported. */
function isJump(crashAt: number, { at, firstVoteAt }: TrueStates["wins"][number]): boolean {
  return crashAt >= firstVoteAt && crashAt <= at + MOST_LATE_MS;
}

function isAnyFlying({ scene: { packets } }: StagedFrame, votes: readonly number[]): boolean {
  return packets.seq.subarray(0, packets.count).some((seq) => votes.includes(seq));
}
