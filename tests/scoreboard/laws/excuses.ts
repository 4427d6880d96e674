/**
 * A deleted line may leave no trace. So a false claim is excused if it held before the gap, and no
 * remaining line contradicts it. Only the truth and the text of the lines decide that.
 */
import { EARLY_MS, type TimedLine, type Truth, timeOf } from "../../support/server/true-outages.ts";
import type { Cut } from "../judge-timeline.ts";
import type { Claim, Mark } from "../marks.ts";
import type { Changed } from "./changes.ts";

// The patterns are wide on purpose: a needless match can only refuse an excuse.
const NO_LEADER =
  /no (?:\w+ )?leader|lost leader|leadership lost|not the leader|stopped leading|stepp\w+ down|heartbeat timeout|no quorum/i;
const CAMPAIGN = /candidate|election|vote request|requestVote|Msg(?:Pre)?Vote|Got response from/i;
const LEADS =
  /became leader|leader state|Self is new|Started leading|leadership acquired|pipelining/i;
const NAMES_LEADER =
  /(?:metadata leader: |elected leader |leader from \w+ to |payload=|leader(?:-address)?=)([\w.:-]+)/;
const STARTS_OR_STOPS =
  /starting (?:nats|an etcd|consul|nomad)|Peer address|initial configuration|follower|shut(?:ting )?down|SIGTERM|sealed/i;
const PORT_CLOSED = /refused|Client Closed|EOF|reset by peer/;
const RETRY = /\(attempt (?!1\))/;
const CONTACT =
  /connection created|established|became active|pipelining|received|Got Ping|vote granted|rejecting|leader/i;
const RUNS = /follower|unsealed/i;
const TERM = /\bterm\W{1,3}(\d+)/;

/** An answer rounds its times by up to this much. */
const ROUNDING_MS = 1;

export function isExcused([, , , claim]: Mark, cut: Cut, { lines, gapFrom }: Changed): boolean {
  if (claim === undefined || gapFrom === undefined) return false;
  if (claim.from > gapFrom + ROUNDING_MS || claim.until <= gapFrom) return false;

  const contradicts = claim.ways === undefined ? contradictsReign : contradictsAbsence;
  return claim.members.some((member) => {
    const heldUntil = trueEndOf(claim, member, cut.truth, gapFrom);
    if (heldUntil === undefined) return false;
    const subject = subjectOf(member, cut);
    const since = Math.min(gapFrom, heldUntil);
    return !lines.some((line) => line.at > since && contradicts(line, claim, subject));
  });
}

/** When the claim ceased to be true. Undefined unless it was true from its beginning to the gap. */
function trueEndOf(
  claim: Claim,
  member: string,
  truth: Truth,
  gapFrom: number,
): number | undefined {
  const { ways, peers = [] } = claim;
  const spans =
    ways === undefined
      ? truth.leaders.filter(({ name }) => name === member)
      : [member, ...peers]
          .flatMap((name) => truth.members[name]!.away)
          .filter(({ how }) => ways.includes(how))
          .map((span) => ({ ...span, untilLatest: span.unsealed ?? span.untilLatest }));

  return spans
    .filter(({ from }) => timeOf(from, -Infinity) <= claim.from + EARLY_MS)
    .map(({ until, untilLatest }) => timeOf(untilLatest ?? until, Infinity))
    .find((until) => until >= gapFrom - EARLY_MS);
}

interface Subject {
  readonly file: string;
  readonly isNamedIn: (text: string) => boolean;
}

function subjectOf(member: string, { truth, aliases }: Cut): Subject {
  const own = [...aliases].flatMap(([alias, name]) => (name === member ? alias : []));
  // A connection comes from any port of its host.
  const names = new Set([member, ...own.map((alias) => alias.replace(/:\d+$/, ""))]);
  return {
    file: truth.members[member]!.file,
    isNamedIn: (text) => text.split(/[^\w.-]+/).some((word) => names.has(word)),
  };
}

function contradictsReign({ file, text, at }: TimedLine, claim: Claim, leader: Subject): boolean {
  if (at > claim.until + ROUNDING_MS) return false;
  const isClosed = file !== leader.file && PORT_CLOSED.test(text) && leader.isNamedIn(text);
  const termsSince = Number(TERM.exec(text)?.[1]) - (claim.term ?? Infinity);
  // The lines that end a reign agree with it, unless they show that it had ended before.
  if (at >= claim.until - ROUNDING_MS) return termsSince > 1 || (isClosed && RETRY.test(text));
  if (isClosed || termsSince > 0 || NO_LEADER.test(text) || CAMPAIGN.test(text)) return true;
  const named = NAMES_LEADER.exec(text)?.[1];
  if (named !== undefined && !leader.isNamedIn(named)) return true;
  return (file === leader.file ? STARTS_OR_STOPS : LEADS).test(text);
}

function contradictsAbsence({ file, text, at }: TimedLine, claim: Claim, absent: Subject): boolean {
  if (at >= claim.until - ROUNDING_MS) return false;
  if (file === absent.file) return [CONTACT, CAMPAIGN, RUNS].some((words) => words.test(text));
  return CONTACT.test(text) && absent.isNamedIn(text);
}
