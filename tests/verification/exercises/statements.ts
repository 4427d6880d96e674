/**
 * Each exercise's task, stated a second time. The goals look at worlds as a run goes on; these read
 * the facts of the whole run, and call nothing of the goals or of the algorithm.
 */
import type { HostStatus } from "#classroom/core/simulation/world/host.ts";
import type { Disk, LogEntry, Membership, RaftNode } from "#classroom/core/raft/index.ts";
import type { WorldFact } from "#classroom/core/simulation/index.ts";
import type { PlayedRun } from "./random-presses.ts";

/** When the task was first fulfilled, in microseconds; undefined if never. */
type Statement = (played: PlayedRun) => number | undefined;

interface Server {
  readonly id: number;
  status: HostStatus;
  /** Undefined until its first step after a start: a follower. */
  node?: RaftNode | undefined;
  disk?: Disk;
}

/** Each fact, with the servers as they are after it. */
function* moments({ run, facts }: PlayedRun): Generator<[WorldFact, readonly Server[]]> {
  const servers: Server[] = [];
  for (let id = 1; id <= run.setup.voters; id++) servers.push({ id, status: "running" });

  for (const fact of facts) {
    if ("host" in fact) {
      const server = servers[fact.host - 1] ?? { id: fact.host, status: "running" };
      servers[fact.host - 1] = server;
      if (fact.type === "stepped") server.node = fact.output.node;
      if (fact.type === "wrote") server.disk = fact.disk;
      if (fact.type === "status") server.status = fact.status;
      if (server.status === "stopped") server.node = undefined;
    }
    yield [fact, servers];
  }
}

function first(
  played: PlayedRun,
  holds: (fact: WorldFact, servers: readonly Server[]) => boolean,
): number | undefined {
  for (const [fact, servers] of moments(played)) if (holds(fact, servers)) return fact.at;
  return undefined;
}

function forSeconds(count: number, holds: (servers: readonly Server[]) => boolean): Statement {
  return (played) => {
    let end = Infinity;
    for (const [{ at }, servers] of moments(played)) {
      if (at >= end) return end;
      end = holds(servers) ? Math.min(end, at + count * 1e6) : Infinity;
    }
    return end <= played.run.until ? end : undefined;
  };
}

const isUp = (server: Server | undefined): boolean => server?.status === "running";
const leads = (server: Server): boolean => isUp(server) && server.node?.role === "leader";
const logOf = ({ disk }: Server): readonly LogEntry[] => disk?.entries ?? [];
const commandsIn = (entries: readonly LogEntry[]): string[] =>
  entries.flatMap(({ data }) => ("value" in data ? [data.value] : []));

/** The entries that the fact shows to be committed and stored, for the first time or again. */
function committedBy(fact: WorldFact, servers: readonly Server[]): readonly LogEntry[] {
  if (fact.type === "applied") return fact.entries;
  if (fact.type !== "stepped") return [];
  const stored = servers[fact.host - 1]?.disk?.entries ?? [];
  return fact.output.committed.filter((entry) => stored.includes(entry));
}

function isQuorum({ voters, outgoing }: Membership, counts: (id: number) => boolean): boolean {
  const isMost = (ids: readonly number[]): boolean => 2 * ids.filter(counts).length > ids.length;
  return isMost(voters) && (outgoing.length === 0 || isMost(outgoing));
}

/** A server saves a snapshot that came in a message, and goes beyond what it has applied. */
const sendSnapshot: Statement = (played) => {
  const received = new Map<number, number | undefined>();
  return first(played, (fact) => {
    if (fact.type === "stepped" && fact.output.write !== undefined) {
      const isNew = (fact.output.write.snapshot?.index ?? 0) > fact.before.applied;
      const isInstalled = fact.input.type === "message" && isNew;
      received.set(fact.host, isInstalled ? fact.output.write.snapshot?.index : undefined);
    }
    return fact.type === "wrote" && fact.disk.snapshot.index === received.get(fact.host);
  });
};

