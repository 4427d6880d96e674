/**
 * Keeps polling addresses at which no listed member answers: those that the user gave, and those of
 * dropped members. Another cluster there may be the other side of a split brain.
 */
import { displayText } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../../../shared/clock.ts";
import type { TlsKeys } from "../../client/http-client.ts";
import { definedFields } from "#viewer/core/base/schemas.ts";
import type { ClusterFacts, MemberFacts, Symptom } from "../../cluster-facts.ts";
import { type EtcdClient, createEtcdClient } from "../etcd-client.ts";
import { type MemberListResponse, readMembers } from "../etcd-responses.ts";
import { type EtcdMemberStatus, requestFullStatus } from "../member-status.ts";
import { createEtcdSession } from "../session.ts";
import { otherCluster } from "./shut-out.ts";

const EVERY_MS = 1_000;
/** How long an outsider must answer before it counts. A removed member exits sooner than this. */
const SETTLED_MS = 2_500;

export interface Outsider {
  readonly url: string;
  readonly status: EtcdMemberStatus;
  /** The outsider's member list. Absent if it needs a login, as unknown servers get no password. */
  readonly list: MemberListResponse | undefined;
}

interface AskedAddress {
  readonly client: EtcdClient;
  dueAt: number;
  seen?: (Outsider & { readonly since: number; readonly at: number }) | undefined;
}

export function createOutsiderWatch(tls: TlsKeys, clock: ProcessClock) {
  const addresses = new Map<string, AskedAddress>();
  const session = createEtcdSession(clock);

  const ask = async (url: string, address: AskedAddress): Promise<void> => {
    const { client, seen } = address;
    address.dueAt = Infinity;
    const status = await requestFullStatus({ client, session });
    const answer = status.ok ? await session.call(client, "MemberList") : status;
    const list = answer.ok ? readMembers(answer.value) : answer;
    const at = clock.now();
    address.dueAt = at + EVERY_MS;
    address.seen = undefined;
    if (!status.ok) return;

    const since = seen?.status.id === status.value.id ? seen.since : at;
    address.seen = { url, status: status.value, list: list.ok ? list.value : undefined, since, at };
  };

  const poll = (urls: ReadonlySet<string>): void => {
    for (const [url, { client }] of addresses) {
      if (urls.has(url)) continue;
      client.close();
      addresses.delete(url);
    }

    for (const url of urls) {
      const address = addresses.get(url) ?? { client: createEtcdClient(url, tls, []), dueAt: 0 };
      addresses.set(url, address);
      if (address.dueAt <= clock.now()) void ask(url, address);
    }
  };

  return {
    poll,
    /** The outsiders that have been answering for at least `SETTLED_MS`. */
    settled: (): readonly Outsider[] =>
      [...addresses.values()].flatMap(({ seen }) =>
        seen !== undefined && seen.at - seen.since >= SETTLED_MS ? [seen] : [],
      ),
    close: () => poll(new Set()),
  };
}

interface OurSide {
  readonly clusterId: string;
  /** The id of the listed member that should answer at an address. */
  ownerOf(url: string): string | undefined;
  formerNameOf(id: string): string | undefined;
}

type BothSides = Required<Pick<ClusterFacts, "members" | "symptoms" | "otherNames">>;

/** Extends the listed members with the outsiders, and reports other clusters and split brains. */
export function withOutsiders(
  listed: readonly MemberFacts[],
  outsiders: readonly Outsider[],
  ours: OurSide,
): BothSides {
  const members = new Map(listed.map((member) => [member.id, member]));
  const leader = listed.find(({ role, silent }) => role === "leader" && silent === undefined);
  const symptoms: Symptom[] = [];
  const otherNames = new Map<string, string>();
  const rivals = new Map<string, Symptom>();

  // Handle leaders last, so that their reports replace those of their followers.
  const isLeading = ({ status }: Outsider): number => Number(status.role === "leader");
  for (const outsider of outsiders.toSorted((a, b) => isLeading(a) - isLeading(b))) {
    const { url, status } = outsider;
    const owner = members.get(ours.ownerOf(url) ?? "");
    const foreignId = foreignIdOf(outsider, ours);
    if (!isApart(outsider, owner, foreignId === undefined ? listed : [])) continue;

    const id = owner?.id ?? status.id;
    for (const each of [status.id, status.leader]) {
      otherNames.set(each, nameOf(each, outsider, ours));
    }

    if (foreignId !== undefined) {
      symptoms.push(otherCluster(id, url, foreignId, ours.clusterId));
      if (owner !== undefined) members.set(id, { ...owner, ...IN_OTHER_CLUSTER });
    }

    if (status.leader === "" || leader === undefined) continue;
    if (!members.has(id)) members.set(id, factsOf(status, nameOf(id, outsider, ours), url));

    rivals.set(
      status.leader,
      splitBrain(leader, status.role === "leader" ? id : status.leader, outsider),
    );
  }

  return {
    members: [...members.values()],
    symptoms: [...symptoms, ...rivals.values()],
    otherNames,
  };
}

const IN_OTHER_CLUSTER = { condition: "isolated", silent: "it runs in another cluster" } as const;

/** The outsider's cluster id, if it is known to differ from ours. */
function foreignIdOf({ list }: Outsider, { clusterId }: OurSide): string | undefined {
  return clusterId === "" || list?.clusterId === clusterId ? undefined : list?.clusterId;
}

function isApart(
  { status }: Outsider,
  owner: MemberFacts | undefined,
  ofItsCluster: readonly MemberFacts[],
): boolean {
  // If the address's owner is neither down nor isolated, we have just reached the wrong server.
  if (owner !== undefined && owner.condition !== "down" && owner.condition !== "isolated") {
    return false;
  }
  return ofItsCluster.every(({ id }) => id !== status.id && id !== status.leader);
}

function nameOf(id: string, { list }: Outsider, ours: OurSide): string {
  return list?.members.find((member) => member.id === id)?.name ?? ours.formerNameOf(id) ?? "";
}

function splitBrain(leader: MemberFacts, rival: string, { url, status }: Outsider): Symptom {
  const evidence = [
    { text: `lead: "${leader.id}", term: ${leader.term ?? 0}`, note: displayText(leader.name) },
    { text: `lead: "${status.leader}", term: ${status.term}`, note: url },
  ];
  return { kind: "split-brain", members: [leader.id, rival], confidence: "proven", evidence };
}

function factsOf(status: EtcdMemberStatus, name: string, url: string): MemberFacts {
  const { id, role, term, votedFor, commitIndex, lastApplied } = status;
  const own = definedFields({ role, term, votedFor, commitIndex, lastApplied });
  const remark = "it is not in the other side's member list";
  return { id, name, addr: url, learner: false, settings: { clientUrl: url }, remark, ...own };
}
