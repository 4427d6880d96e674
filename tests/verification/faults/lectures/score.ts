/** Counts the mistakes that the viewers of one lecture would see. */
import { writeReplayOf } from "#workbench/app/slow-motion/writes.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { groupBy, sumOf } from "#viewer/core/base/index.ts";
import type { WriteReplay } from "#workbench/core/history/tell/election-replay/index.ts";
import { contradictionsAt } from "../../laws/contradictions.ts";
import { pageViewOf } from "../../laws/page-view.ts";
import { endOf } from "../../laws/stream.ts";
import { judgeWriteSteps } from "../../truth/judge-write-steps.ts";
import { WARM_UP_MS } from "../views/trace.ts";
import { REPORTS_MS, differences, disorders, electionName } from "./agreement.ts";
import { type Claim, claimText, isSpell } from "./claims.ts";
import { brokenOutages, lateCauses } from "./judge-cards.ts";
import {
  type Hearing,
  isBrief,
  judgeClaim,
  longestRun,
  momentsIn,
  testOf,
} from "./judge-claims.ts";
import { PictureJudge } from "./judge-pictures.ts";
import { refusalFaults, restartFaults } from "./judge-reasons.ts";
import { isWriteAsTold, writeClaims } from "./judge-writes.ts";
import { roundFaults } from "./judge-rounds.ts";
import { TallyJudge } from "./judge-tallies.ts";
import type { PlayedLecture, Viewer } from "./play.ts";
import { ViewedPage } from "./surfaces.ts";
import { type TrueFault, type TrueMoment, isLinked } from "./true-past.ts";
import { lossFaults } from "./judge-losses.ts";

export const MISTAKES = {
  winners: "claims with a wrong winner or term",
  wrong: "other claims with a wrong member, role, side, entry, cause or number of rounds",
  mistimed: "times that are off by more than the source's delay, and aren't bounds",
  replaced: "members that are called the leader after they were replaced",
  causes: "causes that follow their effect",
  outages: "outages that are told as two",
  losses: "lost leaders without terms that get a wrong length or cause, or two cards",
  pictures: "replays with a wrong arrow, or a wrong or missing cut",
  disordered: "steps that come before their cause, or show what a member didn't yet have",
  differing: "facts on which two surfaces differ",
  untold: "visible faults of over 7 s, and elections, that no card tells",
  clients: "requests and values that are wrong or missing",
  tallies: "live tallies with a wrong or missing vote",
} as const;

export interface Mistake {
  readonly kind: keyof typeof MISTAKES;
  readonly viewer: Viewer["name"];
  readonly text: string;
}

export interface LectureScore {
  readonly mistakes: readonly Mistake[];
  readonly claims: number;
  /** The different live tallies that were read. */
  readonly tallies?: number;
  /** The different rows and values that were read. Only simulated lectures have them. */
  readonly clientClaims?: number;
  /** The cards of the viewer who saw it all. */
  readonly cards: number;
  /** The cards that all viewers have at the end, and how many of them have a wrong claim. */
  readonly finalCards: { readonly shown: number; readonly wrong: number };
  readonly faults: number;
  /** How many faults were staged, visible or not, and how many of them that viewer's cards tell. */
  readonly coverage: { readonly staged: number; readonly told: number };
  /** How many splits the viewers watched for over 7 s, and how many of them their cards tell. */
  readonly splits: { readonly watched: number; readonly told: number };
  /** In how many readings the viewers' graphs had an inferred split, and in how many a false one. */
  readonly inferredSplits?: { readonly drawn: number; readonly wrong: number };
}

const VISIBLE_MS = 7_000;
const READ_MS = 500;
const SPLIT_KINDS: ReadonlySet<string> = new Set(["isolate", "split", "three-sides"]);

