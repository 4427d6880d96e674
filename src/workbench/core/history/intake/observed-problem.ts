/** Puts one finding of a stream into words. */
import {
  type StreamFinding,
  type Program,
  type Setup,
  streamProblemOf,
} from "../../problems/index.ts";
import { assessHealth } from "../../stream/analysis/index.ts";
import {
  type Cluster,
  type ClusterNode,
  type YesNoUnknown,
  isCutOff,
  isLearner,
  isTakingPart,
} from "#viewer/core/cluster/index.ts";
import { type ReportedProblem, habitsOf, originTraits } from "#viewer/core/protocol/index.ts";

/** The systems that a bridge can name as its `origin.kind`. */
const PROGRAMS = ["etcd", "nats", "rabbitmq"] as const;

function programOf({ origin }: Cluster): Program | undefined {
  return PROGRAMS.find((kind) => kind === origin?.kind && originTraits(origin).isBridge);
}

/** Collects what is needed to put a finding into words: names, leaders, voters and addresses. */
export function problemSetupOf(
  cluster: Cluster,
  nameOf: Setup["nameOf"],
  time: Setup["time"],
): Setup {
  const { nodes, counts, origin } = cluster;
  const program = programOf(cluster);
  const { process } = habitsOf(origin);

  return {
    program,
    knowsCuts: originTraits(origin).knowsCuts,
    ...(process && { process }),
    members: [...nodes.keys()],
    leaders: assessHealth(cluster, []).leaders.map(({ uuid }) => uuid),
    voters: counts.listed > 0 ? counts.voters : undefined,
    nameOf,
    isLearner: (uuid) => isLearner(nodes.get(uuid) ?? { flags: [] }),
    runs: (uuid) => runs(nodes.get(uuid)),
    lacksLog: () => false,
    // A bridge gives the addresses for clients, not those for peers.
    settingsOf: (uuid) => (program ? {} : { peerAddress: nodes.get(uuid)?.addr ?? "" }),
    time,
  };
}

/** Whether the member's process runs. One that is cut off does, although it takes no part. */
function runs(node: ClusterNode | undefined): YesNoUnknown {
  if (node === undefined) return "no";
  return isCutOff(node) ? "yes" : isTakingPart(node);
}

/** Gives a finding its words, and keeps how sure its end is. */
export function observedProblemOf(finding: StreamFinding, setup: Setup): ReportedProblem {
  const { ended } = finding;
  const end =
    ended &&
    (ended.earliest === -Infinity ? ({ endedUnseen: true } as const) : ({ cutOff: true } as const));
  return { ...streamProblemOf(finding, setup), ...end, isObserved: true };
}
