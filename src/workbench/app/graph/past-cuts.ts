/** Looks up whether two members were cut off from each other, for the crosses of their losses. */
import { areApart } from "#viewer/core/picture/scene/index.ts";
import type { Session } from "../store/index.ts";

/** Whether the source had reported a cut between them at `at`, or a partition was seen then. */
export function wasCutAt({ findings }: Session, from: string, to: string, at: number): boolean {
  if (findings === undefined) return false;
  const { reportedCuts, partitions } = findings.detectors;
  if (areApart(partitions.sightings.seenAt(at)?.sides ?? [], from, to)) return true;

  return reportedCuts.findings
    .filter((cut) => cut.from <= at && at <= (cut.until ?? Infinity))
    .flatMap(({ sides, links = [] }) => [sides ?? [], ...links.map(endsOf)])
    .some((sides) => areApart(sides, from, to));
}

/** The two ends of a cut link, each as a side of its own. */
function endsOf(link: { readonly from: string; readonly to: string }): readonly string[][] {
  return [[link.from], [link.to]];
}
