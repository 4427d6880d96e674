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
} from "../../../../core/stream/protocol/index.ts";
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

/** Up to twice this many facts are processed again for each new one. */
const KEPT_FACTS = 800;

export interface HistoryChange {
  /** This many messages are unchanged; all later ones are new. */
  readonly unchanged: number;
  /** The time of the first message that is no longer true, if there is one. */
  readonly wrongFrom: number | undefined;
  /** New and changed explanations, and the ids of those that later lines have refuted. */
  readonly explanations: readonly (Explanation | { readonly id: string })[];
  /** The same for problems. */
  readonly problems: readonly (Problem | { readonly id: string })[];
}

export class LiveHistory {
  /** In the order of time; the first is a `state`. */
  readonly messages: TimedMessage[] = [];
  /** In the order of time. */
  explanations: readonly Explanation[] = [];
  problems: readonly Problem[] = [];
  lastSigns: readonly LastSign[] = [];
  /** Covers only the recent facts once there are many. */
  recent: LogHistory | undefined;
  /** The same for the group whose roles the messages give. */
  drawn: LogHistory | undefined;
  #facts: RecentFacts | undefined;
  readonly #origin: (logs: ReadLogs) => Origin;
  readonly #kept: number;
  /** The last change of each node before `#folded`, an index into `messages`. */
  #nodes = new Map<string, Message>();
  #folded = 0;

  constructor(origin: (logs: ReadLogs) => Origin, kept = KEPT_FACTS) {
    this.#origin = origin;
    this.#kept = kept;
  }

  /** When the logs end so far; undefined while they say nothing of Raft. */
  get end(): number | undefined {
    const history = this.recent;
    return history === undefined || history.facts.length === 0 ? undefined : historyEnd(history);
  }

  /** Only the recent lines are read again for each new one. */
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

  /** `present`: by the clock of the logs. `unfetched`: files that can't be read at present. */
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
    // What can't be fetched is not known to be quiet.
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
    // Done now, so that the next line does not have to wait for it.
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

/** What is recent in `told` takes the place of what is recent in `known`. */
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
    for (const node of message.type === "state" ? message.nodes : [message.node])
      nodes.set(node.uuid, { type: "nodechange", action, node });
  }
  return nodes;
}

function isSame<Item>(a: Item, b: Item): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