/** A term that a server is in has several candidates, who lose even with all votes yet to come. */
const splitVote: Statement = (played) => {
  const ballots: { term: number; voter: number; choice: number; by: Membership | undefined }[] = [];
  return first(played, (fact, servers) => {
    if (fact.type !== "wrote" && fact.type !== "status") return false;
    const ballotOf = (id: number, term: number) =>
      ballots.find((one) => one.term === term && one.voter === id);
    if (fact.type === "wrote" && fact.disk.vote !== 0 && !ballotOf(fact.host, fact.disk.term)) {
      const by = servers[fact.host - 1]?.node?.membership;
      ballots.push({ term: fact.disk.term, voter: fact.host, choice: fact.disk.vote, by });
    }

    return servers.some(({ disk }) => {
      const candidates = ballots.filter((it) => it.term === disk?.term && it.voter === it.choice);
      const mayWin = candidates.some(({ term, voter, by }) => {
        const mayVoteFor = (id: number): boolean => {
          const ballot = ballotOf(id, term);
          return ballot ? ballot.choice === voter : servers[id - 1]?.status !== "removed";
        };
        return by === undefined || isQuorum(by, mayVoteFor);
      });
      return candidates.length >= 2 && !mayWin;
    });
  });
};

/** A client's command was on a disk and is on none now, and nobody has ever applied it. */
const lostWrite: Statement = (played) => {
  const stored = new Set<string>();
  const applied = new Set<string>();
  return first(played, (fact, servers) => {
    if (fact.type === "applied") for (const one of commandsIn(fact.entries)) applied.add(one);
    if (fact.type !== "wrote") return false;
    for (const one of commandsIn(fact.disk.entries)) stored.add(one);
    const left = commandsIn(servers.flatMap(logOf));
    return [...stored].some((one) => !applied.has(one) && !left.includes(one));
  });
};

/** A command is applied for the first time, after its client gave up and before it called again. */
const lateCommit: Statement = (played) => {
  const gone = new Set<string>();
  const applied = new Set<string>();

  return first(played, (fact) => {
    if (fact.type === "called" || fact.type === "given-up") {
      const { client, sequence, key, value } = fact.operation;
      const command = `${client}.${sequence} ${key}=${value}`;
      if (fact.type === "called") {
        gone.delete(command);
      } else {
        gone.add(command);
      }
    }

    if (fact.type !== "applied") return false;
    const fresh = commandsIn(fact.entries).filter((one) => !applied.has(one));
    for (const one of fresh) applied.add(one);
    return fresh.some((one) => gone.has(one));
  });
};

/** A step takes a leader 3 terms on, while most voters know no later term, and most follow. */
const disruptiveServer: Statement = (played) =>
  first(played, (fact, servers) => {
    if (fact.type !== "stepped" || fact.before.role !== "leader") return false;
    const { term, membership } = fact.before;

    const most = (holds: (server: Server) => boolean): boolean =>
      isQuorum(
        membership,
        (id) => id === fact.host || servers.some((s) => s.id === id && holds(s)),
      );

    return (
      fact.output.node.term - term >= 3 &&
      most(({ node, disk }) => ((node ?? disk)?.term ?? 0) <= term) &&
      most((server) => isUp(server) && (server.node?.role ?? "follower") === "follower")
    );
  });

/** A client's command is committed while two voters are down, in a cluster that survives that. */
const tolerateTwo: Statement = (played) => {
  let known = 0;
  return first(played, (fact, servers) => {
    const fresh = committedBy(fact, servers).filter(({ index }) => index > known);
    known += fresh.length;
    const members = "host" in fact ? servers[fact.host - 1]?.node?.membership : undefined;
    if (members === undefined || commandsIn(fresh).length === 0) return false;
    const voters = [...new Set([...members.voters, ...members.outgoing])];
    const down = voters.filter((id) => !isUp(servers[id - 1]));
    return (
      down.length >= 2 && (voters.length >= 5 || isQuorum(members, (id) => !down.includes(id)))
    );
  });
};

