/** Watches one member of an etcd cluster: its Raft state, its metrics, and why it is silent. */
import { type Result, fail, ok } from "../../../../src/core/base/index.ts";
import type { ProcessClock } from "../../../shared/clock.ts";
import { parseEndpoint } from "../client/endpoint.ts";
import type { RequestFailure } from "../client/failure.ts";
import type { HttpClient, TlsKeys } from "../client/http-client.ts";
import { SILENT_AFTER_MS, createByteBudget, createSingleRequest } from "../client/pacing.ts";
import { ETCD_ENDPOINT, type EtcdClient, createEtcdClient } from "./etcd-client.ts";
import { lastRepliesIn, readEtcdMetrics } from "./etcd-metrics.ts";
import type { ListedMember } from "./etcd-responses.ts";
import type { MemberReport, MetricsReading } from "./member-report.ts";
import { type EtcdMemberStatus, requestFullStatus, requestShortStatus } from "./member-status.ts";
import type { EtcdSession } from "./session.ts";

export interface EtcdMemberOptions extends MemberAddressOptions {
  readonly listed: ListedMember;
  readonly session: EtcdSession;
  readonly clock: ProcessClock;
  readonly wallClock: () => number;
}

/** Called after each answer, with the client that got it. */
export type OnMemberAnswer = (member: EtcdMember, client: EtcdClient) => Promise<void>;

export interface EtcdMember {
  /** Takes the member's entry in the newest member list. */
  readonly setListed: (listed: ListedMember) => void;
  /** Requests its status; undefined while a request is pending, and without an address. */
  readonly poll: (onAnswer: OnMemberAnswer) => Promise<void> | undefined;
  readonly readMetrics: (client: EtcdClient) => Promise<void>;
  readonly report: () => MemberReport;
  readonly close: () => void;
}

/** To and from one member over HTTP, apart from a few small requests. */
const BYTES_PER_SECOND = 50_000;

const OTHER_MEMBER: RequestFailure = {
  text: "another member answers at its address",
  kind: "other-member",
};

export function createEtcdMember(options: EtcdMemberOptions): EtcdMember {
  const { session, clock, wallClock } = options;
  const { id } = options.listed;
  const request = createSingleRequest(clock);
  const address = createMemberAddress(options);
  const budget = createByteBudget(BYTES_PER_SECOND);
  const metrics = createMetricsReader(clock, wallClock);
  let { listed } = options;
  let status: EtcdMemberStatus | undefined;
  let askedAt: number | undefined;
  let leaderSince: number | undefined;
  let backAt: number | undefined;
  /** Where this member has proved its id. Other clients first get a request without a token. */
  let proven: EtcdClient | undefined;
  let trouble: "silent" | "leaderless" | undefined;
  let troubledSince: number | undefined;

  const readStatus = async (
    client: EtcdClient,
    onAnswer?: OnMemberAnswer,
  ): Promise<Result<void, RequestFailure>> => {
    const began = clock.now();
    const isLong = budget.isLeft(began, address.bytes()) || client !== proven;
    const requestStatus = isLong ? requestFullStatus : requestShortStatus;
    const answer = await requestStatus({ client, session, before: status });
    const isOther = answer.ok && answer.value.id !== id;
    if (!answer.ok || isOther) {
      proven = undefined;
      return fail(address.fail(answer.ok ? OTHER_MEMBER : answer.error));
    }
    const { leader, term } = answer.value;
    const isSame = proven !== undefined && leader === status?.leader && term === status.term;
    if (!isSame) leaderSince = clock.now();
    if (proven === undefined && status !== undefined) backAt = clock.now();
    proven = client;
    address.succeed();
    status = answer.value;
    askedAt = began;
    if (onAnswer === undefined) return ok(undefined);
    await onAnswer(member, client);
    // The member has counted as silent meanwhile, and must not come back with an old status.
    return clock.now() - began < SILENT_AFTER_MS ? ok(undefined) : readStatus(client);
  };
  const member: EtcdMember = {
    setListed: (now) => {
      listed = now;
    },
    poll(onAnswer) {
      const client = address.client(listed);
      return client === undefined
        ? undefined
        : request.tryStart(() => readStatus(client, onAnswer));
    },
    async readMetrics(client) {
      if (status !== undefined) await metrics.read(client, status);
    },
    report() {
      const silent = address.missingReason(listed) ?? request.failure();
      const isLeaderless = status?.leader === "" && status.role !== "leader";
      const now = silent === undefined ? (isLeaderless ? "leaderless" : undefined) : "silent";
      if (now !== trouble) troubledSince = now === undefined ? undefined : clock.now();
      trouble = now;
      const read = {
        metrics: metrics.latest(),
        metricsAskedAt: metrics.askedAt(),
        lacksMetrics: metrics.hasFailed(),
        url: address.url(),
      };
      return { listed, status, askedAt, leaderSince, backAt, silent, troubledSince, ...read };
    },
    close: address.close,
  };
  return member;
}

// Keeps a connection to one member, and tries its next address when one fails.

interface MemberAddressOptions {
  /** URLs that the user wrote and where the member answered. They precede the advertised ones. */
  readonly known: readonly string[];
  /** All URLs that the user wrote, for any member. */
  readonly written: readonly string[];
  readonly tls: TlsKeys;
}

