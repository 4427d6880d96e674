/** The laws of README.md: each changes a run, and says how the answers must agree. */
import { memoizeWeak } from "#viewer/core/base/index.ts";
import type { ClusterNode } from "#viewer/core/cluster/index.ts";
import { REPLICATION_TIMEOUT_MS } from "#workbench/core/stream/failure-detector/index.ts";
import { type Message, habitsOf } from "#viewer/core/protocol/index.ts";
import { type SeededRandom, seededRandom } from "../../support/core/seeded-random.ts";
import type { Verdict } from "../../support/verdicts.ts";
import { Answers, SHIFT_MS } from "./answers.ts";
import {
  type Change,
  batched,
  delayed,
  drifting,
  inSeconds,
  renamed,
  reordered,
  shifted,
  shuffled,
  specificationOnly,
  stepping,
  withKind,
  withLateReports,
  withRepeatedState,
  withoutFact,
  withoutOrigin,
  withoutPayloads,
  withoutReplies,
} from "./changes.ts";
import {
  type Comparison,
  type Violation,
  allOf,
  noFaultCalledHealthy,
  noNewAccusation,
  noNewAlarm,
  noNewAlarmWithoutTerms,
  noNewProblem,
  sameElections,
  sameVerdicts,
} from "./comparisons.ts";
import { contradictionsIn } from "./contradictions.ts";
import { merged, spanOf } from "./merge.ts";
import { deadStayDead, nothingVanishes, withOwnLog, withRequest } from "./pictures.ts";
import { type Run, type Stream, endOf, startingAt } from "./stream.ts";

export interface Trial {
  readonly original: Answers;
  readonly changed?: Answers;
  readonly violations: readonly Violation[];
}

export interface Law {
  readonly name: string;
  /** It is about several exporters of one run. */
  readonly needsPeers?: true;
  /** It plays whole pages, so CI's share gives it only some of those runs. */
  readonly isSlow?: true;
  /** Another seed gives another change. */
  readonly isRandom?: true;
  readonly tryOn: (run: Run, random: SeededRandom) => Trial;
}

const KINDS = ["pfsd", "hashicorp/raft", "etcd-io/raft", "myraft"];
const FACTS = ["term", "commitIndex", "lastLogIndex", "lastLogTerm", "matchIndex"] as const;

const sameAnswer = allOf(sameVerdicts, sameElections, noNewAccusation);
const atMostLessSure = (isHidden?: (fault: Verdict) => boolean): Comparison =>
  allOf(noFaultCalledHealthy(isHidden), noNewAlarm);

/** Only `origin.reach` and `origin.cuts` let a cut count before it has lasted 5 s. */
function isKnownEarly({ at, problems, report }: Verdict): boolean {
  const isYoung = problems.every(({ from }) => at - from < REPLICATION_TIMEOUT_MS);
  const { reach, cuts } = report.cluster.origin ?? {};
  return isYoung && (reach ?? cuts?.[0]) !== undefined;
}

/** In Raft, a member that accepts a call has the leader's entries. Only its own report can deny it. */
function isOnlyInOwnReport({ problems }: Verdict): boolean {
  return problems.length > 0 && problems.every(({ brief }) => brief.includes("log differs"));
}

/** All laws share the answers to a run as it was recorded. */
const originalOf = memoizeWeak(({ streams, start }: Run) => {
  const [only = []] = streams;
  return new Answers(streams.length > 1 ? merged(streams) : only, start);
});

function trialOf(original: Answers, stream: Stream, compare: Comparison): Trial {
  const changed = new Answers(stream, original.start);
  return { original, changed, violations: compare(original, changed) };
}

/** Changes the stream that the viewer gets, after any merging. */
function changing(change: Change, compare: Comparison): Law["tryOn"] {
  return (run, random) => {
    const original = originalOf(run);
    return trialOf(original, change(original.stream, random), compare);
  };
}

/** Changes the exporters' streams before they are merged. */
function changingExporters(
  change: (streams: readonly Stream[], random: SeededRandom) => readonly Stream[],
  compare: Comparison,
): Law["tryOn"] {
  return (run, random) => {
    const streams = change(run.streams, random);
    const [only = []] = streams;
    const stream = streams.length > 1 ? merged(streams, spanOf(run.streams)) : only;
    return trialOf(originalOf(run), stream, compare);
  };
}

/** A run that shows a habit of pfsd is compared under two of the other names. */
function tryAnotherKind(run: Run, random: SeededRandom): Trial {
  const messages = run.streams.flat().flatMap((line) => line.messages);
  const hasHabit =
    showsHabit(messages) || run.streams.some(keepsRoleWhenDeposed) || missesCallingLeader(messages);
  const kinds = KINDS.filter((kind) => !hasHabit || !habitsOf({ kind }).relabelsEntries);
  const named = (kind: string) => run.streams.map((stream) => withKind(stream, kind));
  const own = hasHabit
    ? random.oneOf(kinds)
    : messages.find((it) => it.type === "state")?.origin?.kind;
  const base = hasHabit ? { ...run, streams: named(own ?? "") } : run;
  const other = random.oneOf(kinds.filter((kind) => kind !== own));

  return changingExporters(() => named(other), sameAnswer)(base, random);
}