/** Two disks hold these terms, from index 1 on. */
const figure7e: Statement = (played) =>
  first(played, (fact, servers) => {
    if (fact.type !== "wrote") return false;
    const logs = servers.map((server) => logOf(server).map((one) => `${one.index}:${one.term}`));
    return ["1:1 2:1 3:1 4:4 5:4 6:4 7:4", "1:1 2:1 3:1 4:4 5:4 6:5 7:5 8:6 9:6 10:6"].every(
      (wanted) => logs.some((log) => log.join(" ") === wanted),
    );
  });

/** An entry was on most voters at once, and one of another term is committed at its index. */
const lostMajority: Statement = (played) => {
  const onMost: LogEntry[] = [];
  const termAt = new Map<number, number>();
  let leader: RaftNode | undefined;

  return first(played, (fact, all) => {
    const before = leader?.membership;
    const node = fact.type === "stepped" ? fact.output.node : undefined;
    if (node?.role === "leader" && node.term >= (leader?.term ?? 0)) leader = node;
    const committed = committedBy(fact, all);
    for (const one of committed) termAt.set(one.index, one.term);

    if (fact.type === "wrote" || fact.type === "status" || leader?.membership !== before) {
      const servers = all.filter(({ status }) => status !== "removed");
      const copies = servers.flatMap(logOf);
      for (const entry of copies.filter(({ index, term }) => termAt.get(index) !== term)) {
        const isSame = ({ index, term }: LogEntry) => index === entry.index && term === entry.term;
        const has = (id: number) => servers.some((one) => one.id === id && logOf(one).some(isSame));
        if (leader && isQuorum(leader.membership, has)) onMost.push(entry);
      }
    } else if (committed.length === 0) {
      return false;
    }

    return onMost.some(({ index, term }) => (termAt.get(index) ?? term) !== term);
  });
};

/** A read returns a value that was overwritten before it was called, and not written again. */
const staleRead: Statement = (played) => {
  const writes: { place: number; key: string; value: string }[] = [];
  const newestOf = new Map<string, number>();
  const calledAt = new Map<number, number>();
  let place = 0;
  for (const [fact, servers] of moments(played)) {
    place++;
    for (const command of commandsIn(committedBy(fact, servers))) {
      const [client = "", sequence, key = "", value = ""] = command.split(/[. =]/);
      if (Number(sequence) <= (newestOf.get(client) ?? 0)) continue;
      newestOf.set(client, Number(sequence));
      writes.push({ place, key, value });
    }

    if (fact.type === "called") calledAt.set(fact.operation.client, place);
    if (fact.type !== "returned" || fact.operation.kind !== "read") continue;

    const { client, key, result } = fact.operation;
    const ofKey = writes.filter((one) => one.key === key);
    const newest = ofKey.findLastIndex((one) => one.place < (calledAt.get(client) ?? 0));
    if (newest >= 0 && ofKey.slice(newest).every(({ value }) => value !== result)) return fact.at;
  }

  return undefined;
};

/** The first five servers run, and so does each that was added and has not left again. */
function allRun(servers: readonly Server[]): boolean {
  return servers.slice(0, 5).every(isUp) && servers.every((s) => isUp(s) || s.status === "removed");
}

export const STATEMENTS: Readonly<Record<string, Statement>> = {
  "another-leader": (played) =>
    first(played, (_, servers) => servers.some((server) => server.id === 3 && leads(server))),
  "no-leader": forSeconds(10, (servers) => !servers.some(leads)),
  "two-leaders": forSeconds(5, (servers) => servers.filter(leads).length >= 2),
  "send-snapshot": sendSnapshot,
  "split-vote": splitVote,
  "lost-write": lostWrite,
  "late-commit": lateCommit,
  "nobody-wins": forSeconds(10, (servers) => allRun(servers) && !servers.some(leads)),
  "disruptive-server": disruptiveServer,
  "tolerate-two": tolerateTwo,
  "figure-7-e": figure7e,
  "lost-majority": lostMajority,
  "stale-read": staleRead,
};
