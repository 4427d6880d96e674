/** The arrows of a write's step. Each is a message that the source reported. */
import { type EventLog, instantOfRecord, isLostAt } from "#viewer/core/event-log/index.ts";
import { isReply } from "#viewer/core/protocol/index.ts";
import {
  type LogCall,
  type LogMoment,
  type MemberStep,
  type WriteFacts,
  entriesText,
} from "../../../stream/replicated-log/index.ts";
import { type ReplayStep, recordsLaterLost } from "../election-replay/index.ts";
import type { StepMessage } from "#viewer/core/picture/overlays/index.ts";
import type { WriteDraft } from "./write-steps.ts";

export function messagesOfWrite(
  { phase, acts, pending = [] }: WriteDraft,
  { leader, index }: WriteFacts,
  eventLog: EventLog,
): Pick<ReplayStep, "messages" | "requests"> {
  const sent = (call: LogCall): StepMessage => ({
    ...findCall(eventLog, call),
    isLost: call.isDropped,
    text: phase === "learnt" ? `${index} is committed` : textOf(call),
  });

  const messages = acts.flatMap((act): StepMessage | [] => {
    const { member, call, ...moment } = proofOf(act) ?? act;
    if (phase === "passed" && leader) {
      return findMessage(eventLog, moment, [member, leader], "write-request");
    }

    if (call === undefined || ["applied", "elected", "replaced"].includes(phase)) return [];
    if (phase === "sent" || phase === "learnt" || phase === "overwritten") return sent(call);

    const reply = findMessage(eventLog, moment, [member, call.leader], `${kindOf(call)}-reply`);
    return phase === "refused"
      ? { ...reply, vote: "refused", text: "refused" }
      : { ...reply, vote: "granted", text: act.call ? "stored" : "has it" };
  });

  const calls = phase === "refused" ? acts.flatMap(({ call }) => call ?? []) : pending;
  const proofs = acts.flatMap((act) => proofOf(act)?.call ?? []);
  return { messages, requests: [...calls, ...proofs].map(sent) };
}

/** What is drawn of a copy if the call that brought it went unseen. */
function proofOf({ call, proof }: MemberStep): MemberStep | undefined {
  return call === undefined ? proof : undefined;
}

/**
 * Marks the calls whose loss was reported after they were sent. A replay knows how each call ended,
 * so its arrows, cells and words must not show one as on its way.
 */
export function withLateLosses(facts: WriteFacts, eventLog: EventLog): WriteFacts {
  const sends = facts.sends.map((call) =>
    findCall(eventLog, call).isLost ? { ...call, isDropped: true } : call,
  );
  return { ...facts, sends };
}

export function findCall(eventLog: EventLog, call: LogCall): StepMessage {
  return findMessage(eventLog, call, [call.leader, call.member], kindOf(call));
}

export function kindOf({ first, last }: LogCall): string {
  return last < first ? "heartbeat" : "append-entries";
}

/**
 * Treats "heartbeat" as "append-entries": a source may give either name to a call without entries.
 */
function plainKind(details: string): string {
  return details.replace("heartbeat", "append-entries");
}

export function textOf({ first, last }: LogCall): string {
  return last < first ? "heartbeat" : entriesText(first, last);
}

/**
 * Finds a message's record in the event log. If the record is gone, the message gets a negative
 * number, which no record has.
 */
export function findMessage(
  eventLog: EventLog,
  { at, order }: LogMoment,
  [source, target]: readonly [string, string],
  details: string,
): StepMessage {
  const message = { source, target, details, isReply: isReply(details), isLost: false };
  for (let record = eventLog.seqAt(at); record < eventLog.next; record += 1) {
    if (instantOfRecord(eventLog, record) > at) break;
    const event = eventLog.eventAt(record);
    if (
      event?.source === source &&
      event.target === target &&
      plainKind(event.details) === plainKind(details)
    ) {
      const isLost =
        isLostAt(eventLog.columns, eventLog.indexOf(record)) ||
        recordsLaterLost(eventLog, record, record + 1).has(record);
      return { ...message, record, details: event.details, isLost };
    }
  }

  return { ...message, record: -1 - order };
}
