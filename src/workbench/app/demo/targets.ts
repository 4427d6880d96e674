/** The member or link that the demo's buttons are aimed at. */
import { nameOf, statusOf } from "#viewer/core/cluster/index.ts";
import type { AppState } from "../store/index.ts";
import { selectionText } from "../ui/actions/index.ts";

/** Whom “Read” asks if no member is selected: the newest leader, or else a member that runs. */
export function defaultReader({ demo, session }: AppState): string | undefined {
  const live = session?.journal.streamState.cluster;
  const members = (demo?.members ?? []).flatMap(({ uuid }) => live?.nodes.get(uuid) ?? []);
  const [leader] = members
    .filter((node) => statusOf(node) === "leader")
    .toSorted((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0));
  return (leader ?? members.find(({ isInactive }) => !isInactive) ?? members[0])?.uuid;
}

export function selectionName({ cluster, selected = "", selectedLink }: AppState): string {
  const name = (uuid: string): string =>
    nameOf(cluster.nodes.get(uuid) ?? { uuid, commonName: "" });
  if (selectedLink === undefined) return name(selected);
  const [from, to] = selectedLink.ends;
  return selectionText.link(name(from), name(to), selectedLink.isOneWay);
}
