/**
 * Finds an election's cause if no change of role shows it: a partition, a higher term, or silence.
 */
import { type Instant, instant, since } from "../../base/index.ts";
import { formatWholeSeconds } from "../../stream/analysis/index.ts";
import type { Cluster, ClusterNode } from "../../stream/cluster/index.ts";
import type { EventLog } from "../../stream/event-log/index.ts";
import { canSplit, readContacts, splitDuring } from "../../stream/splits/index.ts";
import { LOSS_TEXTS, lossSummary } from "../incidents/index.ts";
import type { ElectionSpan } from "./election-spans.ts";
import { type StepWording, type WordingContext, termText } from "./step-text.ts";

type Cause = StepWording & { readonly at: Instant };

/** A leader counts as silent after this long. A shorter pause may lie between two heartbeats. */
const SILENCE_MS = 2_500;
const LOOK_BACK_MS = 15_000;

/**
 * Returns the cause in words, with its time, if one is found. `cluster` has the members as they
 * were at the end of the election.
 */
export function findHiddenCause(
  eventLog: EventLog,
  cluster: Cluster,
  { lost, from, to = eventLog.lastAt }: ElectionSpan,
  { state, nameOf }: WordingContext,
): Cause | undefined {
  const { leader } = state.records;
  if (leader === undefined) return undefined;
  const explanation = `It was the leader${termText(" of", leader.raft?.term)}.`;
  if (
    lost?.uuid === leader.uuid &&
    (lost.deposedBy || lost.how === "lost contact with the majority")
  ) {
    const label = `${nameOf(lost.uuid)} ${LOSS_TEXTS[lost.how]}`;
    const at = lost.deposedBy?.at ?? lost.at ?? from;
    return { at, label, headline: lossSummary(lost, nameOf), explanation: "" };
  }
  const { hearsay } = state.records.changes.find(({ node }) => node === leader.uuid)?.after ?? {};
  if (hearsay?.kind === "silent") {
    const label = `${nameOf(leader.uuid)} falls silent`;
    return { at: hearsay.since, label, headline: `${label}.`, explanation };
  }
  const split = canSplit(cluster) ? splitDuring(eventLog, cluster, to) : undefined;
  const side = split?.sides.find(({ members }) => members.includes(leader.uuid));
  if (split === undefined || side?.standing !== "minority")
    return lost === undefined ? findSilence(eventLog, leader, { state, nameOf }) : undefined;
  const probably = split.evidence === "reported" ? "" : "probably ";
  const label = `${nameOf(leader.uuid)} is ${probably}cut off`;
  return { at: split.since, label, headline: `${label} from the majority.`, explanation };
}

/**
 * Finds this cause: the leader still leads, but its messages to the first candidate have stopped.
 */
function findSilence(
  eventLog: EventLog,
  leader: ClusterNode,
  { state, nameOf }: Pick<WordingContext, "state" | "nameOf">,
): Cause | undefined {
  const stood = state.records.changes.find(({ after }) => after?.role === "candidate");
  if (stood?.after === undefined || stood.node === leader.uuid) return undefined;
  const { at, after, node } = stood;
  const { paths } = readContacts(eventLog, [leader, after], Math.max(0, at - LOOK_BACK_MS), at);
  const [last, earlier] = paths.find(({ from, to }) => from === 0 && to === 1)?.sentAt ?? [];
  if (last === undefined || earlier === undefined || at - last < SILENCE_MS) return undefined;
  const pause = formatWholeSeconds(since(instant(last), at));
  const who = nameOf(leader.uuid);
  return {
    at: instant(last),
    label: `No messages from ${who}`,
    headline: `No message from ${who} to ${nameOf(node)} is seen for ${pause}.`,
    explanation: `${who} was the leader${termText(" of", leader.raft?.term)}.`,
  };
}
