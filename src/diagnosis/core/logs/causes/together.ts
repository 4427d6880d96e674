/** Merges findings that are caused by the same fault. */
import { compareNames, during, groupBy } from "#viewer/core/base/index.ts";
import { type ProblemFinding, changeBy, sumOfComplaints } from "#workbench/core/problems/index.ts";
import { NOTICED_MS, NOTICE_MS, QUIET_MS, REPEAT_MS, RETRY_MS } from "../read/times.ts";
import { countIn, isSilent, lastEnd, overlapping } from "../history/links.ts";
import type { TimedSign } from "../history/log-history.ts";
import type { Lookup } from "../history/lookup.ts";
import { evidenceOf } from "./evidence.ts";
import { between } from "../history/fact-index.ts";

/** This many short losses of contact are reported as one recurring problem. */
const REPEATS = 3;

/** A merged finding, and the findings that it replaces. */
type Joined = readonly [whole: ProblemFinding, parts: readonly ProblemFinding[]];

/**
 * Rule 12: links that fail together are one problem, and so is a loss of contact that keeps coming
 * back. Weaker symptoms that began at the same time are merged into it. The sides of a partition
 * are found elsewhere, by `partitionsIn`.
 */
export function together(
  findings: readonly ProblemFinding[],
  lookup: Lookup,
): readonly ProblemFinding[] {
  return [lostEverybody, repeatedCuts].reduce((all, join) => {
    const joined = join(all, lookup);
    const replaced = new Set(joined.flatMap(([, parts]) => parts));
    return [...all.filter((each) => !replaced.has(each)), ...joined.map(([whole]) => whole)];
  }, findings);
}

/**
 * Merges the findings of a member that reaches none of its peers, if no log shows who is at fault.
 */
function lostEverybody(findings: readonly ProblemFinding[], lookup: Lookup): readonly Joined[] {
  const unconfirmed = findings.filter(
    ({ kind, detail, members: [peer], others = [], links = [], from }) =>
      others.length === 1 &&
      peer !== undefined &&
      // Rule 4: if the peer logged regularly and stopped just then, the peer is at fault.
      lookup.endOf(peer) + (lookup.history.habits.paceMs ?? 0) < from &&
      lookup.statusAt(peer, from + NOTICE_MS)?.life !== "down" &&
      (kind === "slow-network"
        ? detail === "unanswered"
        : kind === "unreachable" &&
          links.some(({ fault }) => fault === undefined || isSilent({ fault }))),
  );

  return [...groupBy(unconfirmed, ({ others }) => others?.[0] ?? "")].flatMap(([member, own]) =>
    overlapping(own, ({ from }) => from + NOTICED_MS).flatMap((parts): readonly Joined[] => {
      const [first] = parts;
      const lost = new Set(parts.flatMap(({ members }) => members));
      if (lost.size < 2) return [];

      const rest = lookup.history.members.filter(({ name }) => name !== member && !lost.has(name));
      if (rest.some(({ name }) => lookup.statusAt(name, first.from)?.life !== "absent")) return [];

      const ends = parts.flatMap(({ until }) => until ?? []);
      if (ends.length % parts.length > 0) return [];

      const whole: ProblemFinding = {
        ...first,
        kind: "unreachable",
        began: changeBy(first.from),
        count: countIn(parts),
        complaints: parts.every(({ complaints }) => complaints)
          ? sumOfComplaints(parts.flatMap(({ complaints }) => complaints ?? []))
          : undefined,
        evidence: parts.flatMap(({ evidence }) => evidence.slice(0, 1)),
        links: parts.flatMap(({ links = [] }) => links),
      };
      if (parts.every((part) => hadWorked(part, lookup))) {
        const blamed = { members: [member], others: [...lost].toSorted(compareNames) };
        return [[{ ...whole, ...blamed, detail: "everybody", effect: "risk" }, parts]];
      }

      // The peers may never have run, so don't blame the member that reports them.
      const isAlike = ({ detail, effect, until }: ProblemFinding): boolean =>
        detail === first.detail && effect === first.effect && until === first.until;

      // The merged finding keeps the first peer's address, which the next step suggests trying.
      return parts.every(isAlike)
        ? [[{ ...whole, members: [...lost], wasLeader: false, startedAt: undefined }, parts]]
        : [];
    }),
  );
}

