/** Detects several nodes that claim to lead. */
import type { TwoLeadersIncident } from "./incident.ts";
import { since } from "../../base/index.ts";
import type { ClusterChange } from "../../stream/cluster/index.ts";
import {
  type IncidentDetector,
  type OnIncident,
  TRANSFER_MS,
  type Transfer,
} from "./incident-detector.ts";

export function createTwoLeadersDetector(onIncident: OnIncident): IncidentDetector & {
  transfer(transfer: Transfer): void;
} {
  let open: TwoLeadersIncident | undefined;
  let transfer: Transfer | undefined;
  /** The newest term in which each node said that it leads. */
  const terms = new Map<string, number>();
  return {
    update({ seq, at, members: { claimants: leaders }, changes }) {
      for (const { after } of changes)
        if (after?.role === "leader") terms.set(after.uuid, after.raft?.term ?? 0);
      if (leaders.size > 1) {
        const returned = open === undefined ? returnedLeader(changes, leaders, terms) : undefined;
        const first = returned === undefined ? [] : [returned];
        const all = new Set([...(open?.leaders ?? first), ...leaders]);
        const isTransfer =
          transfer !== undefined &&
          since(transfer.at, at) <= TRANSFER_MS &&
          all.has(transfer.source) &&
          all.has(transfer.target);
        const transferredTo = open?.transferredTo ?? (isTransfer ? transfer?.target : undefined);
        const [term = 0, other] = new Set([...leaders].map((uuid) => terms.get(uuid) ?? 0));
        open = {
          type: "two-leaders",
          seq,
          begin: at,
          ...open,
          leaders: [...all],
          ...(term > 0 && other === undefined && { sameTerm: term }),
          ...(returned !== undefined && { hasReturned: true }),
          ...(transferredTo !== undefined && { transferredTo }),
        };
      } else if (open !== undefined) {
        const [remaining] = leaders;
        onIncident({ ...open, end: at, ...(remaining !== undefined && { remaining }) });
        open = undefined;
      }
    },
    transfer(next) {
      transfer = next;
    },
    get ongoing() {
      return open === undefined ? [] : [open];
    },
    reset() {
      open = undefined;
      transfer = undefined;
      terms.clear();
    },
  };
}

/** Who was down and led before the others: a node that is down keeps its role. */
function returnedLeader(
  changes: readonly ClusterChange[],
  leaders: ReadonlySet<string>,
  terms: ReadonlyMap<string, number>,
): string | undefined {
  const newest = Math.max(...[...leaders].map((uuid) => terms.get(uuid) ?? 0));
  const back = changes.find(({ before, after }) => {
    if (after === undefined || !leaders.has(after.uuid)) return false;
    const isOlder = (terms.get(after.uuid) ?? 0) < newest;
    return isOlder || (before?.role === "leader" && newest === 0);
  });
  return back?.after?.uuid;
}
