/**
 * Decides from the counters whether a follower answers its leader. A kind of message is a reply if
 * its name says so, or else if it comes whenever one is expected, which clients' requests don't.
 *
 * A *round* is a time in which the followers send the same kind of message. Exporters report
 * different parts of the traffic, so there are six tests, and the worst result counts:
 * - `silenceAtCalls`: the leader's heartbeats to c used to get replies, and now get none.
 * - `silenceAtFirstCalls`: b has replied to each of the first few heartbeats, and c to none.
 * - `silenceAtRounds`: b and c used to reply together, and now only b does.
 * - `silenceInSample`: some of c's replies used to be reported, and now none are.
 * - `silenceAtRewording`: the replies ended just as the calls to c changed their words.
 * - `silenceBehindRequests`: b's replies have ended and c's go on, though b still sends other things.
 *
 * An *alarm* tells users that the follower has failed. A *doubt* only withholds "healthy".
 */
import { EVIDENCE_MS } from "./interval-estimator.ts";
import { type InboundKind, type MessageSeries, POOL, surveyOf } from "./message-series.ts";
import { mayBeRewording } from "./own-names.ts";
import { REPLY_RATE, REPLY_ROUND_MS, type ReplyCounter, combineCounters } from "./reply-counter.ts";

export type FollowerStatus =
  | { readonly kind: "responding" }
  /** It replied reliably until `since`, or all calls have failed from then on. This is an alarm. */
  | { readonly kind: "unresponsive"; readonly since: number }
  /** It misses calls of a kind that gets replies, but has sent too few itself. This is a doubt. */
  | { readonly kind: "suspected" }
  /** It is silent in a stream that may have only a sample of the replies. This is a doubt too. */
  | { readonly kind: "weaklySuspected" }
  /** The stream doesn't show either way. */
  | { readonly kind: "unknown" };

/** How many replies it takes before a silence is a doubt, and before it is an alarm. */
const REPLIES = { forDoubt: 5, forAlarm: 8 };
/** A silence counts only after this many rounds without a reply. */
const MIN_ROUNDS = 3;
/** Where replies are often left out, a silence must be less likely than this to come by chance. */
const SIGNIFICANCE = 1e-5;
const NEARLY_ALL = 0.9;
const SEVERITY = { unknown: 0, responding: 0, weaklySuspected: 1, suspected: 2, unresponsive: 3 };

export const UNKNOWN: FollowerStatus = { kind: "unknown" };
const RESPONDING: FollowerStatus = { kind: "responding" };
const SUSPECTED: FollowerStatus = { kind: "suspected" };
const WEAKLY_SUSPECTED: FollowerStatus = { kind: "weaklySuspected" };

/** Whether replies are missing that the exporter would have reported. */
export function isSilence({ kind }: FollowerStatus): boolean {
  return kind === "unresponsive" || kind === "suspected";
}

/** The worst that any kind of a follower's messages shows. */
export function statusFrom(all: readonly MessageSeries[], at: number): FollowerStatus {
  let worst = UNKNOWN;
  for (const series of all) {
    worst = worseOf(worst, silenceAtCalls(series));
    worst = worseOf(worst, silenceAtFirstCalls(series));
    worst = worseOf(worst, silenceAtRounds(series, at));
    worst = worseOf(worst, silenceInSample(series));
    worst = worseOf(worst, silenceAtRewording(series));
  }
  if (worst !== UNKNOWN || all.some(missesRounds)) return worst;
  if (all.some(isResponding)) return RESPONDING;
  return all.some(silenceBehindRequests) ? WEAKLY_SUSPECTED : UNKNOWN;
}

/**
 * Whether the others keep replying without this follower. Its reply to the last write then proves
 * nothing, though it has missed no write since.
 */
function missesRounds({ kind, rounds }: MessageSeries): boolean {
  return kind.repliesTo !== undefined && rounds.missedRounds >= MIN_ROUNDS;
}

function worseOf(a: FollowerStatus, b: FollowerStatus): FollowerStatus {
  return a !== b && SEVERITY[b.kind] > SEVERITY[a.kind] ? b : a;
}

/** Whether these messages are replies, and recent enough to prove anything. */
function isResponding(series: MessageSeries): boolean {
  const { kind, rounds, heardAt } = series;
  if (heardAt === -Infinity || rounds.missedRounds >= MIN_ROUNDS) return false;
  // Requests keep a follower from being accused, but don't show that it hears the leader.
  if (kind.name === POOL || series.calls.some((each) => isStale(each, heardAt))) return false;
  if (kind.repliesTo !== undefined || answersCalls(series)) return true;
  return rounds.isReliable(REPLIES.forDoubt) && hasRounds(kind);
}

