/** Clients that write and read through any node, and retry when no answer comes. */
import type { StepInput } from "../../raft/index.ts";
import { deliverInput } from "../process/process.ts";
import { giveUp, readLocally } from "../requests/client-answers.ts";
import { type WorldDraft, emitFact, editableHost, replaceClient } from "../world/draft.ts";
import { isAlive } from "../world/host.ts";
import { type Client, type Operation, commandText, readContext } from "../world/operation.ts";
import { RandomGenerator } from "../world/random-generator.ts";
import { hostOf } from "../world/world.ts";

/** The client starts a new operation, retries the current one, or gives up. */
export function runClient(draft: WorldDraft, client: Client): void {
  const { pending } = client;
  if (pending === undefined) return begin(draft, client);
  if (client.isOneOff || client.attempts >= draft.setup.clients.attempts) {
    return giveUp(draft, client);
  }
  const random = new RandomGenerator(client.randomState);
  const node = random.oneOf(draft.hosts)?.id ?? pending.node;
  ask(draft, { ...client, randomState: random.state }, { ...pending, node });
}

function begin(draft: WorldDraft, client: Client): void {
  const { clients } = draft.setup;
  const random = new RandomGenerator(client.randomState);
  const sequence = client.sequence + 1;
  const isRead = random.happens(clients.reads);

  const operation: Operation = {
    client: client.id,
    sequence,
    kind: isRead ? "read" : "write",
    key: keyName(random.below(clients.keys)),
    // Each write has a unique value, so that a read shows which write it saw.
    value: isRead ? "" : `${client.id}-${sequence}`,
    node: random.oneOf(draft.hosts)?.id ?? 1,
    called: draft.now,
  };

  emitFact(draft, { type: "called", operation });
  ask(draft, { ...client, sequence, randomState: random.state }, operation);
}

export function ask(draft: WorldDraft, client: Client, operation: Operation): void {
  const dueAt = draft.now + draft.setup.clients.timeout;
  const asking = { ...client, pending: operation, attempts: client.attempts + 1, dueAt };
  replaceClient(draft, client, asking);
  if (!isAlive(hostOf(draft, operation.node))) return;

  const host = editableHost(draft, operation.node);
  if (client.readsLocally === true) return readLocally(draft, host, asking);

  const input: StepInput =
    operation.kind === "write"
      ? { type: "propose", value: commandText(operation) }
      : { type: "read", context: readContext(asking) };

  deliverInput(draft, host, input);
}

/** The keys are x, y, z, k3, k4 and so on. */
function keyName(number: number): string {
  return ["x", "y", "z"][number] ?? `k${number}`;
}
