/**
 * The history of logs that are still being written. It always equals the result of reading them in
 * one go: if later lines contradict it, the messages from that point on are replaced.
 */
import type {
  Explanation,
  LastSign,
  Message,
  Origin,
  Problem,
} from "#viewer/core/protocol/index.ts";
import { analyse, hasRoles, diagnosed, worstClusterIn } from "../analyse.ts";
import { explanationsOf } from "../recording/explanations.ts";
import { type LogHistory, historyEnd, firstChangeAfter } from "../history/log-history.ts";
import { historyIn } from "../history/history.ts";
import { firstFrom } from "../history/fact-index.ts";
import type { ReadLogs } from "../read/log-reader.ts";
import { NOTICE_MS } from "../read/times.ts";
import { diagnosisOf } from "../causes/log-problems.ts";
import { type TimedMessage, messagesOf } from "../recording/to-recording.ts";
import { RecentFacts } from "./recent-facts.ts";

/** The number of recent facts to keep. Normally up to twice as many are analysed at each update. */
const KEPT_FACTS = 800;

export interface HistoryChange {
  /** This many messages are unchanged; all later ones are new. */
  readonly unchanged: number;
  /** The time of the first message that is no longer true, if there is one. */
  readonly wrongFrom: number | undefined;
  /** New and changed explanations, and the ids of those that later lines have refuted. */
  readonly explanations: readonly (Explanation | { readonly id: string })[];
  /** New and changed problems, and the ids of problems that later lines have refuted. */
  readonly problems: readonly (Problem | { readonly id: string })[];
}

export class LiveHistory {
  /** All messages so far, oldest first. The first one is a `state`. */
  readonly messages: TimedMessage[] = [];
  /** All explanations so far, oldest first. */
  explanations: readonly Explanation[] = [];
  problems: readonly Problem[] = [];
  lastSigns: readonly LastSign[] = [];
  /** The history from the last update. For long logs it covers only the recent facts. */
  recent: LogHistory | undefined;
  /** Like `recent`, but for the Raft group whose roles are shown in `messages`. */
  drawn: LogHistory | undefined;
  #facts: RecentFacts | undefined;
  readonly #origin: (logs: ReadLogs) => Origin;
  readonly #kept: number;
  /** The last change of each node among the first `#folded` messages. */
  #nodes = new Map<string, Message>();
  #folded = 0;

  constructor(origin: (logs: ReadLogs) => Origin, kept = KEPT_FACTS) {
    this.#origin = origin;
    this.#kept = kept;
  }

  /** The time at which the logs currently end. Undefined until they have a fact about Raft. */
  get end(): number | undefined {
    const history = this.recent;
    return history === undefined || history.facts.length === 0 ? undefined : historyEnd(history);
  }

