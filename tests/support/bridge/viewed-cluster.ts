/** For tests: the cluster that a new viewer of a bridge sees. */
import { stateMessageOf } from "#server/diagnosis/bridge/bridge-messages.ts";
import type { ClusterFacts } from "#server/diagnosis/bridge/cluster-facts.ts";
import { START } from "#viewer/core/base/index.ts";
import {
  type Cluster,
  EMPTY_CLUSTER,
  apply,
  closeDraft,
  openDraft,
} from "#viewer/core/cluster/index.ts";

export function clusterOf(facts: ClusterFacts): Cluster {
  const draft = openDraft(EMPTY_CLUSTER);
  apply(draft, stateMessageOf(facts, { kind: "etcd" }), START, () => {});
  return closeDraft(draft);
}
