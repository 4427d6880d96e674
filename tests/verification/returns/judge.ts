/**
 * Reads what the page says of returns, and of the members in the write that each had missed. It holds
 * each claim against what the members really did.
 */
import { returnReplayOf, writeReplayOf } from "#workbench/app/slow-motion/writes.ts";
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import { summarize } from "#workbench/app/summary/summarize.ts";
import { buildStatusLine, connectionOf } from "#workbench/app/ui/status/index.ts";
import { type RaftNode, lastIndex } from "#classroom/core/raft/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import type { Session } from "#workbench/app/store/index.ts";
import { termInRuns } from "#workbench/core/stream/replicated-log/index.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import { STEP_MS, nameOf } from "../faults/simulated-cluster.ts";
import type { HandledCall, Trial } from "./trial.ts";

/** A sentence about the return of `member`, which took the time from `from` to `to`. */
export interface Told {
  readonly text: string;
  readonly member: string;
  readonly from: number;
  readonly to: number;
}

/** What really happened in that time. */
interface Scene {
  readonly member: string;
  /** The calls to the member, and its own. */
  readonly received: readonly HandledCall[];
  readonly sent: readonly HandledCall[];
  readonly states: readonly RaftNode[];
  readonly wasAway: boolean;
  /** Whether it was down or frozen lately, and whether it runs. */
  readonly hasStopped: boolean;
  readonly runs: boolean;
  /** The highest term that another member led. */
  readonly rivalTerm: number;
}

type Claim = readonly [words: RegExp, isTrue: (scene: Scene, ...parts: string[]) => boolean];

/** A message may be reported this long after it was handled, or before. */
const DELAY_MS = 1_500;
/** No fault of a trial, with the election after it, lasts longer. */
const AWAY_MS = 45_000;
/** An exporter notices within this time that a member has stopped. */
const NOTICED_MS = 5_000;
const LOOK_EVERY_MS = 1_000;

const ENTRIES = String.raw`entr(?:y|ies) (\d+)(?:–(\d+))?`;
const words = (pattern: string): RegExp => new RegExp(pattern.replace("ENTRIES", ENTRIES));

