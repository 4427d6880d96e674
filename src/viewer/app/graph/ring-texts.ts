/** Words what the rings and the discs show of votes, for screen readers. */
import type { Scene, SceneRing } from "#viewer/core/picture/scene/index.ts";
import { majorityOf } from "#viewer/core/cluster/index.ts";

export function ringTextsOf({ rings, votes, nodes }: Scene): string {
  return [
    ...[...rings].map(([node, ring]) => `${nodes.name[node]}: ${ringText(ring)}.`),
    ...[...votes].map(([node, { text }]) => `${nodes.name[node]} ${text}.`),
  ].join(" ");
}

function ringText({ text, votes: { refused, voters } }: SceneRing): string {
  const refusals = refused === 0 ? "" : `, ${refused} refused`;
  const majority = voters === undefined ? "" : `; a majority is ${majorityOf({ voters })}`;
  return text + refusals + majority;
}
