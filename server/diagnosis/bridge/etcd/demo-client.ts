/** The client for a member of the cluster that `demo --etcd` has started itself. */
import { type Result, displayText, fail, ok } from "#viewer/core/base/index.ts";
import type { RpcFailure, MemberClient, StoredRange } from "../../../real-etcd/member-client.ts";
import { MAX_TEXT_LENGTH } from "../client/failure.ts";
import { type GrpcClient, type GrpcReply, createGrpcClient } from "../client/grpc-client.ts";
import { REQUEST_TIMEOUT_MS, createHttpClient } from "../client/http-client.ts";
import { validate } from "#viewer/core/base/schemas.ts";
import { rangeRequest, readRange, readTransaction, transactionRequest } from "./demo-store.ts";
import { decodeMessage, encodeMessage } from "./etcd-messages.ts";
import { grpcRefusal } from "./etcd-refusal.ts";
import { readMembers, readVars } from "./etcd-responses.ts";
import { STATUS, alarmsIn } from "./problems/alarms.ts";

/** Each method's service. */
const SERVICES = {
  MemberList: "Cluster",
  Status: "Maintenance",
  MoveLeader: "Maintenance",
  Range: "KV",
  Txn: "KV",
} as const;

type Method = keyof typeof SERVICES;
type Answer = Result<unknown, RpcFailure>;

/** gRPC's statuses for a request that is invalid, not permitted or over a limit. */
const REFUSALS: ReadonlySet<number> = new Set([3, 5, 7, 8, 9, 11, 16]);
/** The statuses that the gRPC library itself gives: cancelled, timed out, and no connection. */
const OF_LIBRARY: ReadonlySet<number> = new Set([1, 4, 14]);
/** etcd's error for a write that Raft did not accept, such as during a leadership transfer. */
const DROPPED = "raft proposal dropped";
/** etcd gives up at its own timeout, or at the call's deadline if it notices that before we do. */
const TIMED_OUT = /timed out|deadline exceeded/;
const PACKAGE_NAMES = /^(?:(?:etcdserver|mvcc): )+/;

export function createDemoClient(url: string): MemberClient {
  const polling = createHttpClient(url);
  const watching = createGrpcClient(url);
  const calling = new Set<GrpcClient>();

  /** Each call has its own connection: it may wait for long, and must never be sent twice. */
  const ask = async (method: Method, request: object): Promise<Answer> => {
    const rpc = createGrpcClient(url);
    calling.add(rpc);
    const answer = await callOver(rpc, method, request);
    calling.delete(rpc);
    rpc.close();
    return answer;
  };

  return {
    async status() {
      const answer = await polling.request({ path: "/debug/vars" });
      const read = answer.ok ? readVars(answer.value.text) : answer;
      return read.ok ? read.value : undefined;
    },
    async survey(id) {
      const listed = await callOver(watching, "MemberList", {});
      const list = listed.ok ? readMembers(listed.value) : listed;
      // A removed member panics if it is asked for its status.
      if (!list.ok || !list.value.members.some((member) => member.id === id)) return undefined;
      const status = await callOver(watching, "Status", {});
      const errors = status.ok ? validate(STATUS, status.value)?.errors : undefined;
      const alarms = errors && alarmsIn(errors, "errors", id).map(({ kind }) => kind);
      return { members: list.value.members, alarms };
    },
    async peek(range) {
      const answer = await callOver(watching, "Range", rangeRequest(range, true));
      return answer.ok ? readRange(answer.value) : undefined;
    },
    async read(key, isLocal) {
      const answer = await ask("Range", rangeRequest({ key }, isLocal));
      return answer.ok ? understood(readRange(answer.value)) : answer;
    },
    async write(write) {
      const answer = await ask("Txn", transactionRequest(write));
      return answer.ok ? understood(readTransaction(answer.value)) : answer;
    },
    moveLeader: (id) => ask("MoveLeader", { targetID: BigInt(`0x${id}`).toString() }),
    close() {
      for (const client of [polling, watching, ...calling]) client.close();
    },
  };
}

async function callOver(rpc: GrpcClient, method: Method, request: object): Promise<Answer> {
  const reply = await rpc.call({
    path: `/etcdserverpb.${SERVICES[method]}/${method}`,
    message: encodeMessage(`${method}Request`, request),
    metadata: {},
    timeoutMs: REQUEST_TIMEOUT_MS,
  });
  return reply.status === 0
    ? ok(decodeMessage(`${method}Response`, reply.message))
    : fail(failureOf(reply));
}

function failureOf(reply: GrpcReply): RpcFailure {
  const { kind, isFromEtcd } = grpcRefusal(reply);
  if (isFromEtcd !== true && OF_LIBRARY.has(reply.status)) {
    return { kind: kind === "timeout" || kind === "refused" ? kind : "unknown" };
  }

  const why = displayText(reply.statusText, MAX_TEXT_LENGTH);
  if (TIMED_OUT.test(why)) return { kind: "timeout" };
  const isRefused = REFUSALS.has(reply.status) || why === DROPPED;
  return { kind: isRefused ? "refused" : "error", reason: why.replace(PACKAGE_NAMES, "") };
}

function understood(range: StoredRange | undefined): Result<StoredRange, RpcFailure> {
  return range ? ok(range) : fail({ kind: "unknown" });
}
