/** Combines what several NATS servers report about one Raft group. */
import type { LinkFault } from "#viewer/core/protocol/index.ts";
import { faultOf } from "../client/failure.ts";
import { type MemberFacts, byAuthority, byMemberName } from "../cluster-facts.ts";
import type { PolledCluster } from "../polled-cluster.ts";
import { natsMemberFacts } from "./member-facts.ts";
import { natsSymptoms, switchedOff } from "./nats-symptoms.ts";
import { RECENT_CONTACT_MS, type ServerReport, assessReachability } from "./reachability.ts";
import {
  type AnsweredServer,
  haveOnlyRoutesTo,
  isServerAnswering,
  reportsOf,
} from "./server-report.ts";
import type { NatsServer } from "./server.ts";
import type { StreamWatch } from "./stream-watch.ts";

/** Bounds the memory that hostile responses can take. No real group is this large. */
const MEMBERS_LIMIT = 1_000;

const OFF = { condition: "isolated", silent: "JetStream is disabled" } as const;

/** `streams` watches the leaders of all streams. It is absent if a single stream is watched. */
export function createNatsCluster(
  servers: readonly NatsServer[],
  wallClock: () => number,
  streams?: StreamWatch,
): PolledCluster {
  /** The last known members, by id. */
  let members: ReadonlySet<string> = new Set();
  let down: ReadonlySet<string> = new Set();
  const names = new Map<string, string>();
  const steady = createSteadyContacts();

  const learnNames = (known: readonly AnsweredServer[]): void => {
    for (const { status } of known) {
      const { id, identity, leader, leaderName, others } = status;
      const named = [{ id, name: identity.name }, { id: leader, name: leaderName }, ...others];
      for (const { id: of, name } of named) {
        if (of !== "" && name !== "" && (names.has(of) || names.size < MEMBERS_LIMIT)) {
          names.set(of, name);
        }
      }
    }
  };

  return {
    poll() {
      const isSilent = (server: NatsServer): boolean => server.failure() !== undefined;
      const isLeader = (server: NatsServer): boolean => server.status()?.own.role === "leader";
      // Without the leader's contacts, only the connections show who is gone.
      const needsRoutes = servers.some(isSilent) || !servers.some(isLeader);
      void streams?.poll(down);
      return servers.flatMap((server) => server.poll(needsRoutes) ?? []);
    },
    facts() {
      const answered = servers.flatMap((server): readonly AnsweredServer[] => {
        const status = server.status();
        return status === undefined ? [] : [{ server, status, silent: server.failure() }];
      });

      const known = answered.map((own) => withoutLoneClaim(own, answered));
      learnNames(known);
      members = membersOf(known, members);
      const size = Math.max(members.size, sizeOf(known));
      const at = wallClock();
      const reports = reportsOf(known, members).map((report) => steady(report, at));
      const reachability = assessReachability(reports, size);
      const asked = new Set(known.map(({ status }) => status.id).filter((id) => members.has(id)));
      const fault = faultOfUnasked(servers, size - asked.size);
      const isDown = fault === "refused" && haveOnlyRoutesTo(members, known);

      const facts = [...members].map((id) => ({
        ...natsMemberFacts({ id, name: names.get(id) ?? "", known, reachability, fault }),
        ...lostBy(reports.find((report) => report.id === id)),
      }));

      const unnamed = Array.from({ length: size - members.size }, (_, index) => ({
        ...unnamedMember(members.size + index + 1),
        ...(fault && { fault }),
        ...(isDown && { condition: "down" as const }),
      }));

      const off = servers.flatMap((server) => switchedOff(server, members));
      down = new Set(facts.flatMap(({ id, condition }) => (condition === "down" ? id : [])));
      const { symptoms: ofStreams = [], ...warning } = streams?.facts() ?? {};
      const own = natsSymptoms(known, members, reachability.leader?.id);
      const symptoms = [...off, ...own, ...ofStreams];
      const named = facts.map((member) =>
        off.some((each) => each.members.includes(member.id)) ? { ...member, ...OFF } : member,
      );
      const all = [...named.toSorted(byMemberName), ...unnamed];

      return { at, program: "nats", members: all, symptoms, otherNames: names, ...warning };
    },
    close() {
      for (const server of servers) server.close();
    },
  };
}

