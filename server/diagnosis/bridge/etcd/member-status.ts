/** Requests one member's Raft state, in the long form or in the short one. */
import { type Result, fail, ok } from "#viewer/core/base/index.ts";
import type { RequestFailure } from "../client/failure.ts";
import type { EtcdClient } from "./etcd-client.ts";
import { pageRefusal } from "./etcd-refusal.ts";
import {
  type MaintenanceStatus,
  type RaftStatus,
  readMaintenanceStatus,
  readVars,
} from "./etcd-responses.ts";
import type { EtcdSession } from "./session.ts";

/**
 * A member's Raft state. The optional fields come from the full status; the short one lacks them.
 */
export type EtcdMemberStatus = Partial<Pick<RaftStatus, "role" | "votedFor" | "progress">> &
  Pick<RaftStatus, "id" | "term" | "leader" | "commitIndex" | "lastApplied">;

export interface StatusRequest {
  readonly client: EtcdClient;
  readonly session: EtcdSession;
  /** The previous status of the member that is expected at this address. */
  readonly before?: EtcdMemberStatus | undefined;
}

export type StatusResult = Result<EtcdMemberStatus, RequestFailure>;

/** The full state, or the short status where `/debug/vars` is not served. */
export async function requestFullStatus(request: StatusRequest): Promise<StatusResult> {
  const { client } = request;
  if (client.isGrpcOnly) {
    const short = await statusWithoutVars(request);
    if (!short.ok) client.isGrpcOnly = false;
    return short;
  }

  const answer = await client.request({ path: "/debug/vars" });
  if (!answer.ok) {
    if (answer.error.kind !== "not-http" && answer.error.kind !== "lost") return answer;
    const short = await statusWithoutVars(request);
    if (short.ok) client.isGrpcOnly = true;
    return short.ok ? short : answer;
  }

  const { status, text } = answer.value;
  if (status === 404) return statusWithoutVars(request);
  if (status !== 200) return fail(pageRefusal(status, text));

  const vars = readVars(text);
  if (!vars.ok) return vars;

  return vars.value === undefined ? statusWithoutVars(request) : ok(vars.value);
}

/** Requests only the short status, and then the full one if more than the indexes has changed. */
export async function requestShortStatus(request: StatusRequest): Promise<StatusResult> {
  const { before } = request;
  // Without a leader, the short status says too little, and logging in for it would hang.
  if (before?.leader === "") return requestFullStatus(request);

  const status = await requestMaintenanceStatus(request);
  if (!status.ok || before === undefined || status.value.id !== before.id) {
    return requestFullStatus(request);
  }

  const { leader, term, commitIndex, lastApplied } = status.value;
  // The short status has the term of the last applied entry, so a lower term is no change.
  const hasChanged = leader !== before.leader || term > before.term || leader === "";
  if (hasChanged) return requestFullStatus(request);

  return ok({ ...before, commitIndex, lastApplied });
}

/**
 * Builds a status from the `Status` call alone. Its leader is current, its term is that of the last
 * applied entry, and its vote is unknown.
 */
async function statusWithoutVars(request: StatusRequest): Promise<StatusResult> {
  const status = await requestMaintenanceStatus(request);
  if (!status.ok) return status;
  const { id, leader, commitIndex, lastApplied } = status.value;
  const known = request.before?.id === id ? request.before.term : 0;
  const short = { id, leader, commitIndex, lastApplied, term: Math.max(status.value.term, known) };
  // Without a leader the role is unknown: the member may be a candidate or a follower.
  if (leader === "") return ok(short);
  return ok({ ...short, role: leader === id ? "leader" : "follower" });
}

async function requestMaintenanceStatus({
  client,
  session,
}: StatusRequest): Promise<Result<MaintenanceStatus, RequestFailure>> {
  const answer = await session.call(client, "Status");
  return answer.ok ? readMaintenanceStatus(answer.value) : answer;
}
