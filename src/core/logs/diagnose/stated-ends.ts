/** Finds when a problem that lines state was over. */
import { KINDS, type ProblemKind } from "../../diagnosis/index.ts";
import type { LinkFault } from "../../stream/protocol/index.ts";
import { firstFrom } from "../history/fact-index.ts";
import { besideElections } from "../read/records/fact-kinds.ts";
import type { Claim } from "./blame.ts";
import type { Course } from "./course.ts";
import { QUIET_MS, NOTICE_MS } from "../read/times.ts";
import { countIn } from "./evidence.ts";
import { isProbable, isHint } from "../read/signs/sign.ts";

/** Both ends of a link log these. */
export const LINK_FAULTS: Partial<Record<ProblemKind, LinkFault>> = {
  certificate: "certificate rejected",
  "other-cluster": "other cluster",
  "not-a-member": "not a member",
};
/** A rejection is repeated at least this often while it lasts. */
const REPEATED_MS = 45_000;
const NEAR_SIGNS = 20;

/** When it is over, if this is its last sign. `lasts`: only a restart can end it. */
export function overAt(kind: ProblemKind, claim: Claim, lasts: boolean, course: Course): number {
  const { member = "", other, lastAt, at, sign } = claim;
  const ends = sign.fades ? "quiet" : KINDS[kind].ends;
  // Logs that have all fallen silent end what only fades, and nothing else.
  const now = ends === "quiet" ? course.now : course.end;
  // In an excerpt, a pause may be lines that were left out.
  const mayFade = ends === "quiet" || !course.isExcerpt;
  const after = (quietMs: number): number =>
    mayFade && now >= lastAt + quietMs ? lastAt : Infinity;
  if (ends === "moment") return at;
  const gone = kind === "removed" ? after(QUIET_MS) : course.nextAbsence(member, lastAt);
  const restart = course.next(`start ${member}`, lastAt);
  // After any restart or election, a follower may lack entries until the leader has sent them.
  if (kind === "behind" && sign.basis === "symptom")
    return Math.min(gone, after(NOTICE_MS), course.next(`hears ${other} ${member}`, lastAt - 1));
  // A server that has restarted may have a higher limit. If not, it says so again.
  if (ends === "quiet") return Math.min(gone, after(QUIET_MS), kind === "quota" ? restart : gone);
  if (ends === "said") return kind === "behind" ? Math.min(gone, restart) : gone;
  const start =
    member === claim.by
      ? course.nextAfterLine(`start ${member}`, claim, claim.at)
      : course.next(`start ${member}`, at);
  // With whole seconds, it may have joined at the very time of its start.
  const since = lasts && course.endOf(member) > -Infinity ? start - 1 : lastAt;
  // A connection may be made, and then refused: where a member names its leader, that counts.
  const isToldByItself =
    course.system?.namesLeader === true &&
    course.endOf(member) > lastAt &&
    // A peer that has just started doesn't know it yet, and accepts it a moment later.
    !(kind === "not-a-member" && sign.isOwn);
  const heardAfter = (time: number): number =>
    Math.min(course.next(`heard ${member}`, time), course.next(`hears ${member} ${other}`, time));
  const back = Math.min(
    course.next(`joins ${member}`, since),
    isToldByItself && after(REPEATED_MS) === Infinity ? Infinity : heardAfter(since),
    // A server of NATS that restarts doesn't log the leader that it hears of first.
    course.system?.name === "NATS" && !sign.isFatal ? heardAfter(restart) : Infinity,
  );
  if (lasts) return Math.min(gone, back);
  const listed = kind === "not-a-member" ? listedAt(claim, course) : Infinity;
  if (listed < back) return listed;
  const isSilent = course.system?.namesLeader !== true && kind !== "disk-full";
  // A follower of hashicorp/raft says nothing when it has joined, but others have a leader then.
  const led =
    isSilent && !isProbable(sign) && kind === "not-joined"
      ? (course.reigns.find(({ from }) => from > at - NOTICE_MS)?.from ?? Infinity)
      : Infinity;
  const isRepeated =
    kind in LINK_FAULTS &&
    sign.peer !== undefined &&
    course.statusAt(member, course.end)?.life === "up";
  return Math.min(
    gone,
    back,
    Math.max(led, lastAt),
    kind === "not-joined" ? reachedAt(claim, course) : Infinity,
    kind === "not-joined" && sign.detail === "alone"
      ? Infinity
      : after(isRepeated ? REPEATED_MS : QUIET_MS),
  );
}

/** A new leader finds out by a rejected append where a follower's log ends. Both may log that. */
export function isCatchingUp(claims: readonly Claim[], forMs: number, course: Course): boolean {
  if (forMs < NOTICE_MS) return claims.every(({ sign }) => isHint(sign));
  const isAskedAbout =
    course.isPaste && course.history.facts.every(({ fact }) => fact.type !== "role");
  const isOnce = countIn(claims) <= 2 && claims.every(({ sign }) => sign.basis === "symptom");
  return isOnce && !isAskedAbout;
}

/** When the writer that didn't know the member has it in its list. */
function listedAt({ member, by, lastAt, file, line }: Claim, { history }: Course): number {
  const names = history.members.find(({ name }) => name === member)?.names ?? [];
  const list = besideElections(history.facts).find(
    (each) =>
      each.fact.type === "members" &&
      each.owner.name === by &&
      by !== member &&
      (each.at - lastAt || (each.file === file ? each.line - line : 0)) > 0 &&
      each.fact.names.some((name) => names.includes(name)),
  );
  return list?.at ?? Infinity;
}

/** Only a leader's entries make a member log that it lacks earlier ones. */
function reachedAt({ member, lastAt }: Claim, course: Course): number {
  const { signs } = course.history;
  const first = firstFrom(signs, lastAt);
  const lacks = signs
    .slice(first, first + NEAR_SIGNS)
    .find(({ sign, by, peer }) => sign.kind === "behind" && by === member && peer === undefined);
  return lacks?.at ?? Infinity;
}
