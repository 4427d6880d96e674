/** Turns a simulated lecture into trials of the ballot table. */
import type { RaftMessage } from "#classroom/core/raft/index.ts";
import { LECTURE_KINDS, type SourceName, drawLecture } from "../faults/lectures/lecture.ts";
import { play } from "../faults/lectures/play.ts";
import type { TruePast } from "../faults/lectures/true-past.ts";
import { type Stream, mapMessages } from "../laws/stream.ts";
import { type Round, Rounds, type Telling, type Trial } from "./truth.ts";

/** The simulated exporter asks for roles this often. */
const POLL_MS = 250;

/** The first viewer's trial, and a late one's. Every fourth lecture has only planned changes. */
export function lectureTrials(seed: number, source: SourceName): readonly Trial[] {
  const isPlain = source === "plain";
  const isSound = seed % 4 === 3;
  const kinds = isSound ? (["handover", "remove"] as const) : LECTURE_KINDS;
  // The plain exporter has a fixed list of members.
  const possible = kinds.filter((kind) => !isPlain || kind !== "remove");
  const plan = { source, possible, ...(isSound && { count: 3, isApart: true }) };
  const { truth, delayMs, viewers } = play(drawLecture(seed, plan));

  const known = {
    ...roundsOf(truth, source === "pfsd"),
    moments: truth.moments,
    handovers: truth.events.filter(({ type }) => type === "handed over"),
    delayMs,
    isDownVague: isPlain || source === "witnesses",
  };
  return viewers
    .slice(0, 2)
    .map(({ stream }) => ({ ...known, stream: isPlain ? varied(stream, seed, truth) : stream }));
}

function roundsOf(truth: TruePast, isPfsd: boolean): Pick<Trial, "rounds" | "preVotes"> {
  const { events, votes = [] } = truth;
  const rounds = new Rounds();
  const preVotes = new Rounds();

  for (const { type, at, member, term } of events) {
    const own = { at, voter: member, candidate: member, isCounted: true };
    if (type === "stood") rounds.of(term).votes.push(own);
    if (type === "sounded out") preVotes.of(term + 1).votes.push(own);
    if (type === "won") addWin(rounds.of(term), member, at, truth);
  }

  if (isPfsd) for (const round of rounds.values()) guessReplies(round, truth);

  const counted = votes.filter(({ isCounted }) => isCounted);
  for (const { at, voter, candidate, term, isPreVote, isGranted, voterState } of votes) {
    if (voterState === undefined) continue;
    const round = (isPreVote ? preVotes : rounds).of(term);
    if (isGranted) {
      const isCounted = counted.some((each) => each.term === term && each.voter === voter);
      round.votes.push({ at, voter, candidate, isCounted });
    } else {
      const { term: voterTerm, hasNewerLog } = voterState;
      round.refusals.push({ at, voter, candidate, voterTerm, hasNewerLog });
    }
  }

  return { rounds, preVotes };
}

function addWin(round: Round, member: string, at: number, truth: TruePast): void {
  const { events, moments, messages = [] } = truth;
  const stepDown = events.find(
    (each) => each.type === "stepped down" && each.member === member && each.at >= at,
  );
  const crash = moments.find(
    (each) => each.at >= at && ![...each.running, ...each.frozen].includes(member),
  );
  const until = Math.min(stepDown?.at ?? Infinity, crash?.at ?? Infinity);
  round.win = { member, at, until };
  if (stepDown?.at !== until || stepDown.term === round.term) return;

  // The times of messages are rounded to milliseconds.
  for (const { arrived, source: by, target, at: arrivedAt } of messages) {
    if (target !== member || arrived?.term !== stepDown.term) continue;
    if (Math.abs(arrivedAt - until) > 1 || arrived.type === "pre-vote") continue;
    round.tellings.push({ at: until, by, how: howOf(arrived), newTerm: arrived.term });
  }
}

/**
 * The simulator's leader also yields to a candidate, or to a lack of answers, which pfsd's never does.
 * The page goes by pfsd's habits, so the next reply with a newer term can't be held against it.
 */
function guessReplies({ term, win, tellings }: Round, { messages = [] }: TruePast): void {
  if (win === undefined || tellings.some(({ how }) => how !== "asks")) return;
  for (const { at, source: by, target, isReply, arrived } of messages) {
    const isNext = target === win.member && at >= win.until - 1 && at < win.until + POLL_MS;
    if (!isNext || !isReply || arrived === undefined || arrived.term <= term) continue;
    tellings.push({ at, by, how: "answers", newTerm: arrived.term, isGuess: true });
  }
}

function howOf({ type }: RaftMessage): Telling["how"] {
  if (type.endsWith("-reply")) return "answers";
  return type === "request-vote" ? "asks" : "leads";
}

/**
 * The plain exporter's votes say neither yes nor no. Two seeds in three rename them, and every
 * second or so keeps only the messages of one member.
 */
function varied(stream: Stream, seed: number, { messages = [] }: TruePast): Stream {
  const turn = Math.floor(seed / 4);
  const own = turn % 2 === 1 ? `n${1 + (seed % 5)}` : undefined;
  const grants = new Set(
    messages
      .filter(({ arrived }) => arrived?.type === "request-vote-reply" && arrived.granted)
      .map(({ at, source, target }) => `${at} ${source} ${target}`),
  );

  return mapMessages(stream, (message, at) => {
    if (message.type !== "event") return message;
    const { source, target, details } = message;
    if (own !== undefined && source !== own && target !== own) return undefined;
    if (details !== "request-vote-reply" || seed % 3 === 0) return message;

    const isGranted = grants.has(`${at} ${source} ${target}`);
    return { ...message, details: isGranted ? "vote-granted" : "vote-refused" };
  });
}
