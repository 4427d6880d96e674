/** Feeds the entries of a recording to the history, and keeps the votes that it does not. */
import { type Instant, START, displayText, entryOf, instant } from "../../../../core/base/index.ts";
import { INCIDENTS_LIMIT, LEADERSHIPS_LIMIT } from "../../../../core/history/fold/index.ts";
import type { Incident } from "../../../../core/history/incidents/index.ts";
import { MessageHistory } from "../../../../core/history/intake/index.ts";
import { isLeading, majorityOf } from "../../../../core/stream/cluster/index.ts";
import { EXPLANATIONS_LIMIT } from "../../../../core/stream/observer/index.ts";
import {
  type DecodeResult,
  type EventMessage,
  type Message,
  decode,
  originTraits,
  isVoteGranted,
} from "../../../../core/stream/protocol/index.ts";
import type { RecordingEntry } from "../../../../core/stream/recording/index.ts";
import { LATE_REPORT_MS } from "../../../../core/history/replay/index.ts";
import type { Vote } from "../report.ts";

/** The most nodes and votes. Reading stops there, and at the limits of the history. */
const NODES_LIMIT = 10_000;
const VOTES_LIMIT = 200_000;

export class RecordingHistory {
  /** Unix time of the instant 0, if the recording says it. */
  start: number | undefined;
  headerStatus: unknown;
  /** It was made of logs: its messages have their own times, and explain every election. */
  isOfLogs = false;
  messages = 0;
  unread = 0;
  isFull = false;
  /** The incidents that tell of elections and of changes of members, once they have ended. */
  readonly outages: Incident[] = [];
  readonly history = new MessageHistory((incident) => this.#addIncident(incident), {
    afterMessage: (message, at) => this.#afterMessage(message, at),
  });
  readonly explanations = this.history.intake.explanations;
  readonly problems = this.history.intake.problems;
  readonly findings = this.history.intake.findings;
  /** The instant of the last message. */
  end = START;
  /** By uuid. Each once, however often its reply was repeated. */
  readonly votes = new Map<string, Vote & { readonly term: number }>();
  /** By term and candidate. */
  readonly #ballots = new Map<string, Ballot>();
  #at = START;

  readonly nameOf = (uuid: string): string =>
    this.history.fold.tracks.nodes.get(uuid)?.name ?? displayText(uuid);

  add(entry: RecordingEntry): void {
    if (this.isFull) return;
    if (entry.type === "header") {
      this.start ??= entry.header.start;
      this.headerStatus ??= entry.header.status;
    } else if (entry.type === "complaint" || entry.type === "end") this.unread += 1;
    else if (entry.type === "gap") {
      if (!this.isOfLogs) this.#at = entry.at;
      this.history.connection(this.#at, entry.text === "lost" ? "lost" : "open");
    } else if (entry.type === "frame") this.#addFrame(decode(entry.text), entry.at);
    const { leaderships, tracks } = this.history.fold;
    this.isFull =
      leaderships.count >= LEADERSHIPS_LIMIT - 1 ||
      this.outages.length >= INCIDENTS_LIMIT ||
      this.explanations.size >= EXPLANATIONS_LIMIT ||
      tracks.nodes.size >= NODES_LIMIT ||
      this.votes.size >= VOTES_LIMIT;
    if (this.isFull) this.history.connection(this.#at, "ended");
  }

  #addFrame(frame: readonly DecodeResult[], arrivedAt: Instant): void {
    for (const decoded of frame) {
      if (!decoded.ok) this.unread += 1;
      else if (decoded.value.type === "state")
        this.isOfLogs ||= originTraits(decoded.value.origin).isLogs;
    }
    if (!this.isOfLogs) return this.history.receive(frame, arrivedAt);
    for (const decoded of frame)
      if (decoded.ok) this.history.add(decoded.value, this.#loggedAt(decoded.value) ?? arrivedAt);
  }

  /** A message that was made of a log line counts at the time of that line. */
  #loggedAt({ ts }: Message): Instant | undefined {
    if (ts === undefined) return undefined;
    this.start ??= ts;
    return instant(ts - this.start);
  }

  #afterMessage(message: Message, at: Instant): void {
    this.messages += 1;
    this.#at = at;
    this.end = at;
    if (message.type === "event") this.#addVote(message);
  }

  #addIncident(incident: Incident): void {
    if (["leaderless", "two-leaders", "leader-change", "member-event"].includes(incident.type))
      this.outages.push(incident);
  }

  #addVote(event: EventMessage): void {
    const granted = isVoteGranted(event);
    if (granted === undefined) return;
    const { source, target, payload = {} } = event;
    const term = payload["term"] ?? payload["Term"];
    if (typeof term !== "number" || source === "" || target === "") return;
    if (granted && !this.#countVote(event, term)) return;
    const vote = { term, from: source, for: target, granted };
    this.votes.set(JSON.stringify(vote), vote);
  }

  /**
   * False for a vote that was lost, or came long after the win. The votes date the win, because the
   * winner's role may be reported any time after them. Its report does so if votes are missing.
   */
  #countVote({ source, target, outcome = "delivered" }: EventMessage, term: number): boolean {
    const { nodes, counts, origin } = this.history.observer.known;
    const node = nodes.get(target);
    if (outcome !== "delivered" || (node?.raft?.term ?? term) > term) return false;
    const ballot = entryOf(this.#ballots, `${term} ${target}`, (): Ballot => ({
      voters: new Set([target]),
    }));
    if (node?.raft?.term === term && isLeading(node)) ballot.wonAt ??= node.changedAt ?? START;
    const isLate = this.#at - (ballot.wonAt ?? this.#at) > LATE_REPORT_MS;
    if (isLate && originTraits(origin).hasMemberReports) return false;
    ballot.voters.add(source);
    if (ballot.voters.size >= majorityOf(counts)) ballot.wonAt ??= this.#at;
    return true;
  }
}

/** Who has voted for one candidate in one term, and when it won. */
interface Ballot {
  readonly voters: Set<string>;
  wonAt?: Instant;
}
