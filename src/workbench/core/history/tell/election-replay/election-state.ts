/** What is known after each step of an election: the members' roles, and who voted for whom. */
import { type Instant, entryOf, groupBy, instant } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type HigherTerm,
  countVoters,
  isCandidate,
  isUnreachable,
  majorityOf,
} from "#viewer/core/cluster/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import {
  type LogPosition,
  LATE_REPORT_MS,
  isLeaderKind,
  usualKindOf,
  positionOf,
} from "#viewer/core/protocol/index.ts";
import { type Campaign, type VoteAnswer, isSurelyAnswerTo } from "./campaigns.ts";
import type { StepDraft } from "./causal-order.ts";
import type { StepMessage, VoteOutcome, VoteTally } from "#viewer/core/picture/overlays/index.ts";
import {
  type ChangeRecord,
  type ElectionRecords,
  type MessageRecord,
  readMessage,
  withLossReportsMerged,
} from "./read-election.ts";
import { hasNewerLog } from "./refusals.ts";
import { afterGrant } from "./stances.ts";
import { addBallot, isVoter, mayMixElections, tallyOf } from "./tally.ts";

/** The most candidates whose tallies are shown. The picture has no room for more. */
const TALLIES_LIMIT = 15;
/** How many records are searched for the calls that follow a change of role. */
const NEARBY_RECORDS = 500;

export class ElectionState {
  readonly records: ElectionRecords;
  /** The campaigns that have begun, by their terms, without pre-votes. */
  readonly byTerm = new Map<number | undefined, Campaign[]>();
  /** By term: the fewest voters that were down at any of its steps. */
  readonly down = new Map<number | undefined, number>();
  /** For each campaign: the voters that answered it, or were up and in sight at any of its steps. */
  readonly inReach = new Map<Campaign, Set<string>>();
  /** The terms that a voter refused to join. */
  readonly unjoined = new Set<number | undefined>();
  /** For each campaign: the voters that refused it for its older log. */
  readonly ahead = new Map<Campaign, string[]>();
  /** Whether at least one reply in the stream says if it grants the vote. */
  readonly hasVotes: boolean;
  /** The last entry that each node was seen to have during the election. */
  readonly logs = new Map<string, LogPosition | undefined>();
  /** The stream may say yes in a word that we don't know, so that a tally would be too low. */
  readonly #mayHideGrants: boolean;
  readonly #base: Cluster;
  readonly #eventLog: EventLog;
  readonly #nodes: Map<string, ClusterNode>;
  readonly #lastRecords = new Map<string, number>();
  readonly #ballots = new Map<Campaign, Map<string, VoteOutcome>>();
  readonly #running = new Map<string, Campaign>();
  readonly #votedFor = new Map<string, string>();
  /** Each member's latest granted vote, which may be ahead of its reports. */
  readonly #grants = new Map<string, { readonly term: number; readonly votedFor: string }>();
  #won: Campaign | undefined;
  #cluster: Cluster | undefined;

  constructor(
    records: ElectionRecords,
    drafts: readonly StepDraft[],
    base: Cluster,
    eventLog: EventLog,
  ) {
    this.records = records;
    this.#base = base;
    this.#eventLog = eventLog;
    this.#nodes = new Map(records.nodes);
    this.hasVotes = drafts.some(({ messages }) => messages.some(({ vote }) => vote !== undefined));
    const told = drafts.flatMap(({ messages }) => messages);
    this.#mayHideGrants =
      told.some(({ kind }) => kind === "unknown") && told.every(({ vote }) => vote !== "granted");
  }

