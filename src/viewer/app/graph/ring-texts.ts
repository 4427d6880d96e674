/** Words what the rings of votes show, for screen readers. */
import type { Scene, SceneRing } from "../../core/picture/scene/index.ts";
import { majorityOf } from "../../core/cluster/index.ts";

export function ringTextsOf({ rings, nodes }: Scene): string {
  return [...rings].map(([node, ring]) => `${nodes.name[node]}: ${ringText(ring)}.`).join(" ");
}

function ringText({ text, votes: { refused, voters } }: SceneRing): string {
  const refusals = refused === 0 ? "" : `, ${refused} refused`;
  const majority = voters === undefined ? "" : `; a majority is ${majorityOf({ voters })}`;
  return text + refusals + majority;
}
