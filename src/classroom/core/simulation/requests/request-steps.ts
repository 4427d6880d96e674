/** Records what a host does with a user's request: it refuses, forwards or appends it. */
import type { ClientRequest } from "#viewer/core/protocol/index.ts";
import { NOBODY, type NodeId, type StepInput, type StepOutput } from "../../raft/index.ts";
import { commandText, readContext } from "../world/operation.ts";
import type { WorldDraft } from "../world/draft.ts";
import type { Host } from "../world/host.ts";
import { waitingRequestOf } from "./request-answers.ts";
import { trackedIn, updateRequest } from "../world/tracked-request.ts";
import { forwardedText, noteAppended } from "./write-outcomes.ts";
import type { TrackedRequest } from "../world/world.ts";

export function noteStep(draft: WorldDraft, host: Host, input: StepInput, output: StepOutput) {
  if (input.type === "propose") {
    noteProposal(draft, host, input.value, output);
  } else if (input.type === "message") {
    const text = forwardedText(input.message);
    if (text !== undefined) noteForwarded(draft, input.message.from, text, output);
  } else if (input.type === "read" && output.refusal !== undefined) {
    const client = draft.clients.find((asking) => readContext(asking) === input.context);
    const read = client && waitingRequestOf(draft, client);
    if (read !== undefined) refuse(draft, read, host);
  }
}

function noteProposal(draft: WorldDraft, host: Host, text: string, output: StepOutput): void {
  const later = host.inbox.filter((input) => input.type === "propose" && input.value === text);
  const attempts = attemptsWith(draft, text).filter(({ node }) => node === host.id);
  const write = attempts.at(-1 - later.length);
  if (write === undefined) return;

  const entry = output.write?.entries[0];
  if (entry !== undefined) {
    noteAppended(draft, write, entry);
  } else if (output.refusal === undefined) {
    updateRequest(draft, { ...write, isForwarded: true });
  } else {
    refuse(draft, write, host);
  }
}

/**
 * Records the entry that the leader made of a forwarded write. Attempts with the same serial number
 * look alike, so the entry goes to the newest attempt that has none of its own.
 */
function noteForwarded(draft: WorldDraft, from: NodeId, text: string, output: StepOutput): void {
  const forwarded = attemptsWith(draft, text).filter(({ isForwarded }) => isForwarded);
  const ofSender = forwarded.filter(({ node }) => node === from);
  // The sender's attempts are the likeliest, but it may only have passed on another host's write.
  const attempts = [...forwarded, ...ofSender];
  const write =
    attempts.findLast(({ entries }) => entries.every(({ fate }) => fate === "shared")) ??
    attempts.at(-1);
  const entry = output.write?.entries[0];
  if (write !== undefined && entry !== undefined) noteAppended(draft, write, entry);
}

function attemptsWith(draft: WorldDraft, text: string): readonly TrackedRequest[] {
  return trackedIn(draft).filter(({ operation }) => operation && commandText(operation) === text);
}

function refuse(draft: WorldDraft, tracked: TrackedRequest, { raft }: Host): void {
  if (tracked.request.answer !== undefined) return;
  const { outcome: _unlogged, ...asked } = tracked.request;
  // Without a leader, give that as the reason, in place of the vaguer outcome "unlogged".
  const request: ClientRequest =
    raft.leader === NOBODY
      ? { ...asked, answer: "refused", obstacle: "no-leader" }
      : { ...tracked.request, answer: "refused" };
  updateRequest(draft, { ...tracked, request });
}
