/** Reports the members and their messages in the Export API, and knows which links are cut. */
import { majorityOf } from "#viewer/core/cluster/index.ts";
import {
  type EventMessage,
  type Message,
  type NodeReport,
  type ReportedCut,
  type StateMessage,
  roleText,
} from "#viewer/core/protocol/index.ts";
import type { KnownEntries } from "./known-entries.ts";
import { LinkEvents, isWireReply } from "./link-events.ts";
import type { ClusterSurvey, PolledStatus } from "./member-client.ts";
import type { Member } from "./member.ts";
import type { MessageLoss, PeerLink } from "./peer-proxy.ts";
import type { WireMessage } from "./wire-decoder.ts";

const UNDECODABLE =
  "The picture is incomplete: some of etcd's messages could not be decoded. They were passed on.";
const STRANGERS =
  "The picture is incomplete: the cluster has a member that Raftglass did not start.";
/**
 * A stranger is a member that the user has added. It has no proxy, so we can't even tell whether it
 * runs.
 */
const STRANGERS_DOUBT = "the cluster has a member that Raftglass did not start, and can't see";
const CORRUPT_DOUBT = "etcd has raised its CORRUPT alarm, and refuses writes";
const KEEP_ALIVE_MS = 1_000;

const WITHOUT_ROLE = {
  down: "inactive",
  starting: "inactive|starting",
  frozen: "inactive|frozen",
  silent: "unreachable",
  up: "running",
} as const;

export interface EtcdReporterOptions {
  readonly members: readonly Member[];
  readonly entries: KnownEntries;
  readonly version: string;
  /** False if the members are connected directly, so that their messages are not seen. */
  readonly seesMessages: boolean;
  /** Returns a remark for the state of a member that is down, such as who crashed it. */
  readonly remarkOn: (member: Member) => string | undefined;
  readonly onMessage: (message: Message) => void;
  /** Called once for each reason why the picture is incomplete. */
  readonly onWarning: (sentence: string) => void;
}

export class EtcdReporter {
  readonly #startedAt = Date.now();
  readonly #options: EtcdReporterOptions;
  /** The ids of the members, as the newest leader last listed them. Users may change them. */
  #roster: readonly string[];
  /** The ids of members whose logs say that they were removed. etcd never reuses an id. */
  readonly #removed = new Set<string>();
  #survey: ClusterSurvey = { members: [], alarms: [] };
  #cuts: ReadonlyMap<string, ReportedCut> = new Map();
  #isUndecodable = false;
  /** Why each member exited by itself. A member's entry is deleted when it restarts. */
  readonly #failures = new Map<Member, string>();
  readonly #links = new Map<string, PeerLink>();
  readonly #reported = new Map<Member, string>();
  #reportedDoubt: string | undefined;
  #keptAliveAt = 0;

  constructor(options: EtcdReporterOptions) {
    this.#options = options;
    this.#roster = options.members.map(({ uuid }) => uuid);
    for (const one of options.members) {
      for (const other of options.members) if (one.number < other.number) this.#connect(one, other);
    }
  }

  /** The members that we started, except those that were removed from the cluster. */
  get members(): readonly Member[] {
    return this.#options.members.filter(({ uuid }) => this.#roster.includes(uuid));
  }

  /**
   * Whether every Raft message passes our proxies and is decoded. That is not so once the user adds
   * a member, because its messages bypass the proxies.
   */
  get seesAllMessages(): boolean {
    return this.#options.seesMessages && !this.#isUndecodable && this.#strangers().length === 0;
  }

  /** The member that leads the highest term. */
  get leader(): Member | undefined {
    const leaders = this.members.filter(
      ({ condition, state }) => condition === "up" && state.role === "leader",
    );
    return leaders.toSorted((a, b) => b.state.term - a.state.term)[0];
  }

  link(from: string, to: string): PeerLink | undefined {
    return this.#links.get(linkKey(from, to));
  }

  setCuts(cuts: readonly (readonly [from: Member, to: Member])[]): void {
    const since = Date.now();
    this.#cuts = new Map(
      cuts.map(([{ uuid: from }, { uuid: to }]) => {
        const key = linkKey(from, to);
        return [key, this.#cuts.get(key) ?? { from, to, since }];
      }),
    );
    this.emit({ ...this.state(), nodes: [], partial: true });
    this.reportChanges();
  }