/** Without its origin, a stream of pfsd is read as one of any other system. */
function tryWithoutOrigin(run: Run, random: SeededRandom): Trial {
  const messages = run.streams.flat().flatMap((line) => line.messages);
  const hasHabit = showsHabit(messages) || missesCallingLeader(messages);
  const streams = run.streams.map((stream) => withKind(stream, "myraft"));
  const base = hasHabit ? { ...run, streams } : run;
  return changing(withoutOrigin, atMostLessSure(isKnownEarly))(base, random);
}

/** A leader was answered with a higher term, and has reported no other role two seconds later. */
function keepsRoleWhenDeposed(stream: Stream): boolean {
  const leaders = new Map<string, { readonly term: number; deposedAt?: number }>();
  for (const { at, messages } of stream) {
    if ([...leaders.values()].some(({ deposedAt = at }) => at - deposedAt > 2_000)) return true;
    for (const it of messages) {
      if (it.type === "event") {
        const leader = it.details.endsWith("-reply") ? leaders.get(it.target) : undefined;
        if (leader && Number(it.payload?.["term"]) > leader.term) leader.deposedAt ??= at;
        continue;
      }

      for (const { uuid, state = "", raft } of it.type === "state" ? it.nodes : [it.node]) {
        if (!state.includes("leader") || raft?.term === undefined) {
          leaders.delete(uuid);
        } else if (leaders.get(uuid)?.term !== raft.term) {
          leaders.set(uuid, { term: raft.term });
        }
      }
    }
  }

  return false;
}

/** A member has applied more than its commit index, or a committed entry has two terms. */
function showsHabit(messages: readonly Message[]): boolean {
  const reports = messages.flatMap((it) => {
    if (it.type === "event") return [];
    return it.type === "state" ? it.nodes : [it.node];
  });

  const terms = new Map<number, number>();
  for (const { raft = {} } of reports) {
    const { commitIndex = 0, lastApplied = 0, lastLogIndex, lastLogTerm } = raft;
    if (lastApplied > commitIndex) return true;
    if (lastLogIndex !== commitIndex || lastLogTerm === undefined) continue;
    if ((terms.get(commitIndex) ?? lastLogTerm) !== lastLogTerm) return true;
    terms.set(commitIndex, lastLogTerm);
  }

  return false;
}

/** Whether a leader's calls go on arriving while it is listed as unreachable. */
function missesCallingLeader(messages: readonly Message[]): boolean {
  const calls = new Map<string, number>();
  for (const it of messages) {
    if (it.type === "event") {
      const count = calls.get(it.source);
      if (count !== undefined && it.details === "heartbeat") calls.set(it.source, count + 1);
      if ((count ?? 0) > 2) return true;
      continue;
    }

    for (const { uuid, state } of it.type === "state" ? it.nodes : [it.node]) {
      if (state?.includes("unreachable")) calls.set(uuid, calls.get(uuid) ?? 0);
      else if (state !== undefined) calls.delete(uuid);
    }
  }

  return false;
}

/** Another exporter comes first, since that one is watched. */
function inAnotherOrder(streams: readonly Stream[], random: SeededRandom): readonly Stream[] {
  const first = random.oneOf(streams.slice(1));
  const others = streams.filter((stream) => stream !== first);
  return [first, ...shuffled(others, random)];
}

function withOneDelayed(streams: readonly Stream[], random: SeededRandom): readonly Stream[] {
  const slow = random.oneOf(streams);
  return streams.map((stream) => (stream === slow ? delayed(stream, random) : stream));
}

function addingExporter({ streams, start }: Run, random: SeededRandom): Trial {
  const more = shuffled(streams, random).slice(0, 2 + random.below(streams.length - 1));
  const fewer = more.toSpliced(random.below(more.length), 1);

  // After its last message, a recording says nothing of what the cluster does.
  const span = { from: spanOf(streams).from, until: spanOf(fewer).until };
  const added = more.find((stream) => !fewer.includes(stream)) ?? [];

  return trialOf(
    new Answers(merged(fewer, span), start),
    merged(more, span),
    noFaultCalledHealthy((fault) => showsReturn(added, fault)),
  );
}