function isStale({ unansweredRounds, expectedAt }: ReplyCounter, heardAt: number): boolean {
  return unansweredRounds >= MIN_ROUNDS && expectedAt - heardAt >= EVIDENCE_MS;
}

/** Its other messages may be replies in other words, such as refusals. So this is only a doubt. */
function silenceBehindRequests({ kind, calls, heardAt }: MessageSeries): boolean {
  if (kind.name === POOL || kind.repliesTo !== undefined) return false;
  const isMissed = (counter: ReplyCounter): boolean => {
    const { call, received, expected, missed, unanswered, expectedAt } = counter;
    if (unanswered === missed || !isStale(counter, heardAt)) return false;
    if (received < REPLIES.forAlarm) return false;
    if (received < NEARLY_ALL * (expected + missed - unanswered)) return false;
    const answeredAt = surveyOf(kind, `answered ${call}`, () =>
      newestOf(
        kind.series.filter((each) => answeredAmong([call], each).length > 0 && isResponding(each)),
      ),
    );
    return answeredAt > (heardAt + expectedAt) / 2;
  };
  return calls.some(isMissed);
}

/**
 * Judges the calls that this follower has left unanswered, by how such calls are usually answered.
 */
function silenceAtCalls(series: MessageSeries): FollowerStatus {
  const { kind, calls, heardAt } = series;
  if (!calls.some((each) => isOverdue(each, heardAt))) return UNKNOWN;

  const missed = calls.filter((each) => isOverdue(each, heardAt)).map(({ call }) => call);
  const usual = surveyOf(kind, JSON.stringify(missed), () => findUsualReplies(kind, missed));
  if (usual === undefined) return UNKNOWN;

  const { due, isSample } = usual;
  const counter = counterOf(series, due);
  // A sample's rate is only an estimate, so its silence must be twice as long.
  if (mayBeChance(counter.missed / (isSample ? 2 : 1), usual.all)) return UNKNOWN;

  const midway = (counter.missedSince + counter.expectedAt) / 2;
  const othersGoOn = usual.heardAt > midway;

  // Replies to any other call than a heartbeat may have ended with the writes.
  if (!othersGoOn && !(counter.isReliable(REPLIES.forAlarm) && keepsPace(counter, series))) {
    return kind.repliesTo === "heartbeat" ? WEAKLY_SUSPECTED : UNKNOWN;
  }

  if (isSample) return WEAKLY_SUSPECTED;
  if (usual.areReplies) return silenceOf(counter);
  return usual.mayBeReplies ? SUSPECTED : UNKNOWN;
}

/** How the followers together answer some kinds of call, with messages of one kind. */
interface UsualReplies {
  /** Those of the calls that get a reply. */
  readonly due: ReadonlySet<string>;
  readonly all: ReplyCounter;
  /** When any follower that answers them was last heard. */
  readonly heardAt: number;
  readonly isSample: boolean;
  readonly areReplies: boolean;
  readonly mayBeReplies: boolean;
}

/** Only a kind of call that has had replies is expected to get one. Heartbeats often get none. */
function findUsualReplies(kind: InboundKind, calls: readonly string[]): UsualReplies | undefined {
  const named = calls.filter((call) => call === kind.repliesTo);
  const isNamed = named.length > 0;
  const repliers = kind.series.filter((each) =>
    isNamed ? answersItsCall(each) : answeredAmong(calls, each).length > 0,
  );
  if (repliers.length === 0) return undefined;

  const due = new Set(isNamed ? named : repliers.flatMap((each) => answeredAmong(calls, each)));
  return {
    due,
    all: combineCounters(kind.series.map((each) => counterOf(each, due))),
    heardAt: newestOf(repliers),
    isSample: !repliers.some((each) => counterOf(each, due).isReliable(0)),
    // One follower's requests may happen to have the pace of the calls. Those of two hardly do.
    areReplies: isNamed || repliers.length >= Math.min(2, kind.series.length),
    mayBeReplies: repliers.some(answersOneKind),
  };
}

function counterOf({ calls }: MessageSeries, names: ReadonlySet<string>): ReplyCounter {
  return combineCounters(calls.filter(({ call }) => names.has(call)));
}

