/** What a picture of a RabbitMQ queue shows: who leads, and who takes part. */
import { type Cluster, isIsolated, isLeading, isTakingPart } from "#viewer/core/cluster/index.ts";
import { type Picture, firstWhere } from "./picture.ts";
import type { RabbitCluster } from "./rabbitmq.ts";
import type { RabbitNode } from "./rabbitmq-node.ts";
import { eventually } from "./servers.ts";

/**
 * Waits for an election after `since`, and for the picture to show its winner; gives the delay. A
 * winner may be replaced before anybody has seen it, so the latest one counts.
 */
export function untilNewLeader(
  rabbit: RabbitCluster,
  picture: Picture,
  since: number,
): Promise<number> {
  return eventually("a new leader in the logs and in the picture", () => {
    const last = rabbit.led().at(-1);
    if (last === undefined || last.at < since) return undefined;
    const seenAt = firstWhere(picture.states, ledBy({ name: last.node }), last.at);
    return seenAt === undefined ? undefined : seenAt - last.at;
  });
}

export function ledBy({
  name,
}: RabbitNode | { readonly name: string }): (cluster: Cluster) => boolean {
  return ({ nodes }) =>
    [...nodes.values()]
      .filter(isLeading)
      .map(({ uuid }) => uuid)
      .join() === name;
}

export function inactive({ name }: RabbitNode): (cluster: Cluster) => boolean {
  return ({ nodes }) => nodes.get(name)?.isInactive === true;
}

/** Whether it runs is not known, or it is known to be down. */
export function isLost({ name }: RabbitNode): (cluster: Cluster) => boolean {
  return ({ nodes }) => {
    const node = nodes.get(name);
    return node !== undefined && isTakingPart(node) !== "yes";
  };
}

export function runs({ name }: RabbitNode): (cluster: Cluster) => boolean {
  return ({ nodes }) => {
    const node = nodes.get(name);
    return node !== undefined && isTakingPart(node) === "yes";
  };
}

/** It is isolated, and not shown to lead. */
export function isCutOff({ name }: RabbitNode): (cluster: Cluster) => boolean {
  return ({ nodes }) => {
    const node = nodes.get(name);
    return node !== undefined && isIsolated(node) && !isLeading(node);
  };
}

export function allActive({ nodes }: Cluster): boolean {
  return [...nodes.values()].every((node) => isTakingPart(node) === "yes");
}