export const CLAIMS: Readonly<Record<string, Claim>> = {
  back: [
    /^(\S+) is (?:back|heard from)/,
    ({ member, wasAway, runs }, name) => name === member && wasAway && runs,
  ],
  gone: [
    /^(\S+) (?:goes down|is frozen|does not answer)/,
    ({ member, hasStopped }, name) => name === member && hasStopped,
  ],
  "lost the lead": [
    /^(\S+) (?:is deposed|steps down|is a (?:pre-)?candidate)/,
    ({ member, states }, name) =>
      name === member &&
      states[0]?.role === "leader" &&
      states.some(({ role }) => role !== "leader"),
  ],
  "higher term": [
    /(\S+) answered it with the higher term (\d+)/,
    ({ sent }, name, term) =>
      sent.some(
        (each) => each.member === name && each.after.term === +term && each.call.term < +term,
      ),
  ],
  lacks: [
    words("lacks ENTRIES"),
    ({ received }, first) => received.some(({ before }) => lastIndex(before.log) === +first - 1),
  ],
  checks: [
    /^(\S+) checks for entry (\d+) of term (\d+)/,
    ({ received }, name, index, term) =>
      received.some((each) => each.leader === name && asksFor(each, +index, +term)),
  ],
  "log ends": [
    /refuses\. Its log (?:ends at (\d+)|is empty)/,
    ({ received }, end = "0") =>
      received.some((each) => isRefused(each) && lastIndex(each.before.log) === +end),
  ],
  "steps back": [
    words("steps back: it sends ENTRIES"),
    ({ received }, first) => received.some((each) => isRefused(each) && previousOf(each) >= +first),
  ],
  sends: [
    words(
      String.raw`^(\S+) (?:steps back: it )?sends ENTRIES(?:, to follow entry (\d+)(?: of term (\d+))?)?`,
    ),
    ({ received }, name, first, last = first, previous = "0", term) =>
      received.some(
        (each) =>
          each.leader === name &&
          carries(each, +first, +last) &&
          asksFor(each, +previous, term === undefined ? undefined : +term),
      ),
  ],
  matches: [
    /^Entry (\d+) matches/,
    ({ received }, index) =>
      received.some(
        (each) => !isRefused(each) && asksFor(each, +index, termAt(each.before, +index)),
      ),
  ],
  stores: [
    words(String.raw`(\S+) stores ENTRIES`),
    ({ member, received }, name, first, last = first) =>
      name === member && appends(received, +first, +last),
  ],
  got: [
    words(String.raw`lacked ENTRIES\. It got \w+ from (\S+?)\.`),
    ({ received }, first, last = first, name) =>
      appends(
        received.filter(({ leader }) => leader === name),
        +first,
        +last,
      ),
  ],
  // The simulator keeps an entry's term, so this only checks that pfsd would have changed it.
  relabels: [
    /^(pfsd) gives a copy its holder's term/,
    ({ received }) =>
      received.some(
        ({ call, before, after }) => termAt(after, lastIndex(before.log) + 1) < call.term,
      ),
  ],
  "still calls": [
    /still calls as leader(?: of|, in) term (\d+)/,
    ({ sent, rivalTerm }, term) =>
      rivalTerm > +term && sent.some(({ call }) => call.term === +term),
  ],
  "still claims": [
    /still claim(?:s|ed) to lead term (\d+)/,
    ({ states, rivalTerm }, led) =>
      rivalTerm > +led && states.some(({ role, term }) => role === "leader" && term === +led),
  ],
  "later term": [
    /^(\S+) refuses\. It is in term (\d+)/,
    ({ sent }, name, term) =>
      sent.some((each) => each.member === name && isRefused(each) && each.before.term === +term),
  ],
  stands: [
    /stands in term (\d+): still too old/,
    ({ states, rivalTerm }, stood) =>
      rivalTerm > +stood &&
      states.some(({ role, term }) => role === "candidate" && term === +stood),
  ],
  hears: [
    /hears (\S+), and follows in term (\d+)/,
    ({ received }, name, term) =>
      received.some((each) => follows(each, name) && each.after.term === +term),
  ],
  follows: [
    /follows (\S+?)\. It had/,
    ({ received }, name) => received.some((each) => follows(each, name)),
  ],
};

/** Every step of each return's replay, and each sentence about one above the picture. */
export function readReturns({ stream, lengthMs }: Trial): readonly Told[] {
  const viewed = new ViewedPage(stream);
  const { live, store } = viewed.page;
  const spans = new Map<number, Omit<Told, "text">>();
  const told = new Map<string, Told>();

  for (let ms = 0; ms <= lengthMs; ms += LOOK_EVERY_MS) {
    viewed.show(ms);
    const now = instant(ms);
    for (const { at, member } of replicatedLogOf(live).returnsUntil(now)) {
      if (spans.has(at)) continue;
      const { steps = [] } = returnReplayOf(live, at) ?? {};
      const span = { member, from: steps[0]?.at ?? at, to: at };
      spans.set(at, span);
      for (const { headline, explanation } of steps) {
        told.set(`${at} ${headline}`, { ...span, text: `${headline} ${explanation}` });
      }
    }

    const state = store.getState();
    const connection = connectionOf(state, now);
    const line = buildStatusLine(state, now, connection);
    const { lead, rest, returnedAt = NaN } = summarize(state, now, line, connection);
    const span = spans.get(returnedAt);
    if (span) told.set(`${returnedAt}`, { ...span, text: `${lead} ${rest}` });
  }

  return [...told.values(), ...readMemberNews(live)];
}

