/** Fake members of an etcd cluster for tests, over real sockets, which can be made to fail. */
import { isObject } from "#viewer/core/base/index.ts";
import { type FakeGrpc, type FakeGrpcCall, type FakeGrpcReply, fakeGrpc } from "./fake-grpc.ts";
import { type FakeServer, fakeServer } from "./fake-server.ts";
import { TEXT, validate } from "#viewer/core/base/schemas.ts";
import { decodeMessage, encodeMessage } from "#server/diagnosis/bridge/etcd/etcd-messages.ts";

/** The gateway's paths: tests set an answer for each, which is also sent over gRPC. */
export const MEMBER_LIST = "/v3/cluster/member/list";
export const STATUS = "/v3/maintenance/status";
export const LOGIN = "/v3/auth/authenticate";

const GATEWAY_PATHS: Readonly<Record<string, string>> = {
  "/etcdserverpb.Cluster/MemberList": MEMBER_LIST,
  "/etcdserverpb.Maintenance/Status": STATUS,
  "/etcdserverpb.Auth/Authenticate": LOGIN,
};

export interface FakeMember extends FakeServer {
  readonly id: bigint;
  readonly grpc: FakeGrpc;
  /** From now on it speaks gRPC alone. */
  readonly closeHttp: () => Promise<void>;
}

/** HTTP and gRPC at one port. */
export async function fakeMember(id: bigint): Promise<FakeMember> {
  const http = await fakeServer();
  const answer = ({ path, message, token }: FakeGrpcCall): FakeGrpcReply | "never" => {
    const method = path.split("/").at(-1) ?? "";
    const body = JSON.stringify(decodeMessage(`${method}Request`, message));
    const gatewayPath = GATEWAY_PATHS[path] ?? "";
    const answerAs = http.answers.get(gatewayPath);
    const headers = token === undefined ? {} : { authorization: token };
    const reply = answerAs?.({ headers }, body);
    http.asked.push({ path: gatewayPath, token });
    if (reply === "never") return reply;
    if (reply === undefined) return { code: 12, details: `unknown method ${method}` };

    const fields = isObject(reply.json) ? reply.json : {};
    return (reply.status ?? 200) === 200
      ? encodeMessage(`${method}Response`, fields)
      : { code: Number(fields["code"] ?? 2), details: validate(TEXT, fields["message"]) ?? "" };
  };

  const grpc = await fakeGrpc({ paths: Object.keys(GATEWAY_PATHS), answer, beside: http.url });
  const { close: closeHttp } = http;
  const close = async (): Promise<void> => {
    await Promise.all([grpc.close(), closeHttp()]);
  };

  return Object.assign(http, { url: grpc.url, id, grpc, close, closeHttp });
}

/** Answers as the members of one cluster, the first of which leads in term 5. */
export function joinFakes(members: readonly FakeMember[], clusterId = 1n): void {
  const [leader] = members;
  const list = {
    header: { cluster_id: `${clusterId}` },
    members: members.map(({ id, url }, index) => ({
      ID: `${id}`,
      name: `n${index + 1}`,
      clientURLs: [url],
    })),
  };
  for (const member of members) {
    const { id, answers } = member;
    answers.set("/version", () => ({ json: { etcdserver: "3.4.23" } }));
    answers.set(MEMBER_LIST, () => ({ json: list }));
    answers.set(STATUS, () => ({ json: fakeStatus(id, leader?.id ?? 0n) }));
    answers.set("/debug/vars", () => ({ json: fakeVars(id, leader?.id ?? 0n) }));
  }
}

/** `leader`: 0 for none. */
export function fakeVars(id: bigint, leader: bigint, term = 5): object {
  const raftState = id === leader ? "StateLeader" : "StateFollower";
  const ids = { id: id.toString(16), vote: leader.toString(16), lead: leader.toString(16) };
  return { "raft.status": { ...ids, term, commit: 9, applied: 9, raftState, progress: {} } };
}

export function fakeStatus(id: bigint, leader: bigint, term = 5): object {
  return {
    header: { cluster_id: "1", member_id: `${id}` },
    version: "3.4.23",
    ...(leader !== 0n && { leader: `${leader}` }),
    raftIndex: "9",
    raftTerm: `${term}`,
    raftAppliedIndex: "9",
  };
}
