/** Gives the reply that deposes a leader a step of its own, in which that leader still leads. */
import { countVoters, isLeading } from "#viewer/core/cluster/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import { withStepBefore } from "./added-step.ts";
import type { ElectionReplay, ReplayStep } from "./replay.ts";

export function withDeposingStep(replay: ElectionReplay, nameOf: NameOfUuid): ElectionReplay {
  for (const [place, deposal] of replay.folded.entries()) {
    const { kind, at, offset, cluster, messages, tallies } = deposal;
    const { source = "", target = "", text } = messages[0] ?? {};
    const leader = replay.folded[place - 1]?.cluster.nodes.get(target);
    const deposedBy = cluster.nodes.get(target)?.inferred.deposedBy;
    if (!text || !leader || !isLeading(leader) || !deposedBy) continue;

    const nodes = new Map(cluster.nodes).set(target, leader);
    const step: ReplayStep = {
      kind,
      isUnnumbered: true,
      at,
      offset,
      cluster: { ...cluster, nodes, counts: countVoters(nodes.values()) },
      changes: [],
      messages,
      requests: [],
      tallies,
      label: `${nameOf(source)} answers with ${text}`,
      headline: `${nameOf(source)} answers ${nameOf(target)}, the leader, with ${text}.`,
      explanation: "",
    };
    return withStepBefore(replay, place, step, [step, deposal]);
  }

  return replay;
}
