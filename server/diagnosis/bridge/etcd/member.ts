/** Watches one member of an etcd cluster: its Raft state, its metrics, and why it is silent. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type { ProcessClock } from "../../../shared/clock.ts";
import type { RequestFailure } from "../client/failure.ts";
import { SILENT_AFTER_MS, createByteBudget, createSingleRequest } from "../client/pacing.ts";
import type { EtcdClient } from "./etcd-client.ts";
import type { ListedMember } from "./etcd-responses.ts";
import type { MemberReport } from "./member-report.ts";
import { type EtcdMemberStatus, requestFullStatus, requestShortStatus } from "./member-status.ts";
import type { EtcdSession } from "./session.ts";
import { type MemberAddressOptions, createMemberAddress } from "./member-address.ts";
import { createMetricsReader } from "./metrics-reader.ts";

export interface EtcdMemberOptions extends MemberAddressOptions {
  readonly listed: ListedMember;
  readonly session: EtcdSession;
  readonly clock: ProcessClock;
  readonly wallClock: () => number;
}

/** Called after each answer, with the client that got it. */
export type OnMemberAnswer = (member: EtcdMember, client: EtcdClient) => Promise<void>;

export interface EtcdMember {
  /** Updates the member from its entry in the newest member list. */
  readonly setListed: (listed: ListedMember) => void;
  /** Requests the status. Returns undefined if a request is pending or there is no address. */
  readonly poll: (onAnswer: OnMemberAnswer) => Promise<void> | undefined;
  readonly readMetrics: (client: EtcdClient) => Promise<void>;
  readonly report: () => MemberReport;
  readonly close: () => void;
}

/** The budget for HTTP traffic with one member, apart from a few small requests. */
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

  /** The client on which this member has shown its id. Any other is first asked without a token. */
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
    // After a slow round the member has counted as silent, so refresh its status before it returns.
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
