/** Asks one etcd member for its state, and writes through it, at its own port and with no code of the demo. */
import { encodeMessage } from "#server/diagnosis/bridge/etcd/etcd-messages.ts";
import { callEtcd } from "../../support/bridge/call-etcd.ts";
import type { MemberState, WriteResult } from "./saved-run.ts";

export interface RaftStatus {
  readonly s: MemberState["s"];
  readonly term: number;
  readonly commit: number;
  /** The id of the leader that it follows; "0" once it has missed one for an election timeout. */
  readonly lead: string;
}

interface Vars {
  readonly "raft.status": Omit<RaftStatus, "s"> & { readonly raftState: string };
}

const STATUS_TIMEOUT_MS = 1_000;
const WRITE_TIMEOUT_MS = 5_000;

/** Undefined without an answer in time. */
export async function askStatus(url: string): Promise<RaftStatus | undefined> {
  try {
    const signal = AbortSignal.timeout(STATUS_TIMEOUT_MS);
    const vars = (await (await fetch(`${url}/debug/vars`, { signal })).json()) as Vars;
    const { raftState, term, commit, lead } = vars["raft.status"];
    return { s: raftState.replace(/^State(Pre)?/, ""), term, commit, lead };
  } catch {
    return undefined;
  }
}

/** Puts the value. Without one it makes a linearizable read, which needs a majority and adds no entry. */
export async function probe(url: string, value?: string): Promise<Omit<WriteResult, "member">> {
  const w = Date.now();
  const real = value !== undefined;
  const request = encodeMessage(real ? "PutRequest" : "RangeRequest", {
    key: btoa("x"),
    ...(real && { value: btoa(value) }),
  });
  const ok = await callEtcd(url, real ? "KV/Put" : "KV/Range", request, WRITE_TIMEOUT_MS);
  return { t: Date.now(), w, ok, real };
}