export function scoreLecture(lecture: PlayedLecture): LectureScore {
  const scores = lecture.viewers.map((viewer) => scoreViewer(viewer, lecture));
  return {
    mistakes: scores.flatMap(({ mistakes }) => mistakes),
    claims: scores.reduce((sum, { claims }) => sum + claims, 0),
    tallies: scores.reduce((sum, { tallies = 0 }) => sum + tallies, 0),
    cards: scores[0]!.cards,
    finalCards: {
      shown: sumOf(scores.map(({ finalCards }) => finalCards.shown)),
      wrong: sumOf(scores.map(({ finalCards }) => finalCards.wrong)),
    },
    coverage: scores[0]!.coverage,
    splits: {
      watched: sumOf(scores.map(({ splits }) => splits.watched)),
      told: sumOf(scores.map(({ splits }) => splits.told)),
    },
    inferredSplits: {
      drawn: sumOf(scores.map(({ inferredSplits }) => inferredSplits?.drawn ?? 0)),
      wrong: sumOf(scores.map(({ inferredSplits }) => inferredSplits?.wrong ?? 0)),
    },
    faults: countFaults(lecture.truth.faults),
  };
}

/** Faults that come together are one. A removed member is replaced later, which is a change of its own. */
function countFaults(faults: readonly TrueFault[]): number {
  const separate = faults.filter(
    ({ from }, index) => from > (faults[index - 1]?.from ?? -Infinity) + REPORTS_MS,
  );
  return sumOf(separate.map(({ kind }) => (kind === "remove" ? 2 : 1)));
}

/** Reads the live picture twice a second, and the cards just before each repair and at the end. */
function scoreViewer(viewer: Viewer, lecture: PlayedLecture): Omit<LectureScore, "faults"> {
  const { truth, delayMs } = lecture;
  const page = new ViewedPage(viewer.stream);
  const end = endOf(viewer.stream);
  const troubles = truth.faults
    .map(({ until }) => until - 500)
    .filter((at) => at > viewer.from && at < end);
  const mistakes = new Map<string, Mistake>();
  const add = (kind: Mistake["kind"], text: string, key = text): void => {
    mistakes.set(key, { kind, viewer: viewer.name, text });
  };
  const watchedAt = watchedIn(viewer);
  const judged = new Set<string>();
  const tallies = new TallyJudge();
  const pictures = new PictureJudge(page.page, lecture);
  let readAt = viewer.from + READ_MS;
  for (const now of [...troubles.toSorted((a, b) => a - b), end]) {
    for (; readAt < now; readAt += READ_MS) {
      page.show(readAt);
      tallies.read(page.page.store.getState(), readAt, lecture);
      pictures.noteLiveCut(readAt);
      pictures.countInferredSplit(readAt);
      for (const text of writeFaults(page, readAt, lecture)) add("wrong", text);
    }

    const shownCards = page.cardsAt(now);
    const shown = shownCards.flatMap(({ claims }) => claims);
    const hearing = { truth, delayMs, now, watchedAt };
    for (const text of lateCauses(shownCards, hearing)) add("causes", text);
    for (const text of brokenOutages(shown, viewer.stream, hearing)) add("outages", text);

    for (const found of contradictionsAt(pageViewOf(page.page.store.getState()))) {
      add("differing", JSON.stringify(found));
    }

    for (const claim of shown) {
      const text = claimText(claim);
      const isRecent = isSpell(claim) && (claim.until ?? now) > now - 30_000;
      if (judged.has(text) && !isRecent) continue;

      judged.add(text);
      const ruling = judgeClaim(claim, hearing);
      if (ruling !== undefined) {
        add(
          ruling,
          `${text}, read at ${now / 1_000}`,
          `${claim.type} ${claim.members.join()} ${claim.from}`,
        );
      }
    }
  }

  const cards = page.cardsAt(end);
  const claims = cards.flatMap((card) => card.claims);
  for (const text of untold(claims, viewer.from + delayMs, end - delayMs, lecture)) {
    add("untold", text);
  }

  // A viewer must have watched some heartbeats to miss them.
  const losses = lecture.losses?.filter(({ at }) => at > viewer.from + VISIBLE_MS) ?? [];
  for (const text of lossFaults(losses, cards)) add("losses", text);

  for (const text of disorders(cards, page)) add("disordered", text);
  for (const replay of viewer.name === "late" ? [] : writeReplays(page, lecture)) {
    const name = `write ${replay.entry.index}-${replay.entry.term}`;
    const [wrong] = judgeWriteSteps(replay, lecture.writes!, (at) => WARM_UP_MS + at + delayMs);
    if (wrong) add("disordered", `${name}: ${wrong.claim} in step ${wrong.step} (${wrong.phase})`);
    const [fault] = pictures.faultsOf(replay);
    if (fault) add("pictures", `${name}: ${fault}`);
  }

  for (const election of cards.flatMap(({ elections }) => elections)) {
    const replay = page.replayOf(election);
    const [fault] = replay ? pictures.faultsOf(replay) : [];
    if (fault) add("pictures", `${electionName(election)}: ${fault}`);
  }

  for (const text of reasonFaults(page, lecture)) add("wrong", text);

  for (const text of differences(cards, page, viewer.stream)) add("differing", text);
  for (const text of tallies.faults) add("tallies", text);
  const staged = truth.faults.filter(({ members }) => members.length > 0);
  const told = staged.filter((fault) =>
    fault.members.every((member) => tells(claims, fault, member, delayMs)),
  );
  const coverage = { staged: staged.length, told: told.length };
  const atEnd = { truth, delayMs, now: end, watchedAt };
  const wrongCards = cards.filter((card) => card.claims.some((claim) => judgeClaim(claim, atEnd)));

  return {
    mistakes: [...mistakes.values()],
    claims: claims.length,
    cards: cards.length,
    finalCards: { shown: cards.length, wrong: wrongCards.length },
    tallies: tallies.seen.size,
    coverage,
    splits: countSplits(claims, viewer.from, atEnd),
    inferredSplits: pictures.inferredSplits,
  };
}