/** The steps about members, in the last write of each term and in those that a catch-up brought. */
function readMemberNews(session: Session): readonly Told[] {
  const history = replicatedLogOf(session);
  const now = session.liveTime();
  const { members, committed } = history.logsAt(now);
  const lost = [...members.values()].flatMap(({ overwritten = [] }) => overwritten);
  const missed = history.returnsUntil(now).flatMap((found) => {
    const index = found.type === "catch-up" ? found.accepted.end + 1 : 0;
    return { index, term: termInRuns(committed, index) ?? 0 };
  });

  return [...missed, ...[...committed, ...lost].map(({ last, term }) => ({ index: last, term }))]
    .flatMap((entry) => writeReplayOf(session, entry)?.steps ?? [])
    .filter(({ kind, write }) => kind === "role" && write?.won === undefined)
    .map(({ headline, explanation, at }) => {
      const member = headline.split(" ")[0]!.replace("node-", "n");
      return { text: `${headline} ${explanation}`, member, from: at, to: at + STEP_MS };
    });
}

/** Returns the kinds of the claims that were read, and the false ones. */
export function judge(trial: Trial, told = readReturns(trial)) {
  const read: string[] = [];
  const mistakes: string[] = [];

  for (const each of told) {
    const scene = sceneOf(trial, each);
    const before = read.length;
    for (const [kind, [pattern, isTrue]] of Object.entries(CLAIMS)) {
      const [, ...parts] = pattern.exec(each.text.replaceAll("node-", "n")) ?? [];
      if (parts.length === 0) continue;
      read.push(kind);
      if (!isTrue(scene, ...parts)) mistakes.push(`${kind} at ${each.to}: ${each.text}`);
    }

    if (read.length === before) mistakes.push(`unknown words at ${each.to}: ${each.text}`);
  }

  return { read, mistakes };
}

function sceneOf({ calls, steps }: Trial, { member, from, to }: Told): Scene {
  const during = calls.filter(({ at }) => at >= from - DELAY_MS && at <= to + DELAY_MS);
  const hostsSince = (since: number) =>
    steps.filter(({ at }) => at >= since && at <= to).flatMap(({ hosts }) => hosts);
  const own = (since: number) => hostsSince(since).filter(({ id }) => nameOf(id) === member);
  const rivals = hostsSince(from - DELAY_MS).filter(
    ({ id, raft }) => nameOf(id) !== member && raft.role === "leader",
  );

  return {
    member,
    received: during.filter((each) => each.member === member),
    sent: during.filter(({ leader }) => leader === member),
    states: own(from - DELAY_MS).map(({ raft }) => raft),
    wasAway: own(from - AWAY_MS).some(({ status }) => status !== "running"),
    hasStopped: own(from - NOTICED_MS).some(({ status }) => status !== "running"),
    runs: own(from - DELAY_MS).some(({ status }) => status === "running"),
    rivalTerm: Math.max(0, ...rivals.map(({ raft }) => raft.term)),
  };
}

function isRefused({ reply }: HandledCall): boolean {
  return reply !== undefined && "success" in reply && !reply.success;
}

function previousOf({ call }: HandledCall): number {
  return "prevLogIndex" in call ? call.prevLogIndex : NaN;
}

function asksFor({ call }: HandledCall, index: number, term: number | undefined): boolean {
  if (!("prevLogIndex" in call)) return false;
  return call.prevLogIndex === index && call.prevLogTerm === (term ?? call.prevLogTerm);
}

function carries({ call }: HandledCall, first: number, last: number): boolean {
  return (
    "entries" in call && call.entries[0]?.index === first && call.entries.at(-1)?.index === last
  );
}

/** A thawed member finds a queue of calls, each of which repeats the last one's entries and adds more. */
function appends(calls: readonly HandledCall[], first: number, last: number): boolean {
  const accepted = calls.filter((each) => !isRefused(each) && previousOf(each) < first);
  return (
    accepted.some(({ before }) => lastIndex(before.log) === first - 1) &&
    accepted.some(({ after }) => lastIndex(after.log) === last)
  );
}

function follows({ leader, call, after }: HandledCall, name: string): boolean {
  return leader === name && after.role === "follower" && after.term === call.term;
}

function termAt({ log }: RaftNode, index: number): number {
  if (index === log.snapshot.index) return log.snapshot.term;
  return log.entries.find((entry) => entry.index === index)?.term ?? NaN;
}
