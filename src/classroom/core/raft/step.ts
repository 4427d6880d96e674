/** One step of a node: takes an input and returns the next state with its output. */
import { applyCommitted } from "./apply.ts";
import { type NodeDraft, closeNodeDraft, openNodeDraft } from "./draft.ts";
import { startElection } from "./election.ts";
import type { StepInput, StepOutput } from "./inputs.ts";
import { onSnapshotReport, onUnreachable } from "./leader.ts";
import { type EntryData, NOBODY } from "./log/types.ts";
import type { RaftNode } from "./node.ts";
import { receive, stepRole } from "./receive.ts";
import { compact } from "./snapshots.ts";
import { tick, setElectionTimer } from "./timers.ts";

/**
 * Pure: the same node and input give the same output, and the node is not changed. `write` must be
 * on disk before any message is sent; `committed` goes to the state machine.
 */
export function step(node: RaftNode, input: StepInput): StepOutput {
  const draft = openNodeDraft(node);
  takeInput(draft, input);
  applyCommitted(draft);
  return closeNodeDraft(draft, node);
}

export function takeInput(draft: NodeDraft, input: StepInput): void {
  // A client's request is handled like the same request from another node, but belongs to no term.
  const { id: to } = draft.node;
  const propose = (data: EntryData): void =>
    stepRole(draft, { type: "write-request", from: to, to, term: 0, data });
  switch (input.type) {
    case "message":
      return receive(draft, input.message);
    case "tick":
      return tick(draft, input.count);
    case "campaign":
      return startElection(draft);
    case "propose":
      return propose({ type: "normal", value: input.value });
    case "change-members":
      return propose({ type: "change-members", change: input.change });
    case "transfer-leadership":
      return stepRole(draft, { type: "transfer-leadership", from: input.transferee, to, term: 0 });
    case "read":
      return read(draft, input.context);
    case "compact":
      return compact(draft, input.index, input.data);
    case "report-unreachable":
      return onUnreachable(draft, input.node);
    case "report-snapshot":
      return onSnapshotReport(draft, input.node, input.succeeded);
    case "set-election-timer":
      return setElectionTimer(draft, input.ticksLeft);
  }
}

function read(draft: NodeDraft, context: string): void {
  if (context === "") {
    draft.refusal = "A read needs a name, by which its answer is known.";
  } else {
    stepRole(draft, { type: "read-index", from: NOBODY, to: draft.node.id, term: 0, context });
  }
}