function newestOf(all: readonly MessageSeries[]): number {
  return Math.max(...all.map(({ heardAt }) => heardAt));
}

/**
 * Judges a follower that has never replied, while slow calls have given the others too few turns to
 * show how the stream reports replies. A sample may begin like that, so this is only a doubt.
 */
function silenceAtFirstCalls({ kind, calls, heardAt }: MessageSeries): FollowerStatus {
  if (heardAt > -Infinity) return UNKNOWN;
  const own = calls.find(({ call }) => call === kind.repliesTo);
  if (own === undefined || !isOverdue(own, heardAt)) return UNKNOWN;

  // The reply to the newest call may be on its way.
  const answersEach = ({ call, received, expected, missed }: ReplyCounter): boolean =>
    call === own.call && received >= MIN_ROUNDS && received === expected && missed <= 1;
  const isComplete = surveyOf(kind, "complete", () => {
    const heard = kind.series.filter((each) => each.heardAt > -Infinity);
    return heard.length > 0 && heard.every((each) => each.calls.some(answersEach));
  });
  return isComplete ? WEAKLY_SUSPECTED : UNKNOWN;
}

/** A mock's random events may be named as replies, so only those that follow their call count. */
function answersItsCall({ kind, calls }: MessageSeries): boolean {
  return calls.some(
    ({ call, received }) => call === kind.repliesTo && received >= REPLIES.forDoubt,
  );
}

/** Among calls of several kinds, a few requests easily find one each to follow. */
function answersOneKind({ calls, messages }: MessageSeries): boolean {
  const least = Math.min(REPLIES.forAlarm, NEARLY_ALL * messages);
  return calls.some((counter) => counter.isReliable(least));
}

/**
 * Judges the rounds in which only other followers were heard. That works even if the stream lacks
 * the calls to a silent follower, or if only some calls get replies.
 */
function silenceAtRounds({ kind, rounds, heardAt }: MessageSeries, at: number): FollowerStatus {
  if (!isOverdue(rounds, heardAt) || !hasRounds(kind)) return UNKNOWN;
  const all = surveyOf(kind, "rounds", () =>
    combineCounters(kind.series.map((each) => each.rounds)),
  );
  // Rounds are shorter while a follower is missing from them, so they count half.
  if (mayBeChance(rounds.missed / 2, all)) return UNKNOWN;
  const silence = silenceOf(rounds);
  // A doubt ends with the others' replies: an idle cluster gives no chance to clear it.
  return silence === SUSPECTED && at - rounds.expectedAt > EVIDENCE_MS ? UNKNOWN : silence;
}

/**
 * Judges a stream that has only a sample of the replies under a name of the exporter's own. It can
 * be recognised only if calls are so frequent that each follower is still heard in most rounds.
 */
function silenceInSample(series: MessageSeries): FollowerStatus {
  const { kind, calls, rounds, heardAt, messages, spanMs } = series;
  const counter = calls.find(
    (each) => isOverdue(each, heardAt) && each.missedIntervalMs <= REPLY_ROUND_MS,
  );
  if (counter === undefined || kind.repliesTo !== undefined) return UNKNOWN;
  const isSampled = surveyOf(kind, "sampled", () => kind.series.every(mayBeSample));
  if (kind.series.length < 2 || !isSampled) return UNKNOWN;

  // Busy clients are heard in every round too, so this is only a doubt.
  if (isOverdue(rounds, heardAt)) return WEAKLY_SUSPECTED;
  if (counter.received < NEARLY_ALL * messages) return UNKNOWN;

  // All are silent. If only the writes had ended, the calls that got replies would have too.
  const callsIfIdle = counter.expected - messages;
  const callsNow = spanMs / counter.missedIntervalMs;
  return callsNow > (callsIfIdle + counter.expected) / 2 ? WEAKLY_SUSPECTED : UNKNOWN;
}

/** Such a call may be a retry, or need no reply. So this is only a doubt. */
function silenceAtRewording(series: MessageSeries): FollowerStatus {
  const { kind, calls, heardAt } = series;
  const isAnswered = (usual: ReplyCounter): boolean =>
    usual.call === kind.repliesTo ? answersItsCall(series) : usual.isReliable(REPLIES.forAlarm);
  const isDoubtful = (counter: ReplyCounter): boolean =>
    isOverdue(counter, heardAt) &&
    calls.some((usual) => mayReplace(counter, usual) && isAnswered(usual));
  return calls.some(isDoubtful) ? WEAKLY_SUSPECTED : UNKNOWN;
}