/** A split is told by a claim of a cut that names one of its members, and is true during it. */
function countSplits(
  claims: readonly Claim[],
  since: number,
  { truth, now, watchedAt }: Hearing,
): LectureScore["splits"] {
  const cuts = claims.filter(isSpell).filter(({ type }) => type === "split" || type === "cut off");
  const watched = truth.faults.filter(
    ({ kind, from, until }) =>
      SPLIT_KINDS.has(kind) && Math.min(until, now) - Math.max(from, since) > VISIBLE_MS,
  );

  const told = watched.filter(({ members, from, until }) =>
    cuts.some((cut) => {
      const shared = momentsIn(
        truth,
        Math.max(from, cut.from),
        Math.min(until - 1, cut.until ?? now),
      );
      return (
        members.some((each) => namesIn(cut).includes(each)) && shared.some(testOf(cut, watchedAt))
      );
    }),
  );

  return { watched: watched.length, told: told.length };
}

/** Looks up which member the viewer's stream has last called `current`. */
export function watchedIn({ stream }: Viewer): Hearing["watchedAt"] {
  const turns: { readonly at: number; readonly uuid: string }[] = [];
  for (const { at, messages } of stream) {
    for (const message of messages) {
      if (message.type === "event") continue;
      const nodes = message.type === "state" ? message.nodes : [message.node];
      const uuid = nodes.find(({ state }) => state?.includes("current"))?.uuid;
      if (uuid !== undefined && uuid !== turns.at(-1)?.uuid) turns.push({ at, uuid });
    }
  }

  return (at) => (turns.findLast((turn) => turn.at <= at) ?? turns[0])?.uuid;
}

/** What is wrong about failed rounds, refusals and restarts. */
function* reasonFaults(page: ViewedPage, lecture: PlayedLecture): Generator<string> {
  const { absences, episodes } = sessionHistory(page.page.live);
  for (const election of episodes.flatMap(({ elections }) => elections)) {
    const { folded = [], steps = [] } = page.replayOf(election) ?? {};
    for (const step of folded) yield* roundFaults(step, lecture);
    for (const { refusals = [] } of steps) yield* refusalFaults(refusals, lecture.truth);
  }

  yield* restartFaults(absences, lecture);
}

