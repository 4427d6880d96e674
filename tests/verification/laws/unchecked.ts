/** Which faults "Replication was not checked" excuses: those that only the missing evidence shows. */
import type { Problem } from "#viewer/core/protocol/index.ts";
import type { Verdict } from "../../support/verdicts.ts";

/** Whether all that is wrong in `fault` needs evidence that `healthy` says it lacks. */
export function needsUnchecked(fault: Verdict, healthy: Verdict): boolean {
  const { problems, state, report } = fault;
  if (!healthy.report.uncheckedParts?.length) return false;
  // Roles and `inactive` are in every stream.
  if (state === "no-leader" || problems.length === 0) return false;
  if ([...report.cluster.nodes.values()].some(({ isInactive }) => isInactive)) return false;
  return problems.every((problem) => lacksEvidenceOf(problem, healthy));
}

function lacksEvidenceOf({ kind, members, sides }: Problem, { remarks, report }: Verdict): boolean {
  const isAbridged = report.cluster.origin?.abridged === true;
  const { withoutReplies = [], withoutLog = [], isBacklogUnchecked = false } = remarks ?? {};
  const areAmong = (uuids: readonly string[]): boolean =>
    members.every((name) => uuids.some((uuid) => report.nameOf(uuid) === name));
  switch (kind) {
    case "unreachable":
    case "no-majority":
      return (
        isAbridged ||
        (withoutReplies.length > 0 && (sides !== undefined || areAmong(withoutReplies)))
      );
    case "behind":
      return isAbridged || isBacklogUnchecked || areAmong(withoutLog);
    case "no-commit":
      return isAbridged || isBacklogUnchecked;
    default:
      return false;
  }
}
