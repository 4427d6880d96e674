/** Whether each member answers the leader, where the stream comes from daemons' own views. */
import { changeBy } from "../../problems/index.ts";
import { missedBy } from "../../stream/cluster/index.ts";
import type { Witness } from "../../stream/witness/index.ts";
import { type Judgement, type Scan, PROVEN, UNCHECKED, silenceOf } from "./judgement.ts";

/** Judges whether a lone daemon still has the leader that it names. */
export function judgeNamedLeader(witness: Witness, { leader, now }: Scan): Judgement {
  const isLost = leader.uuid !== witness.own && witness.hasLost(leader.uuid, now.at);
  return isLost ? { doubt: { reason: "lost leader", member: leader.uuid } } : PROVEN;
}

/** Only the leader's own stream shows who answers it. */
export function judgeByWitness(uuid: string, witness: Witness, { leader, now }: Scan): Judgement {
  if (leader.uuid !== witness.own) return UNCHECKED;
  const silence = witness.rollCall?.silenceOf(uuid);
  if (silence ? silence.kind === "unseen" : witness.rollCall?.isAwaited(uuid))
    return { doubt: { reason: "unanswered", member: uuid } };
  if (silence === undefined)
    return witness.showsArrivals && witness.hears(uuid, now.at) ? PROVEN : UNCHECKED;
  const began = changeBy(silence.since, silence.kind === "stopped");
  return { finding: { ...silenceOf(uuid, leader.uuid, silence.since), began } };
}

/** In a merged stream, the evidence was weighed before merging. */
export function judgeByReach(uuid: string, { cluster, leader, now }: Scan): Judgement {
  if (!missedBy(leader.uuid, cluster).includes(uuid)) return UNCHECKED;
  return { finding: { ...silenceOf(uuid, leader.uuid, now.at), began: changeBy(now.at, false) } };
}