function writeFaults({ page }: ViewedPage, now: number, { writes }: PlayedLecture): string[] {
  if (writes === undefined) return [];
  return writeClaims(page.live, now)
    .filter((claim) => !isWriteAsTold(claim, writes))
    .map(
      ({ index, term, fate, tookMs }) =>
        `write ${index}-${term} was not ${fate} as told (${tookMs} ms)`,
    );
}

/** Replays the first and the last entry of each term, which are those that the faults hit. */
function* writeReplays({ page }: ViewedPage, { writes }: PlayedLecture): Generator<WriteReplay> {
  if (writes === undefined) return;
  const byTerm = groupBy(writes.entries.values(), ({ term }) => term);
  for (const { index, term } of new Set(
    [...byTerm.values()].flatMap((all) => [all[0], all.at(-1)!]),
  )) {
    const replay = writeReplayOf(page.live, { index, term });
    if (replay !== undefined) yield replay;
  }
}

function* untold(
  claims: readonly Claim[],
  from: number,
  until: number,
  { truth, delayMs }: PlayedLecture,
): Generator<string> {
  for (const fault of truth.faults) {
    const moments = momentsIn(truth, Math.max(from, fault.from), Math.min(until, fault.until));
    for (const member of fault.members) {
      if (longestRun(moments, (moment) => shows(fault, member, moment)) <= VISIBLE_MS) continue;
      const isTold = tells(claims, fault, member, delayMs);
      if (!isTold && (fault.kind !== "remove" || fault.from > from)) {
        yield `${fault.kind} ${member} at ${fault.from / 1_000}`;
      }
    }
  }

  const [first, ...later] = momentsIn(truth, from, until);
  for (const member of new Set(later.flatMap(({ voters }) => voters))) {
    const isTold = claims.some(({ type, members }) => type === "added" && members[0] === member);
    if (!isTold && !first!.terms.has(member)) yield `added ${member}`;
  }

  for (const event of truth.events) {
    const { type, member, at } = event;
    if (type !== "won" || at < from || at > until) continue;
    const isTold = claims.some(
      (claim) =>
        claim.type === type && claim.members[0] === member && Math.abs(claim.from - at) <= delayMs,
    );
    if (!isTold && !isBrief(event, truth, delayMs)) yield `${type} ${member} at ${at / 1_000}`;
  }
}

/** Whether a claim names the member during the fault. A removal may take effect only later. */
function tells(
  claims: readonly Claim[],
  fault: TrueFault,
  member: string,
  delayMs: number,
): boolean {
  return claims.some(
    (claim) =>
      namesIn(claim).includes(member) &&
      (claim.from <= fault.until || (claim.type === "removed" && fault.kind === "remove")) &&
      (isSpell(claim) ? (claim.until ?? Infinity) : claim.from + delayMs) >= fault.from,
  );
}

function namesIn(claim: Claim): readonly (string | undefined)[] {
  if (isSpell(claim)) return [...claim.members, claim.other, ...(claim.sides?.flat() ?? [])];
  return claim.type === "stood" || claim.type === "won" ? [] : claim.members;
}

/** A crash always shows. A freeze or a cut does while a leader calls the member, or is that member. */
function shows({ kind }: TrueFault, member: string, moment: TrueMoment): boolean {
  const { voters, running, claimants } = moment;
  if (kind === "remove") return !voters.includes(member);
  if (!voters.includes(member) || running.length === 0 || kind === "handover") return false;
  if (kind === "kill") return true;
  if (kind === "freeze") return claimants.length > 0;
  const partners = claimants.includes(member) ? running : claimants;
  return running.includes(member) && partners.some((each) => !isLinked(moment, member, each));
}
