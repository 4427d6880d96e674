/** Makes the user's requests. Each gets a client of its own, which asks one host once. */
import type { ClientRequest } from "#viewer/core/protocol/index.ts";
import type { NodeId } from "../../raft/index.ts";
import { giveUp } from "../requests/client-answers.ts";
import { ask } from "./clients.ts";
import type { Client, Operation } from "../world/operation.ts";
import { type WorldDraft, emitFact } from "../world/draft.ts";
import { isAlive } from "../world/host.ts";
import { storedValue } from "../world/state-machine.ts";
import { hostOf, nameOfHost, type TrackedRequest } from "../world/world.ts";
import {
  addRequest,
  firstAttemptOf,
  nextRequestId,
  trackedIn,
  updateRequest,
} from "../world/tracked-request.ts";

type Asked = Pick<ClientRequest, "kind" | "key" | "value" | "retryOf" | "serial" | "background">;

/**
 * Sends a request to a host, and returns an error sentence if the host is down. `inherited` is what
 * a retry keeps from its earlier attempt.
 */
export function makeRequest(
  draft: WorldDraft,
  node: NodeId,
  asked: Asked,
  inherited: Pick<TrackedRequest, "operation" | "clients" | "effects"> = {},
): string | undefined {
  const { kind, key } = asked;
  const request = { id: nextRequestId(draft), ...asked };
  const tracked = { ...inherited, node, request, entries: [] };
  if (kind === "write" && asked.retryOf === undefined) draft.writes = (draft.writes ?? 0) + 1;

  if (!isAlive(hostOf(draft, node))) {
    addRequest(draft, { ...tracked, request: { ...request, answer: "refused", obstacle: "down" } });
    return `${nameOfHost(draft, node)} does not run.`;
  }

  // A retry that keeps its serial number reuses the operation of the first attempt.
  const operation = { ...(inherited.operation ?? newOperation(draft, asked)), node };
  const client = addClient(draft, operation, kind === "local-read");
  if (kind === "write") {
    addRequest(draft, { ...tracked, operation, request: { ...request, outcome: "unlogged" } });
    noteAttempt(draft, firstAttemptOf(tracked), operation.client);
  } else {
    const machine = draft.newest?.machine;
    const due = machine && { index: machine.applied, value: storedValue(machine, key) };
    addRequest(draft, { ...tracked, operation, ...(due && { due }) });
  }

  if (kind !== "local-read") emitFact(draft, { type: "called", operation });
  ask(draft, client, operation);
  return undefined;
}

export function retryRequest(
  draft: WorldDraft,
  retry: { readonly node: NodeId; readonly request: number; readonly keepsSerial: boolean },
): string | undefined {
  const earlier = trackedIn(draft).find(({ request }) => request.id === retry.request);
  if (earlier?.request.kind !== "write") return `Request ${retry.request} is not a recent write.`;

  const { operation, clients = [], effects = [] } = earlier;
  const { id, key, value = "", answer, serial = id } = earlier.request;
  if (answer === undefined) return "The client still waits for an answer.";
  if (answer === "ok") return "The client knows that this write is saved.";

  const asked = { kind: "write", key, value, retryOf: firstAttemptOf(earlier) } as const;
  // A serial number is shown as the id of the request that first used it.
  if (earlier.request.serial === undefined) {
    updateRequest(draft, { ...earlier, request: { ...earlier.request, serial } });
  }

  if (retry.keepsSerial && operation !== undefined) {
    return makeRequest(draft, retry.node, { ...asked, serial }, { clients, effects, operation });
  }

  const renumbered = { ...asked, serial: nextRequestId(draft) };
  return makeRequest(draft, retry.node, renumbered, { clients, effects });
}

/** Tells all attempts at a write about the client of the newest. */
function noteAttempt(draft: WorldDraft, first: number, client: number): void {
  for (const attempt of trackedIn(draft)) {
    const { clients = [] } = attempt;
    if (firstAttemptOf(attempt) === first && !clients.includes(client)) {
      updateRequest(draft, { ...attempt, clients: [...clients, client] });
    }
  }
}

function newOperation(draft: WorldDraft, asked: Asked): Omit<Operation, "node"> {
  const { key, value = "" } = asked;
  const kind = asked.kind === "write" ? "write" : "read";
  const client = draft.nextClient;
  draft.nextClient += 1;
  return { client, sequence: 1, kind, key, value, called: draft.now };
}

function addClient(draft: WorldDraft, { client: id }: Operation, readsLocally: boolean): Client {
  // A client can wait for only one attempt, so it gives up any earlier one.
  const waiting = draft.clients.find((client) => client.id === id);
  if (waiting !== undefined) giveUp(draft, waiting);
  const oneOff = { id, randomState: 0, dueAt: 0, sequence: 1, attempts: 0, isOneOff: true };
  const client = readsLocally ? { ...oneOff, readsLocally } : oneOff;
  draft.clients.push(client);
  return client;
}
