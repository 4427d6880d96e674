/** What a picture of a NATS group shows: who leads, follows, or is lost. */
import { peerOf } from "#server/diagnosis/bridge/nats/nats-responses.ts";
import { type Cluster, isLeading, isUnreachable } from "#viewer/core/cluster/index.ts";
import type { NatsNode } from "./nats.ts";
import type { Picture } from "./picture.ts";
import { eventually } from "./servers.ts";

/** A winner may be replaced before anybody has seen it, so `leader` is asked again each time. */
export function untilLeaderShown(
  picture: Picture,
  leader: () => Promise<NatsNode | undefined>,
): Promise<NatsNode> {
  return eventually("the logs' leader in the picture", async () => {
    const node = await leader();
    return node !== undefined && leadsAlone(node)(picture.now()) ? node : undefined;
  });
}

export function leads({ name }: NatsNode): (cluster: Cluster) => boolean {
  return ({ nodes }) => {
    const node = nodes.get(peerOf(name));
    return node !== undefined && isLeading(node);
  };
}

/** It leads, and nobody else does. */
export function leadsAlone(node: NatsNode): (cluster: Cluster) => boolean {
  return (cluster) =>
    leads(node)(cluster) && [...cluster.nodes.values()].filter(isLeading).length === 1;
}

export function isInactive({ name }: NatsNode, whether = true): (cluster: Cluster) => boolean {
  return ({ nodes }) => nodes.get(peerOf(name))?.isInactive === whether;
}

/** Whether it runs is not known, or it is known to be down. */
export function isLost(node: NatsNode): (cluster: Cluster) => boolean {
  return (cluster) => {
    const shown = cluster.nodes.get(peerOf(node.name));
    return shown !== undefined && (shown.isInactive || isUnreachable(shown));
  };
}

export function refuses({ name }: NatsNode): (cluster: Cluster) => boolean {
  return ({ nodes }) => nodes.get(peerOf(name))?.otherWords.join() === "connection refused";
}

export function follows({ name }: NatsNode): (cluster: Cluster) => boolean {
  return ({ nodes }) => {
    const node = nodes.get(peerOf(name));
    return node?.role === "follower" && !node.isInactive;
  };
}