/** The only fault is that members are down, and this exporter has since seen each of them send. */
function showsReturn(exporter: Stream, { at, state, problems, report }: Verdict): boolean {
  const { out } = report.situation;
  const isBack = ({ uuid, isInactive, changedAt }: ClusterNode): boolean =>
    isInactive &&
    exporter.some(
      (line) =>
        line.at > (changedAt ?? Infinity) + SHIFT_MS &&
        line.at <= at &&
        line.messages.some((it) => it.type === "event" && it.source === uuid),
    );

  const names = new Set(out.map(({ uuid }) => report.nameOf(uuid)));
  const isAllTold = problems.every(
    ({ kind, members }) => kind === "unreachable" && members.every((name) => names.has(name)),
  );

  return state === "degraded" && isAllTold && out.length > 0 && out.every(isBack);
}

/** Compares one host with all. It is one that ran to the end, so it has seen the others fail. */
function namingAllHosts({ streams, start }: Run, random: SeededRandom): Trial {
  const span = spanOf(streams);
  const hosts = streams.map((stream, index) => withRequest(stream, index + 1));
  const one = random.oneOf(hosts.filter((host) => endOf(host) >= span.until));
  const compare = allOf(nothingVanishes, deadStayDead(hosts));
  return trialOf(new Answers(merged([one], span), start), merged(hosts, span), compare);
}

function addingMatchIndex({ streams: [stream = []], start }: Run): Trial {
  const original = new Answers(withOwnLog(stream, "nothing"), start);
  return trialOf(original, withOwnLog(stream, "matchIndex"), nothingVanishes);
}

/** Heartbeats and replies go on while a follower can't pass writes on. Only its exporter's check shows it. */
function isOnlyForwarding({ problems }: Verdict): boolean {
  return problems.length > 0 && problems.every(({ kind }) => kind === "cannot-forward");
}

const startingLate: Change = (stream, random) => {
  const share = random.below(900) / 1_000;
  const begin = stream[0]?.at ?? 0;
  return startingAt(stream, begin + share * (endOf(stream) - begin));
};

export const LAWS: readonly Law[] = [
  { name: "rename", isRandom: true, tryOn: changing(renamed, sameAnswer) },
  { name: "reorder", isRandom: true, tryOn: changing(reordered, sameAnswer) },
  { name: "shift-ts", isRandom: true, tryOn: changing(shifted, sameAnswer) },
  { name: "drift-ts", isRandom: true, tryOn: changing(drifting, sameAnswer) },
  { name: "step-ts", isRandom: true, tryOn: changing(stepping, sameAnswer) },
  { name: "batch", isRandom: true, tryOn: changing(batched, sameAnswer) },
  { name: "repeat-state", isRandom: true, tryOn: changing(withRepeatedState, sameAnswer) },
  { name: "kind", isRandom: true, tryOn: tryAnotherKind },
  {
    name: "exporter-order",
    needsPeers: true,
    isRandom: true,
    tryOn: changingExporters(inAnotherOrder, allOf(sameVerdicts, noNewAccusation)),
  },
  {
    name: "late-reports",
    isRandom: true,
    tryOn: changing(withLateReports, allOf(sameElections, noNewAccusation)),
  },
  {
    name: "late-exporter",
    needsPeers: true,
    isRandom: true,
    tryOn: changingExporters(withOneDelayed, sameAnswer),
  },
  { name: "add-exporter", needsPeers: true, isRandom: true, tryOn: addingExporter },
  { name: "more-hosts", needsPeers: true, isSlow: true, isRandom: true, tryOn: namingAllHosts },
  { name: "more-fields", tryOn: addingMatchIndex },
  { name: "no-origin", tryOn: tryWithoutOrigin },
  ...FACTS.map((fact) => ({
    name: `no-${fact}`,
    tryOn: changing(
      (stream) => withoutFact(stream, fact),
      atMostLessSure(fact === "lastLogIndex" ? isOnlyInOwnReport : undefined),
    ),
  })),
  { name: "no-payload", tryOn: changing(withoutPayloads, atMostLessSure()) },
  { name: "no-replies", tryOn: changing(withoutReplies, atMostLessSure()) },
  { name: "ts-in-seconds", tryOn: changing(inSeconds, atMostLessSure()) },
  {
    name: "specification-only",
    tryOn: changing(
      specificationOnly,
      allOf(noFaultCalledHealthy(isOnlyForwarding), noNewAlarmWithoutTerms),
    ),
  },
  { name: "late-start", isRandom: true, tryOn: changing(startingLate, noNewProblem) },
  {
    name: "no-contradiction",
    tryOn: (run) => ({ original: originalOf(run), violations: contradictionsIn(originalOf(run)) }),
  },
];

export function appliesTo(law: Law, run: Run): boolean {
  return law.needsPeers !== true || run.streams.length > 1;
}

/** What is drawn depends only on the seed and the names, so that one trial can be repeated alone. */
export function tryLaw(law: Law, run: Run, seed: number): Trial {
  const hash = Buffer.from(`${law.name} ${run.name}`).reduce(
    (sum, byte) => (Math.imul(sum, 31) + byte) >>> 0,
    seed,
  );
  return law.tryOn(run, seededRandom(hash));
}