function lostBy(report: ServerReport | undefined): Pick<MemberFacts, "lost"> {
  return report?.leader === "" && report.gone.size > 0 ? { lost: [...report.gone.keys()] } : {};
}

/**
 * Drops a false claim to lead. Until a server that has just started hears from the meta leader, it
 * reports itself as a stream's only replica and its leader (seen in 2.15).
 */
function withoutLoneClaim(own: AnsweredServer, all: readonly AnsweredServer[]): AnsweredServer {
  const { id, leader, others } = own.status;
  if (leader !== id || others.length > 0) return own;
  const listsIt = ({ status }: AnsweredServer): boolean => status.others.some((o) => o.id === id);
  if (!all.filter(isServerAnswering).some(listsIt)) return own;
  const unsure = { leader: "", leaderName: "", isWhole: false };
  return { ...own, status: { ...own.status, ...unsure, own: { remark: "it knows no leader" } } };
}

/** The reported size of the group, including unnamed members. 0 if a server lists them all. */
function sizeOf(known: readonly AnsweredServer[]): number {
  const answering = known.filter(isServerAnswering).filter(({ status }) => status.isMember);
  if (answering.some(({ status }) => status.isWhole)) return 0;
  return Math.min(MEMBERS_LIMIT, Math.max(0, ...answering.map(({ status }) => status.size ?? 0)));
}

/**
 * How connections fail to the `lacking` members, which have never answered and so have no known
 * URL. If at least that many URLs are unreachable, they are assumed to be theirs.
 */
function faultOfUnasked(servers: readonly NatsServer[], lacking: number): LinkFault | undefined {
  const never = servers.filter((server) => server.status() === undefined);
  const faults = never.flatMap((server) => faultOf(server.failure()) ?? []);
  if (faults.length < lacking) return undefined;
  return faults.find((fault) => fault !== "refused") ?? faults[0];
}

const UNNAMED = "unnamed-";

/** A placeholder for a member that counts towards the majority, but is otherwise unknown. */
function unnamedMember(number: number): MemberFacts {
  const common = { id: `${UNNAMED}${number}`, name: `member ${number}`, addr: "", learner: false };
  return { ...common, silent: "no reachable server knows its name" };
}

export function isUnnamed({ id }: MemberFacts): boolean {
  return id.startsWith(UNNAMED);
}

/** The members as reported by the server that knows best. */
function membersOf(
  known: readonly AnsweredServer[],
  before: ReadonlySet<string>,
): ReadonlySet<string> {
  const answering = known.filter(isServerAnswering).filter(({ status }) => status.isMember);
  const whole = answering.map(({ status }) => status).filter(({ isWhole }) => isWhole);
  const [best] = whole.toSorted((a, b) => byAuthority(a.own, b.own));
  if (best !== undefined) {
    return new Set([best.id, ...best.others.map(({ id }) => id)].slice(0, MEMBERS_LIMIT));
  }
  // No server knows all members: keep the earlier ones, and add those that answer or lead.
  const current = answering.flatMap(({ status: { id, leader } }) => [id, leader]);
  return new Set([...before, ...current.filter((id) => id !== "")].slice(0, MEMBERS_LIMIT));
}

/** How long contact must be unbroken to count as steady. A single message can't cover this time. */
const STEADY_MS = RECENT_CONTACT_MS + 500;

/**
 * Adjusts a leader's report, so that after a gap a contact counts as fresh only once it is steady.
 * NATS counts both replies and vote requests as contact, but replies come every second, and
 * requests only every 4 to 9 s.
 */
function createSteadyContacts(): (report: ServerReport, now: number) => ServerReport {
  /** When each contact was last stale, keyed by leader and member. */
  const lapsedAt = new Map<string, number>();
  return (report, now) => {
    if (report.leader !== report.id) return report;
    for (const [pair, at] of lapsedAt) if (now - at > STEADY_MS) lapsedAt.delete(pair);
    const contacts = new Map(report.contacts);
    for (const [id, ago] of report.contacts) {
      const pair = `${report.id} ${id}`;
      if (ago >= RECENT_CONTACT_MS) {
        lapsedAt.set(pair, now);
      } else if (lapsedAt.has(pair)) {
        contacts.set(id, RECENT_CONTACT_MS);
      }
    }

    return { ...report, contacts };
  };
}
