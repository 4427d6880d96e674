/** The client for a member of the cluster that `demo --etcd` has started itself. */
import { type Result, displayText, fail, ok, parseJson } from "../../../../src/core/base/index.ts";
import type { CallFailure, MemberClient, StoredRange } from "../../../real-etcd/member-client.ts";
import { MAX_TEXT_LENGTH, statusFailure } from "../client/failure.ts";
import { type HttpClient, createHttpClient } from "../client/http-client.ts";
import { TEXT, objectWith, validate } from "../../../../src/core/base/schemas.ts";
import { rangeRequest, readRange, readTransaction, transactionRequest } from "./demo-store.ts";
import { readMembers, readVars } from "./etcd-responses.ts";
import { STATUS, alarmsIn } from "./problems/alarms.ts";

const GATEWAY_ERROR = objectWith({ message: TEXT });
/** The gateway's statuses for a request that is invalid, not permitted or over a limit. */
const REFUSALS: ReadonlySet<number> = new Set([400, 401, 403, 404, 429]);
/** etcd's error for a write that Raft did not accept, such as during a leadership transfer. */
const DROPPED = "raft proposal dropped";
const PACKAGE_NAMES = /^(?:(?:etcdserver|mvcc): )+/;
const RANGE_PATH = "/v3/kv/range";

export function createDemoClient(url: string): MemberClient {
  const polling = createHttpClient(url);
  const peeking = createHttpClient(url);
  const calling = new Set<HttpClient>();

  /** Each call has its own connection: it may wait for long, and must never be sent twice. */
  const call = async (path: string, request: object): Promise<Result<unknown, CallFailure>> => {
    const http = createHttpClient(url);
    calling.add(http);
    const answer = await http.request({ path, body: JSON.stringify(request) });
    calling.delete(http);
    http.close();

    if (!answer.ok) {
      const { text, kind } = answer.error;
      return fail({ text, kind: kind === "timeout" || kind === "refused" ? kind : "unknown" });
    }

    const { status, text } = answer.value;
    if (status === 200) return ok(parseJson(text));

    const said = validate(GATEWAY_ERROR, parseJson(text))?.message;
    const why = said ? displayText(said, MAX_TEXT_LENGTH) : statusFailure(status, text).text;
    if (why.includes("timed out")) return fail({ text: why, kind: "timeout" });

    const kind = REFUSALS.has(status) || why === DROPPED ? "refused" : "error";
    return fail({ text: why, kind, ...(said && { reason: why.replace(PACKAGE_NAMES, "") }) });
  };

  return {
    async status() {
      const answer = await polling.request({ path: "/debug/vars" });
      const read = answer.ok ? readVars(answer.value.text) : answer;
      return read.ok ? read.value : undefined;
    },
    async survey(id) {
      const listed = await call("/v3/cluster/member/list", {});
      const list = listed.ok ? readMembers(listed.value) : listed;
      // A removed member panics if it is asked for its status.
      if (!list.ok || !list.value.members.some((member) => member.id === id)) return undefined;
      const status = await call("/v3/maintenance/status", {});
      const errors = status.ok ? validate(STATUS, status.value)?.errors : undefined;
      const alarms = errors && alarmsIn(errors, "errors", id).map(({ kind }) => kind);
      return { members: list.value.members, alarms };
    },
    async peek(range) {
      const body = JSON.stringify(rangeRequest(range, true));
      const answer = await peeking.request({ path: RANGE_PATH, body });
      return answer.ok ? readRange(parseJson(answer.value.text)) : undefined;
    },
    async read(key, isLocal) {
      const answer = await call(RANGE_PATH, rangeRequest({ key }, isLocal));
      return answer.ok ? understood(readRange(answer.value)) : answer;
    },
    async write(write) {
      const answer = await call("/v3/kv/txn", transactionRequest(write));
      return answer.ok ? understood(readTransaction(answer.value)) : answer;
    },
    moveLeader: (id) =>
      call("/v3/maintenance/transfer-leadership", { targetID: BigInt(`0x${id}`).toString() }),
    close() {
      for (const http of [polling, peeking, ...calling]) http.close();
    },
  };
}

function understood(range: StoredRange | undefined): Result<StoredRange, CallFailure> {
  return range ? ok(range) : fail({ text: "its answer can't be read", kind: "unknown" });
}