/**
 * Whether the cluster had a leader shortly before the finding. A `slow-network` finding proves
 * that, because only a leader complains of missing replies.
 */
function hadWorked({ kind, from }: ProblemFinding, lookup: Lookup): boolean {
  const wasLed = (ms: number): boolean => lookup.leadershipAt(from - ms) !== undefined;
  return kind === "slow-network" || [REPEAT_MS, RETRY_MS, NOTICE_MS, 1].some(wasLed);
}

/**
 * Joins short losses of contact into one problem, "keeps losing contact". That takes `REPEATS` cuts
 * of up to a minute each, at most five minutes apart.
 */
function repeatedCuts(findings: readonly ProblemFinding[], lookup: Lookup): readonly Joined[] {
  const sorted = findings.toSorted((a, b) => a.from - b.from);
  const isSymptom = ({ kind, confidence, detail }: ProblemFinding): boolean =>
    kind === "unreachable"
      ? detail !== "stopped" && detail !== "shutdown"
      : kind === "slow-network" || (kind === "slow-disk" && confidence === "probable");

  const cuts = lookup.history.events.flatMap(({ type, member: { name }, at, until = Infinity }) => {
    if (type !== "lost-contact" || until - at > REPEAT_MS) return [];
    // Count the cut only if another member led meanwhile, and neither had a problem that explains
    // it.
    const leader = [at, until - 1]
      .map((time) => lookup.leadershipAt(time)?.leader.name ?? name)
      .find((each) => each !== name);

    const explains = (each: ProblemFinding): boolean =>
      !isSymptom(each) &&
      each.kind !== "clock-drift" &&
      each.members.some((one) => one === name || one === leader);
    if (leader === undefined || during(sorted, at, until).some(explains)) return [];

    return { member: name, from: at, until };
  });

  const runsOf = (all: typeof cuts) => overlapping(all, ({ until }) => until + QUIET_MS);
  const own = [...groupBy(cuts, ({ member }) => member).values()].flatMap(runsOf);

  return runsOf(own.filter((run) => run.length > 1).flat()).flatMap((times): readonly Joined[] => {
    const count = overlapping(times).length;
    if (count < REPEATS) return [];

    const from = times[0].from;
    const until = lastEnd(times);
    const members = [...new Set(times.map(({ member }) => member))];

    const parts = during(sorted, from, until).filter(
      (each) =>
        isSymptom(each) &&
        (each.kind === "unreachable"
          ? (each.until ?? Infinity) <= until + REPEAT_MS &&
            during(times, each.from, each.until).some((cut) => each.members.includes(cut.member))
          : during(times, each.from).length > 0),
    );

    const isOwn = ({ by, peer = by }: TimedSign) => members.includes(by) || members.includes(peer);
    const complaints = between(lookup.signs("unreachable"), from, until).filter(isOwn);
    const requests = between(lookup.signs("no-majority"), from, until).filter(isOwn);
    const quoted = evidenceOf(complaints.length > 0 ? complaints : requests, lookup);
    const beside = parts.find(({ kind }) => kind !== "unreachable")?.evidence;

    // The problem is over once the next cut is well overdue.
    const overdue = until + Math.min(QUIET_MS, (3 * (until - from)) / times.length);
    const whole: ProblemFinding = {
      kind: "unreachable",
      effect: "risk",
      members,
      from,
      began: changeBy(from),
      until: lookup.now > overdue ? until : undefined,
      times,
      count,
      confidence: "probable",
      evidence: beside === undefined ? quoted : [...quoted.slice(0, 1), ...beside],
    };

    return [[whole, parts]];
  });
}