/** Two calls that took turns before the silence are two messages, however alike their words are. */
function mayReplace(counter: ReplyCounter, usual: ReplyCounter): boolean {
  const isNew = counter.expected === 0 || usual.expectedAt < counter.firstExpectedAt;
  return isNew && mayBeRewording(counter.call, usual.call);
}

/** Whether these messages come in most rounds, but for only some calls, and once at most for each. */
function mayBeSample(series: MessageSeries): boolean {
  const { calls, rounds, messages, spanMs } = series;
  if (!rounds.isReliable(REPLIES.forAlarm) || spanMs / messages > 2 * REPLY_ROUND_MS) return false;
  return !answersCalls(series) && combineCounters(calls).inTurn >= NEARLY_ALL * messages;
}

/** Whether followers send this kind together, and in reply to calls if the stream shows any. */
function hasRounds(kind: InboundKind): boolean {
  return surveyOf(kind, "has rounds", () => findRounds(kind));
}

function findRounds({ series, repliesTo }: InboundKind): boolean {
  // A follower that sends alone is in every round, so it takes a second one.
  const regular = series.filter(({ rounds }) => rounds.isReliable(MIN_ROUNDS));
  const repliers = regular.filter(({ rounds }) => rounds.isReliable(REPLIES.forDoubt));
  if (regular.length < 2 || repliers.length === 0) return false;
  if (repliesTo !== undefined || regular.every(isPrompt)) return true;
  return repliers.some((each) => each.calls.length === 0 || answersCalls(each));
}

/** Whether these messages come just after calls of one kind, though not every call gets one. */
function isPrompt({ calls, messages }: MessageSeries): boolean {
  return calls.some(({ received }) => received >= NEARLY_ALL * messages);
}

/**
 * The status of a silent follower: an alarm if it used to reply reliably, and otherwise a doubt.
 */
function silenceOf(counter: ReplyCounter): FollowerStatus {
  if (!counter.isReliable(REPLIES.forAlarm)) return SUSPECTED;
  return { kind: "unresponsive", since: counter.missedSince };
}

/** Whether a follower's messages pair up with calls, one for one. */
function answersCalls({ calls, messages }: MessageSeries): boolean {
  let received = 0;
  for (const counter of calls) if (counter.isReliable(0)) received += counter.received;
  return received >= Math.max(REPLIES.forDoubt, REPLY_RATE * messages);
}

/**
 * The kinds of call among `names` that these messages answer. One message may follow calls of two
 * kinds, so there must be enough messages left when the other kinds have had theirs.
 */
function answeredAmong(names: readonly string[], series: MessageSeries): readonly string[] {
  const answered: string[] = [];
  let expected = 0;
  let left = series.messages;
  for (const counter of series.calls) {
    if (!names.includes(counter.call)) {
      left -= counter.received;
    } else if (counter.isReliable(REPLIES.forDoubt)) {
      answered.push(counter.call);
      expected += counter.expected;
    }
  }

  const isEnough = left >= Math.min(REPLY_RATE * expected, series.messages / 4);
  return isEnough && answersCalls(series) ? answered : [];
}

/**
 * Whether replies have been missing for long enough to matter, counted from the first missed one. A
 * follower that was never reached gets half the time.
 */
export function isOverdue(counter: ReplyCounter, reachedAt: number): boolean {
  if (counter.missedRounds < MIN_ROUNDS) return false;
  const limitMs = reachedAt === -Infinity ? EVIDENCE_MS / 2 : EVIDENCE_MS;
  return counter.expectedAt - counter.missedSince >= limitMs;
}

/** Whether an exporter that reports a sample of the replies may have left out so many in a row. */
function mayBeChance(missed: number, { expected, inTurn }: ReplyCounter): boolean {
  return Math.max(0, 1 - inTurn / expected) ** missed > SIGNIFICANCE;
}

/**
 * Whether the missed calls are like those that got replies. A library that answers only writes may
 * give its heartbeats the same name, but its calls slow down when the cluster becomes idle.
 */
function keepsPace(counter: ReplyCounter, { kind, messages, spanMs }: MessageSeries): boolean {
  const { call, missedIntervalMs, slowestAnsweredMs } = counter;
  if (missedIntervalMs < (2 * spanMs) / messages) return true;
  if (call !== kind.repliesTo) return false;
  return call === "heartbeat" || slowestAnsweredMs >= NEARLY_ALL * missedIntervalMs;
}