  setFailure(member: Member, sentence: string | undefined): void {
    if (sentence === this.#failures.get(member)) return;
    if (sentence === undefined) {
      this.#failures.delete(member);
    } else {
      this.#failures.set(member, sentence);
    }
    this.emit(this.state());
  }

  remove(member: Member): void {
    this.#removed.add(member.uuid);
    this.#setRoster(this.#roster);
  }

  onSurvey(survey: ClusterSurvey): void {
    const shown = (): string => JSON.stringify([this.#describeStrangers(), this.#survey.alarms]);
    const before = shown();
    // A survey without a list of alarms keeps the previous alarms.
    this.#survey = { ...survey, alarms: survey.alarms ?? this.#survey.alarms };
    if (shown() !== before) this.emit(this.state());
  }

  /** The whole cluster, for a new viewer. */
  state(): StateMessage {
    const { version } = this.#options;
    const [failure] = this.members.flatMap((member) => this.#failures.get(member) ?? []);
    const warning = this.#isUndecodable ? UNDECODABLE : failure;

    const nodes = [
      ...this.members.map((member) => ({
        ...this.#withNames(this.#describe(member), member),
        ...(member.requests.length > 0 && { requests: member.requests }),
      })),
      ...this.#describeStrangers(),
    ];

    const doubt = this.#doubt();
    const origin = {
      madeBy: "etcd demo" as const,
      kind: "real etcd",
      startedAt: this.#startedAt,
      version,
      cuts: [...this.#cuts.values()],
      ...(warning !== undefined && { warning }),
      ...(doubt !== undefined && { doubt }),
      ...(this.#survey.alarms?.includes("quota") && { overQuota: true as const }),
    };

    return { type: "state", nodes, origin, ts: Date.now() };
  }

  emit(message: Message): void {
    this.#options.onMessage({ ...message, ts: Date.now() });
  }

  /** Reports the logs that have grown, and tells viewers that the stream is alive. */
  tick(): void {
    this.reportChanges();
    const doubt = this.#doubt();
    if (doubt !== this.#reportedDoubt) this.emit(this.state());
    this.#reportedDoubt = doubt;
    const [uuid] = this.#roster;
    if (uuid === undefined || performance.now() - this.#keptAliveAt < KEEP_ALIVE_MS) return;
    this.#keptAliveAt = performance.now();
    this.emit({ type: "nodechange", action: "update", node: { uuid } });
  }

  reportChanges(): void {
    for (const member of this.members) this.#report(member);
  }

  /**
   * Reports the client's requests to this member. The other members' logs are reported first, so
   * that a write is never shown as committed before its entry has appeared in them.
   */
  reportRequests(member: Member): void {
    for (const other of this.members) if (other !== member) this.#report(other);
    this.#report(member, { requests: member.requests });
  }

  onStatus(member: Member, { progress }: PolledStatus): void {
    this.#report(member);
    if (progress.size === 0 || member !== this.leader) return;
    // Ignore the member list of an outdated leader, which may have missed a membership change.
    // Only a commit shows that: a candidate that is cut off has a higher term, too.
    if (this.#options.entries.committed.term > member.state.term) return;
    this.#setRoster([...progress.keys()]);
  }

  #setRoster(listed: readonly string[]): void {
    const ids = listed.filter((id) => !this.#removed.has(id));
    if (ids.length === this.#roster.length && ids.every((id) => this.#roster.includes(id))) return;
    const hadStrangers = this.#strangers().length > 0;
    this.#roster = ids;
    if (!hadStrangers && this.#strangers().length > 0) this.#options.onWarning(STRANGERS);
    this.emit(this.state());
  }

  #connect(one: Member, other: Member): void {
    const now = (): number => performance.now();
    const forth = new LinkEvents(`${one.number}-${other.number}`, now);
    const back = new LinkEvents(`${other.number}-${one.number}`, now);
    this.#addLink(one, other, { requests: forth, replies: back });
    this.#addLink(other, one, { requests: back, replies: forth });
  }

  #addLink(from: Member, to: Member, events: Record<"requests" | "replies", LinkEvents>): void {
    const key = linkKey(from.uuid, to.uuid);
    this.#links.set(key, {
      obstacle: () => {
        if (this.#cuts.has(key)) return "dropped";
        return to.condition === "up" ? undefined : "refused";
      },
      onMessage: (message, loss) => this.#onMessage(from, to, events, message, loss),
      onUndecodable: () => this.#onUndecodable(),
      onSenderHeard: () => from.onHeard(),
      onReceiverHeard: () => to.onHeard(),
    });
  }

  #onMessage(
    from: Member,
    to: Member,
    { requests, replies }: Record<"requests" | "replies", LinkEvents>,
    message: WireMessage,
    loss: MessageLoss | undefined,
  ): void {
    const { changes } = from.state;
    from.state.onSent(message, to.uuid);
    if (from.state.changes !== changes) this.#report(from);
    const fields = isWireReply(message)
      ? replies.onReply(message)
      : requests.onRequest(message, loss !== undefined);
    if (fields === undefined || !this.#isListed(from) || !this.#isListed(to)) return;

    if (fields.details === "install-snapshot-reply") from.state.onSnapshot(message.index);
    const event: EventMessage = { type: "event", source: from.uuid, target: to.uuid, ...fields };
    if (loss === undefined) {
      to.onPassed(event);
    } else {
      this.emit({ ...event, outcome: loss });
    }
  }

  #onUndecodable(): void {
    if (this.#isUndecodable) return;
    this.#isUndecodable = true;
    this.#options.onWarning(UNDECODABLE);
    this.emit(this.state());
  }

  #report(member: Member, news?: Pick<NodeReport, "requests">): void {
    if (!this.#isListed(member)) return;
    const described = this.#describe(member);
    const text = JSON.stringify(described);
    if (news === undefined && text === this.#reported.get(member)) return;
    this.#reported.set(member, text);
    // Only the leader's report names its entries, because the followers hold copies of them.
    const node = member.state.role === "leader" ? this.#withNames(described, member) : described;
    this.emit({ type: "nodechange", action: "update", node: { ...node, ...news } });
  }

  #describe(member: Member): NodeReport {
    const { uuid, place, condition, state } = member;
    const node = { uuid, commonName: place.name, addr: place.advertisedUrl.replace("http://", "") };
    const remark = condition === "down" ? this.#options.remarkOn(member) : undefined;
    if (remark !== undefined) return { ...node, state: `${WITHOUT_ROLE.down}|${remark}` };
    if (condition !== "up") return { ...node, state: WITHOUT_ROLE[condition] };

    const flag = this.#isCutOff(member) ? "|isolated" : "";
    if (state.role === undefined) return { ...node, state: WITHOUT_ROLE.up + flag };

    const stored = member.stored.textFor(member.client);
    const raft = { ...state.facts(this.seesAllMessages), ...(stored !== undefined && { stored }) };
    return { ...node, state: roleText(state.role) + flag, raft };
  }

  #describeStrangers(): readonly NodeReport[] {
    return this.#strangers().map((uuid) => {
      const listed = this.#survey.members.find(({ id }) => id === uuid);
      const state = listed?.learner ? "unknown|learner" : "unknown";
      return { uuid, commonName: listed?.name || uuid, state };
    });
  }

  #withNames(node: NodeReport, { state }: Member): NodeReport {
    if (node.raft?.lastLogIndex === undefined) return node;
    const lastEntries = this.#options.entries.namesUpTo(state.end);
    return { ...node, raft: { ...node.raft, lastEntries } };
  }

  /**
   * Whether cut links separate a leader from the majority, or another member from everyone who
   * could lead one. Only links count, so a crash cuts nobody off.
   */
  #isCutOff(member: Member): boolean {
    if (this.#cuts.size === 0) return false;
    const { members } = this;
    const isMajority = ({ length }: readonly Member[]): boolean =>
      length + this.#strangers().length >= majorityOf({ voters: this.#roster.length });

    const reachedBy = ({ uuid }: Member): readonly Member[] =>
      members.filter(
        (other) =>
          !this.#cuts.has(linkKey(uuid, other.uuid)) && !this.#cuts.has(linkKey(other.uuid, uuid)),
      );

    const leaders = member.state.role === "leader" ? [member] : reachedBy(member);
    return !leaders.some((leader) => isMajority(reachedBy(leader)));
  }

  /**
   * Why the cluster may be unhealthy although its Raft messages look normal. For example, a
   * starting member takes part in Raft at once, but serves clients only after its own first entry
   * is committed. If that entry is lost, the member waits for seconds before it tries again.
   */
  #doubt(): string | undefined {
    if (this.#survey.alarms?.includes("corrupt")) return CORRUPT_DOUBT;
    if (this.#strangers().length > 0) return STRANGERS_DOUBT;
    const late = this.members.find(({ condition, isServing }) => condition === "up" && !isServing);
    return late && `${late.place.name} serves no clients yet`;
  }

  #isListed({ uuid }: Member): boolean {
    return this.#roster.includes(uuid);
  }

  #strangers(): readonly string[] {
    return this.#roster.filter((id) => !this.#options.members.some(({ uuid }) => uuid === id));
  }
}

function linkKey(from: string, to: string): string {
  return `${from} ${to}`;
}
