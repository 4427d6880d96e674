/** Each member's state at the end, and its last sign of life. */
import { compareNames } from "#viewer/core/base/index.ts";
import { memberState, problemsByMember } from "#workbench/core/problems/index.ts";
import {
  type ClusterNode,
  isTakingPart,
  showsMetadata,
  statusOf,
  isMember,
} from "#viewer/core/cluster/index.ts";
import { isUndated, possibleWriters } from "../../logs/index.ts";
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { Report } from "../report.ts";

export interface AnswerMember {
  readonly name: string;
  /** The state in words, such as “follower” or “crashed: disk full”. */
  readonly state: string;
  /** The member takes part in the cluster, and has no problem. */
  readonly isWell: boolean;
  /** The last sign of life, such as “09:11:40, seen by etcd-2”. Empty if it is unknown. */
  readonly lastSign: string;
  /**
   * The member's log files. Undefined if the source is not logs, or if it is unclear whose they
   * are.
   */
  readonly files: readonly string[] | undefined;
}

/** Kinds of problem that prove a peer to be a member, since only members are sent entries. */
const OF_PEERS = new Set(["slow-network", "behind"]);

export function membersIn(report: Report, ongoing: readonly Problem[]): readonly AnswerMember[] {
  const { cluster, nameOf, logs, clock, problems } = report;
  const signs = [...report.lastSigns, ...problems.flatMap(({ lastSigns }) => lastSigns)];
  const lastSigns = new Map(
    signs.toSorted((a, b) => a.at - b.at).map((sign) => [sign.member, sign]),
  );
  const labels = problemsByMember(ongoing);
  const isOfMetadata = logs?.allGroups?.hasMetadata ?? showsMetadata(cluster);

  // Add peers that have a problem but are in no member list. With several logs, don't: the peer may
  // be another log's writer under a different name.
  const isOneLog = logs?.members.filter(({ files }) => files.length > 0).length === 1;
  const unlisted = [...labels].flatMap(([name, { kind, label }]): AnswerMember | [] => {
    if (logs === undefined || !OF_PEERS.has(kind) || possibleWriters(logs).has(name)) return [];
    if (!isOneLog || logs.allGroups || logs.members.some((member) => member.name === name)) {
      return [];
    }
    return { name, state: label, isWell: false, lastSign: "", files: undefined };
  });

  return [...cluster.nodes.values()]
    .filter(isMember)
    .map((node): AnswerMember => {
      const problem = labels.get(node.uuid);
      const sign = lastSigns.get(node.uuid);
      const seenBy = sign?.seenBy === undefined ? "" : `, seen by ${nameOf(sign.seenBy)}`;
      const runsAgain = report.restarted?.includes(node.uuid) && isTakingPart(node) === "yes";
      const isNew = report.justStarted?.includes(node.uuid) && statusOf(node) === "follower";

      const state =
        runsAgain && problem?.kind === "crash" && problem.effect === "no-vote"
          ? "restarted after a crash"
          : problem === undefined && isNew
            ? "last seen running"
            : isFormerLeader(node, report)
              ? (problem?.label ?? "last known leader")
              : memberState(
                  node,
                  problem,
                  isOfMetadata,
                  report.leaderlessMembers?.names.includes(node.uuid),
                );

      const writers = logs && possibleWriters(logs).get(node.uuid);
      const files = logs && (logs.members.find(({ name }) => name === node.uuid)?.files ?? []);

      return {
        name: nameOf(node.uuid),
        state: writers === undefined ? state : `${state}, may be ${writers.join(" or ")}`,
        isWell: problem === undefined && isTakingPart(node) === "yes",
        lastSign:
          sign === undefined || (logs && isUndated(sign.at))
            ? ""
            : `${clock.time(sign.at)}${seenBy}`,
        files: writers === undefined ? files : undefined,
      };
    })
    .concat(unlisted)
    .toSorted((a, b) => compareNames(a.name, b.name));
}

/** Whether the node last logged that it leads, although the status doesn't name it as leader. */
function isFormerLeader(node: ClusterNode, { logs, groups, situation }: Report): boolean {
  if (logs === undefined || groups !== undefined || statusOf(node) !== "leader") return false;
  return !situation.leaders.some(({ uuid }) => uuid === node.uuid);
}