export function createMemberAddress({ known, written, tls }: MemberAddressOptions) {
  let urls: readonly string[] = [];
  let attempt = 0;
  let open: { readonly url: string; readonly client: EtcdClient } | undefined;
  let bytesBefore = 0;
  const reasons = new Map<string, RequestFailure>();

  const bytes = (): number => bytesBefore + (open?.client.bytes() ?? 0);
  const close = (): void => {
    bytesBefore = bytes();
    open?.client.close();
    open = undefined;
  };
  return {
    /** Undefined without an address. */
    client(listed: ListedMember) {
      urls = urlsOf(listed, known);
      const url = urls[attempt % Math.max(1, urls.length)];
      if (url === undefined) return undefined;
      if (open?.url !== url) {
        close();
        open = { url, client: createEtcdClient(url, tls, written) };
      }
      return open.client;
    },
    /**
     * The current address failed for that reason: the next one will be used. Returns the reason of
     * the first address, which does not change while they are tried in turn.
     */
    fail(reason: RequestFailure) {
      attempt += 1;
      if (open !== undefined) reasons.set(open.url, reason);
      return urls.map((url) => reasons.get(url)).find((known) => known !== undefined) ?? reason;
    },
    /** The member answered at the current address. */
    succeed: () => reasons.clear(),
    /** Why the member has no address; undefined if it has one. */
    missingReason(listed: ListedMember) {
      if (urlsOf(listed, known).length > 0) return undefined;
      return { text: listed.name === "" ? "it has not joined yet" : "it advertises no client URL" };
    },
    /** The address that was used last. */
    url: () => open?.url,
    /** Bytes over HTTP in both directions, over all addresses. */
    bytes,
    close,
  };
}

export function urlsOf({ clientUrls }: ListedMember, known: readonly string[]): readonly string[] {
  const advertised = clientUrls.flatMap((url) => {
    const read = parseEndpoint(url, false, ETCD_ENDPOINT);
    return read.ok ? [read.value] : [];
  });
  return [...new Set([...known, ...advertised])];
}

// Reads a member's `/metrics` when they are due. Missing ones say nothing about the member.

export function createMetricsReader(clock: ProcessClock, wallClock: () => number) {
  let askedAt: number | undefined;
  let hasFailed = false;
  let latest: MetricsReading | undefined;
  return {
    async read(client: Pick<HttpClient, "request">, status: EtcdMemberStatus) {
      const at = clock.now();
      askedAt = at;
      const answer = await client.request({ path: "/metrics", isLong: true });
      hasFailed = !answer.ok || answer.value.status !== 200;
      if (!answer.ok || hasFailed) {
        latest &&= { ...latest, isOutdated: true };
        return;
      }
      const readAt = Math.round(wallClock());
      const reading = { at, readAt, status, ...readEtcdMetrics(answer.value.text) };
      const heardAfter = new Map<string, number>();
      for (const [id, bytes] of reading.receivedBytes) {
        const hasGrown = bytes > (latest?.receivedBytes.get(id) ?? 0);
        heardAfter.set(id, (hasGrown ? latest?.at : latest?.heardAfter?.get(id)) ?? -Infinity);
      }
      latest = { ...reading, heardAfter, lastReplies: lastRepliesIn(reading, latest) };
    },
    /** When they were last requested; undefined if they never were. */
    askedAt: () => askedAt,
    hasFailed: () => hasFailed,
    latest: () => latest,
  };
}

/** A reading takes 6 to 12 ms of a member's processor. The leader's covers both directions. */
const LEADER_EVERY_MS = 6_000;
const OTHERS_EVERY_MS = 60_000;
/** While a member is silent or without a leader, the others' contacts say what is wrong. */
const TROUBLE_EVERY_MS = 500;

/** Metrics are read often when trouble starts, and less often the longer it lasts. */
export function areMetricsDue(
  { listed, status, leaderSince = -Infinity, metricsAskedAt: askedAt }: MemberReport,
  reports: readonly MemberReport[],
  now: number,
  isShortLook = false,
): boolean {
  if (askedAt === undefined) return true;
  // Two readings of one term are needed to see who replies to a leader.
  if (status?.role === "leader" && askedAt < leaderSince) return true;
  const age = now - askedAt;
  if (isShortLook) return age >= TROUBLE_EVERY_MS;
  if (age >= (status?.role === "leader" ? LEADER_EVERY_MS : OTHERS_EVERY_MS)) return true;
  if (age >= LEADER_EVERY_MS && isLagging(listed.id, reports, now)) return true;
  const troubles = reports.flatMap(({ troubledSince }) => troubledSince ?? []);
  if (troubles.length === 0) return false;
  // A member that comes back changes the others' contacts, too.
  const since = Math.max(...troubles, ...reports.flatMap(({ backAt }) => backAt ?? []));
  const every = Math.min(LEADER_EVERY_MS, Math.max(TROUBLE_EVERY_MS, (now - since) / 2));
  return askedAt < since || age >= every;
}

/** A follower that lacks what was committed so long ago may have a slow disk. */
const LAGGING_MS = 1_000;

function isLagging(id: string, reports: readonly MemberReport[], now: number): boolean {
  return reports.some(({ status, metrics, silent }) => {
    if (metrics === undefined || silent !== undefined || now - metrics.at < LAGGING_MS)
      return false;
    return (status?.progress?.get(id)?.match ?? Infinity) < metrics.status.commitIndex;
  });
}
