/**
 * A small Raft with pfsd's habit, which the simulator lacks: a follower stores each entry under the
 * term of the call that brought it. It reports as pfsd's exporter does. Calls take no time, and
 * elections show only as roles.
 */
import type { Message, NodeReport } from "#viewer/core/protocol/index.ts";

export interface TrueEntry {
  readonly index: number;
  /** The term in which it was appended. */
  readonly term: number;
  readonly isWrite: boolean;
  committedAt: number;
}

export interface Copy {
  readonly entry: TrueEntry;
  /** The term under which its holder stores it. */
  readonly label: number;
}

export interface Member {
  readonly name: string;
  role: "leader" | "candidate" | "follower";
  term: number;
  log: readonly Copy[];
  commitIndex: number;
  isDown: boolean;
  isCutOff: boolean;
  /** While it leads: where each follower's log is tried next, and how far it is known to match. */
  progress: Map<Member, { next: number; match: number }>;
}

const SIZE = 5;
const MAJORITY = 3;
const NAMED_ENTRIES = 4;

export class RelabellingCluster {
  readonly entries: TrueEntry[] = [];
  readonly members: readonly Member[] = Array.from({ length: SIZE }, (_, n) => ({
    name: `n${n + 1}`,
    role: n === 0 ? "leader" : "follower",
    term: 1,
    log: [],
    commitIndex: 0,
    isDown: false,
    isCutOff: false,
    progress: new Map(),
  }));
  #calls = 0;

  get leaders(): readonly Member[] {
    return this.members.filter(({ role, isDown }) => role === "leader" && !isDown);
  }

  /** The members that would get a majority's votes now. */
  get electable(): readonly Member[] {
    const voters = this.members.filter(isConnected);
    return voters.filter(
      (each) => voters.filter((voter) => !isAhead(voter, each)).length >= MAJORITY,
    );
  }

  stand(candidate: Member): void {
    const term = Math.max(...this.members.map((each) => each.term)) + 1;
    for (const each of this.members.filter(isConnected)) {
      each.term = term;
      each.role = each === candidate ? "candidate" : "follower";
      each.progress = new Map();
    }
  }

  write(leader: Member): void {
    const { term, log } = leader;
    const index = log.length + 1;
    const entry = { index, term, isWrite: true, committedAt: Infinity };
    this.entries.push(entry);
    leader.log = [...log, { entry, label: term }];
  }

  /** Sends a follower what it lacks, or else a heartbeat if one is due. Returns the events. */
  call(leader: Member, follower: Member, at: number, isDue: boolean): readonly Message[] {
    const { term, log, commitIndex: leaderCommit } = leader;
    const progress = leader.progress.get(follower) ?? { next: log.length + 1, match: 0 };
    leader.progress.set(follower, progress);
    const prevLogIndex = progress.next - 1;
    const sent = log.slice(prevLogIndex);
    const isHeard = isConnected(leader) && isConnected(follower);
    if (!isDue && !(isHeard && sent.length > 0)) return [];

    const prevLogTerm = log[prevLogIndex - 1]?.label ?? 0;
    const lastEntries = sent.slice(-NAMED_ENTRIES).map(({ entry }) => {
      return { index: entry.index, kind: "write", id: `id${this.entries.indexOf(entry)}` };
    });
    const entryCount = sent.length;
    const payload = { term, prevLogIndex, prevLogTerm, leaderCommit, entryCount, lastEntries };
    const details = entryCount > 0 ? "append-entries" : "heartbeat";
    const id = `${(this.#calls += 1)}`;
    const [source, target] = [leader.name, follower.name];
    const call = { type: "event", source, target, details, id, payload } as const;
    if (!isHeard) return [call];

    const success =
      term >= follower.term && (follower.log[prevLogIndex - 1]?.label ?? 0) === prevLogTerm;
    follow(term >= follower.term ? follower : leader, Math.max(term, follower.term));

    if (success) {
      const copies = sent.map(({ entry }) => ({ entry, label: term }));
      if (entryCount > 0) follower.log = [...follower.log.slice(0, prevLogIndex), ...copies];
      follower.commitIndex = Math.max(follower.commitIndex, leaderCommit);
      leader.progress.set(follower, { next: log.length + 1, match: log.length });
      commit(leader, at);
    } else if (progress.match < log.length) {
      progress.next = Math.max(1, Math.min(prevLogIndex, follower.log.length + 1));
    }

    const reply = { details: `${details}-reply`, payload: { term: follower.term, success } };
    return [call, { type: "event", source: target, target: source, id: `${id}-reply`, ...reply }];
  }
}

export function isConnected({ isDown, isCutOff }: Member): boolean {
  return !isDown && !isCutOff;
}

export function reportOf({ name, role, term, log, commitIndex, isDown }: Member): NodeReport {
  const identity = { uuid: name, commonName: name, addr: `${name}.example:7000` };
  if (isDown) return { ...identity, state: "inactive" };

  const logTerms = log
    .flatMap(({ label }, n) => (label === log[n - 1]?.label ? [] : `${n + 1}:${label}`))
    .join(" ");
  const end = { lastLogIndex: log.length, lastLogTerm: log.at(-1)?.label ?? 0, logTerms };
  const raft = { term, commitIndex, lastApplied: commitIndex, ...end };
  return { ...identity, state: role, raft };
}

function follow(member: Member, term: number): void {
  member.role = "follower";
  member.term = term;
}

function isAhead({ log: one }: Member, { log: other }: Member): boolean {
  return ((one.at(-1)?.label ?? 0) - (other.at(-1)?.label ?? 0) || one.length - other.length) > 0;
}

function commit(leader: Member, at: number): void {
  const { log, term, progress } = leader;
  const holders = 1 + [...progress.values()].filter(({ match }) => match === log.length).length;
  if (holders < MAJORITY || log.at(-1)?.label !== term) return;

  leader.commitIndex = log.length;
  for (const { entry } of log) entry.committedAt = Math.min(entry.committedAt, at);
}
