/** Writes the sentence that says who is cut off from whom. */
import { compareNames, listOf, plural } from "#viewer/core/base/index.ts";
import { type Cluster, majorityOf, nameOf, isLinkCut } from "#viewer/core/cluster/index.ts";
import { commitText } from "./partition-text.ts";
import type { Partition } from "#viewer/core/picture/overlays/index.ts";

export function partitionSentence(
  partition: Partition,
  cluster: Cluster,
  whoCommits = commitText(partition, cluster),
): { readonly lead: string; readonly rest: string } {
  return {
    lead: "The cluster has split:",
    rest: `${whoIsApart(partition, cluster)}. ${whoCommits}`.trim(),
  };
}

function whoIsApart({ sides, evidence, isInferred }: Partition, cluster: Cluster): string {
  const { nodes, counts } = cluster;
  const namesOf = (uuids: readonly string[]): string => {
    const names = uuids
      .flatMap((id) => nodes.get(id) ?? [])
      .map(nameOf)
      .toSorted(compareNames);
    return listOf(names.length > 3 ? [...names.slice(0, 2), `${names.length - 2} more`] : names);
  };
  if (sides.every(({ share }) => share === "minority")) {
    return sides.length === 2
      ? "neither side has a majority"
      : `none of its ${sides.length} sides has a majority`;
  }

  const [largest, ...smaller] = sides.toSorted((a, b) => b.voters - a.voters);
  const placed = new Set(sides.flatMap(({ members }) => members));

  // If some member's side is unknown, name the largest side instead of saying “the others”.
  const isPartial = [...nodes.values()].some(
    ({ uuid, isDescribed, isInactive }) => isDescribed && !isInactive && !placed.has(uuid),
  );
  const rest = isPartial ? namesOf(largest?.members ?? []) : "the others";
  const apart = smaller.flatMap(({ members }) => members);
  if (evidence === "no messages" || evidence === "no replies") {
    return `${namesOf(apart)} ${plural(apart.length, "gets", "get")} ${evidence} from ${rest}`;
  }

  for (const { members, share } of isPartial ? [] : smaller) {
    const leader = members.find((uuid) => nodes.get(uuid)?.role === "leader");
    if (leader === undefined || share !== "minority" || evidence === "reported") continue;
    const others = members.filter((uuid) => uuid !== leader && !isLinkCut(cluster, leader, uuid));
    const reached = others.length === 0 ? "nobody" : `only ${namesOf(others)}`;
    return `${namesOf([leader])} reaches ${reached}, and a majority takes ${majorityOf(counts)}`;
  }

  const probably = isInferred ? "probably " : "";
  return `${namesOf(apart)} ${plural(apart.length, "is", "are")} ${probably}cut off from ${rest}`;
}