  apply({ kind, changes, messages, campaign, answers }: StepDraft): void {
    for (const change of changes) {
      // Skip a change if a newer one of this node has been moved before it, and is already applied.
      const isOld = change.record < (this.#lastRecords.get(change.node) ?? 0);
      if (kind === "win" || !isOld) this.#applyChange(change);
    }

    for (const { reply } of answers) this.#showRunning(reply);
    if (kind === "win") {
      this.#won = campaign;
      this.#running.clear();
    }

    if (campaign === undefined) return;
    const { node, term, isPreVote } = campaign;
    if (kind !== "answer" || !this.#ballots.has(campaign)) this.#running.set(node, campaign);
    for (const { reply } of answers) this.#noteGrant(reply, campaign);
    if (!isPreVote) this.#noteObstacles(campaign, answers);
    const ballots = entryOf(this.#ballots, campaign, () => new Map<string, VoteOutcome>());
    if (!isPreVote && !campaign.skipsOwnVote) this.#votedFor.set(`${term} ${node}`, node);

    for (const message of messages) {
      const { source, vote, lastLog, isReply } = message;
      if (lastLog !== undefined && !isReply) this.logs.set(source, lastLog);
      if (vote === "granted" && !isPreVote) this.#votedFor.set(`${term} ${source}`, node);
      addBallot(ballots, message);
    }
  }

  #applyChange({ node, before, after, record }: ChangeRecord): void {
    this.#lastRecords.set(node, record);
    this.#cluster = undefined;

    if (after === undefined) {
      this.#nodes.delete(node);
    } else {
      this.#nodes.set(node, after);
    }

    const { term, votedFor, lastLogIndex, lastLogTerm } = after?.raft ?? {};
    if (votedFor) this.#votedFor.set(`${term} ${node}`, votedFor);
    this.logs.set(node, positionOf(lastLogIndex, lastLogTerm));

    if (after === undefined || after.isInactive || !isCandidate(after)) {
      this.#running.delete(node);
    }

    if (after === undefined || after.isInactive) this.#grants.delete(node);
    const deposedBy = after?.inferred.deposedBy;
    if (deposedBy && before?.role === "leader") this.#showDeposer(deposedBy);
  }

  /** A deposal is told first, so the report of the higher term may belong to a later step. */
  #showDeposer({ uuid, term, at }: HigherTerm): void {
    if ((this.#nodes.get(uuid)?.raft?.term ?? 0) >= term) return;
    const report = this.records.changes.find(
      ({ node, after }) => node === uuid && after?.raft?.term === term,
    );
    if (report?.after === undefined || report.at > at + LATE_REPORT_MS) return;
    this.#nodes.set(uuid, report.after);
    this.#lastRecords.set(uuid, report.record);
  }

  /** A restarted member may answer before its first report. It runs, in a role that is not known. */
  #showRunning({ source, at, isLost }: MessageRecord): void {
    const node = this.#nodes.get(source);
    if (!node?.isInactive || isLost || at <= (node.changedAt ?? 0) + LATE_REPORT_MS) return;
    const { raft: _, ...known } = node;
    this.#nodes.set(source, { ...known, isInactive: false, role: "unknown", flags: ["running"] });
    this.#cluster = undefined;
  }

  /** A voter that grants its vote in a later term has entered that term, and stands no more. */
  #noteGrant({ source, vote, term }: MessageRecord, campaign: Campaign): void {
    if (vote !== "granted" || campaign.isPreVote || !term || term !== campaign.term) return;
    if (term <= (this.#grants.get(source)?.term ?? 0)) return;
    this.#grants.set(source, { term, votedFor: campaign.node });
    this.#cluster = undefined;
    if ((this.#running.get(source)?.term ?? term) < term) this.#running.delete(source);
  }

  #withGrant(node: ClusterNode): ClusterNode {
    const grant = this.#grants.get(node.uuid);
    return grant ? afterGrant(node, grant.term, grant.votedFor) : node;
  }

  /** The terms that the voters have reported so far. */
  get reportedTerms(): ReadonlyMap<string, number | undefined> {
    return new Map(
      [...this.#grants.keys()].map((uuid) => [uuid, this.#nodes.get(uuid)?.raft?.term]),
    );
  }

  #noteObstacles(campaign: Campaign, answers: readonly VoteAnswer[]): void {
    const { term } = campaign;
    if (!this.#ballots.has(campaign)) entryOf(this.byTerm, term, () => []).push(campaign);
    if (term === undefined) return;

    const down = [...this.#nodes.values()].filter((node) => isVoter(node) && node.isInactive);
    this.down.set(term, Math.min(down.length, this.down.get(term) ?? Infinity));
    const inReach = entryOf(this.inReach, campaign, () => new Set([campaign.node]));
    for (const node of this.#nodes.values()) {
      const hasAnswered = answers.some(({ reply }) => reply.source === node.uuid);
      const isAway = node.isInactive || isUnreachable(node);
      if (isVoter(node) && (hasAnswered || !isAway)) inReach.add(node.uuid);
    }

    for (const answer of answers.filter(({ reply }) => reply.vote === "refused")) {
      const { source, term: own = term } = answer.reply;
      if (own < term && isSurelyAnswerTo(answer, campaign)) this.unjoined.add(term);
      if (hasNewerLog(answer, campaign, this.logs.get(source))) {
        entryOf(this.ahead, campaign, () => []).push(source);
      }
    }
  }

  /** The cluster after the steps so far. It is the same object until a member changes. */
  get cluster(): Cluster {
    if (this.#cluster) return this.#cluster;
    const { origin, nextOrder, voterChange } = this.#base;
    // The base is today's cluster, whose voters may have changed after this election.
    const end = this.records.win ?? this.records.changes.at(-1);
    const nodes = new Map([...this.#nodes].map(([uuid, node]) => [uuid, this.#withGrant(node)]));

    this.#cluster = {
      nodes,
      counts: countVoters(nodes.values()),
      isDescribed: true,
      nextOrder,
      ...(origin && { origin }),
      ...(voterChange && end && voterChange.at < end.at && { voterChange }),
    };

    return this.#cluster;
  }

  get tallies(): readonly VoteTally[] {
    const running = [...this.#running.values()].slice(-TALLIES_LIMIT);
    return running.flatMap((campaign) => this.tally(campaign) ?? []);
  }

  /** The campaigns that the steps have shown so far. */
  get begun(): readonly Campaign[] {
    return [...this.#ballots.keys()];
  }

  /** A new leader's first call to each member. */
  firstCalls(leader: string, wonAt: Instant): readonly StepMessage[] {
    const calls = this.#messagesIn(wonAt, instant(wonAt + LATE_REPORT_MS)).filter(
      ({ source, details }) => source === leader && isLeaderKind(usualKindOf(details) ?? ""),
    );
    return [...groupBy(calls, ({ target }) => target).values()].flatMap((all) => all.slice(0, 1));
  }

  /** The reply in which a leader met a higher term. */
  deposingReply(leader: string, { uuid, term, at }: HigherTerm): StepMessage | undefined {
    const reply = this.#messagesIn(at, at).find(
      ({ source, target, isReply }) => source === uuid && target === leader && isReply,
    );
    return reply && { ...reply, vote: "refused", text: `term ${term}` };
  }

  #messagesIn(from: Instant, until: Instant): readonly MessageRecord[] {
    const eventLog = this.#eventLog;
    const begin = eventLog.seqAt(from);
    const records = Array.from(
      { length: Math.min(eventLog.next - begin, NEARBY_RECORDS) },
      (_, n) => begin + n,
    );
    const messages = records.flatMap((record) => readMessage(eventLog, record, "unknown"));
    return withLossReportsMerged(messages).filter(({ at }) => at <= until);
  }

  isRunning(campaign: Campaign): boolean {
    return this.#running.get(campaign.node) === campaign;
  }

  votedFor(voter: string, term: number): string | undefined {
    return this.#votedFor.get(`${term} ${voter}`);
  }

  /** Whether nobody can have won the term, even with the votes of all who were not seen to vote. */
  isLost(term: number): boolean {
    const { nodes, counts } = this.cluster;
    const voters = [...nodes.values()].filter(isVoter);

    // Whether a campaign can still reach a majority. `undefined` stands for an unreported
    // candidate.
    const mayWin = (campaign?: Campaign): boolean => {
      const possible = voters.filter(({ uuid, isInactive }) => {
        const chosen = this.votedFor(uuid, term);
        if (chosen !== undefined) return chosen === campaign?.node;
        return !isInactive && (campaign && this.#ballots.get(campaign)?.get(uuid)) !== "refused";
      });
      return possible.length >= majorityOf(counts);
    };

    return counts.listed > 0 && ![undefined, ...(this.byTerm.get(term) ?? [])].some(mayWin);
  }

  /** `late` are voters whose votes came after the win. */
  tally(campaign: Campaign, late: readonly string[] = []): VoteTally | undefined {
    if (!this.hasVotes || this.#mayHideGrants || mayMixElections(campaign)) return undefined;
    return tallyOf(
      campaign,
      [...(this.#ballots.get(campaign) ?? []), ...late.map((uuid) => [uuid, "granted"] as const)],
      this.cluster,
      this.#eventLog,
      this.#won === campaign,
    );
  }
}
