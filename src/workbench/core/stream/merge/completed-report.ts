/**
 * Adds to a member's chosen report what only other exporters say of it, so that a merged stream
 * shows all that one host would. Roles, terms and logs are never mixed.
 *
 * For example, b's own exporter gives its role, but only the leader's knows b's `matchIndex`.
 */
import { NODE_FIELDS, type NodeReport } from "#viewer/core/protocol/index.ts";
import { type ExporterStream, roleOf } from "./exporter-stream.ts";
import type { MergedNodes } from "./merged-nodes.ts";

/** Returns the report itself if there is nothing to add. */
export function completedReport(
  report: NodeReport,
  sources: readonly ExporterStream[],
  { shown }: MergedNodes,
): NodeReport {
  const { uuid, raft } = report;
  let completed = report;

  // A member's requests outlast its exporter.
  let requests = report.requests ?? shown.get(uuid)?.report.requests;
  for (const source of sources) {
    const other = source.nodes.get(uuid);
    if (other === undefined) continue;

    if (source.own === uuid) requests = other.requests ?? report.requests;
    if (other === report) continue;

    for (const name of NODE_FIELDS) {
      if (completed[name] === undefined && other[name] !== undefined) {
        completed = Object.assign({}, completed, { [name]: other[name] });
      }
    }

    // The member's own word on its log says more than the leader's.
    const matchIndex = raft?.lastLogIndex === undefined ? other.raft?.matchIndex : undefined;
    if (matchIndex !== undefined && leadsAlone(source, shown)) {
      completed = { ...completed, raft: { ...raft, matchIndex } };
    }
  }

  return requests && requests !== report.requests ? { ...completed, requests } : completed;
}

/** Whether this exporter's own member is the only leader that is shown. */
function leadsAlone({ own }: ExporterStream, shown: MergedNodes["shown"]): boolean {
  const leaders = [...shown.values()].filter(({ report }) => roleOf(report) === "leader");
  return leaders.length === 1 && leaders[0]?.report.uuid === own;
}