  /** True once old facts have been dropped, so that updates analyse only the recent ones. */
  get isShortened(): boolean {
    return (this.#facts?.from ?? -Infinity) > -Infinity;
  }

  /** The next time after `after` at which a status changes even if no line arrives. */
  nextDue(after: number): number {
    const statuses = this.drawn?.statuses;
    // Some problems end when they have not been logged for a while.
    const lasts = this.problems.some(({ until }) => until === undefined);
    const next = statuses?.times[firstChangeAfter(statuses, after)] ?? Infinity;
    return Math.min(next, lasts ? after + NOTICE_MS : Infinity);
  }

  /**
   * Brings the history up to date, and returns what has changed. `present` is the current time on
   * the logs' clock, and `unfetched` names the files that can't be read at the moment.
   */
  update(logs: ReadLogs, present: number, unfetched?: ReadonlySet<string>): HistoryChange {
    const { from: recent = -Infinity, begin: kept = recent } = this.#facts ?? {};
    const open = this.problems.filter(({ until = Infinity }) => until >= recent);
    const since = Math.min(recent, kept, ...open.map((each) => each.from));
    let evidence = this.#facts?.evidenceWith(logs, since);
    const from = evidence === undefined ? -Infinity : recent;
    if (evidence === undefined) {
      evidence = worstClusterIn(logs).evidence;
      const isLong = logs.facts.length > 2 * this.#kept;
      this.#facts = isLong ? new RecentFacts(evidence, logs, this.#kept) : undefined;
    }

    const begin = Math.min(from, this.#facts?.begin ?? from);
    const isOpen = ({ until = Infinity }: Problem): boolean => until >= from;

    // While a log can't be fetched, its silence means nothing, so don't let time pass.
    const now = unfetched?.size ? 0 : present;
    const whole = analyse(evidence, logs, now, unfetched);
    const history = hasRoles(whole) ? whole : diagnosed(historyIn(evidence, logs, now, unfetched));
    const { problems: found = [], lastSigns = [] } = whole.facts[0] ? diagnosisOf(whole) : {};
    this.recent = whole;
    this.drawn = history;
    this.lastSigns = lastSigns;
    const problems = replaced(this.problems, found, isOpen);
    this.problems = problems.all;
    const told = history.facts[0] ? [...messagesOf(history, this.#origin(logs), present)] : [];
    const isRecent = ({ at, until = at }: Explanation): boolean => at >= begin && until >= from;
    const explanations = replaced(this.explanations, explanationsOf(history), isRecent);
    this.explanations = explanations.all.toSorted((a, b) => a.at - b.at);

    // Drop old facts now, so that this work doesn't delay the next line.
    this.#facts?.forget(history.leaders, this.problems);
    return {
      ...this.#replaceMessages(from, told),
      explanations: explanations.changes,
      problems: problems.changes,
    };
  }

  #replaceMessages(from: number, told: readonly TimedMessage[]) {
    const { messages } = this;
    const settled = firstFrom(messages, from);
    const first = firstFrom(told, from);
    const next = [...this.#seam(from, settled, told.slice(0, first)), ...told.slice(first)];
    let same = 0;
    while (same < next.length && isSame(next[same], messages[settled + same])) same += 1;
    const wrongFrom = messages[settled + same]?.at;
    messages.length = settled + same;
    for (const timed of next.slice(same)) messages.push(timed);

    return { unchanged: settled + same, wrongFrom };
  }

  /** The changes needed to bring the settled messages in line with the recent facts. */
  #seam(at: number, settled: number, before: readonly TimedMessage[]): readonly TimedMessage[] {
    if (settled < this.#folded) {
      this.#nodes = new Map<string, Message>();
      this.#folded = 0;
    }
    foldNodes(this.#nodes, this.messages.slice(this.#folded, settled));
    this.#folded = settled;
    return [...foldNodes(new Map(), before)].flatMap(([uuid, message]) =>
      isSame(this.#nodes.get(uuid), message) ? [] : { at, message: { ...message, ts: at } },
    );
  }
}

/** Replaces the recent items of `known` with those of `told`, and lists what has changed. */
function replaced<Item extends { readonly id: string }>(
  known: readonly Item[],
  told: readonly Item[],
  isRecent: (item: Item) => boolean,
) {
  const before = new Map(known.filter(isRecent).map((each) => [each.id, each]));
  const recent = told.filter((each) => isRecent(each) || before.has(each.id));
  const changed = recent.filter((each) => !isSame(before.get(each.id), each));
  for (const { id } of recent) before.delete(id);
  return {
    all: [...known.filter((each) => !isRecent(each)), ...recent],
    changes: [...[...before.keys()].map((id) => ({ id })), ...changed],
  };
}

function foldNodes(
  nodes: Map<string, Message>,
  messages: readonly TimedMessage[],
): Map<string, Message> {
  for (const { message } of messages) {
    if (message.type === "event") continue;
    const action = message.type === "state" ? "update" : message.action;
    for (const node of message.type === "state" ? message.nodes : [message.node]) {
      nodes.set(node.uuid, { type: "nodechange", action, node });
    }
  }
  return nodes;
}

function isSame<Item>(a: Item, b: Item): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
