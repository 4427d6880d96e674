/** What the graph shows of a view: the instant in view, or a step of slow motion. */
import { START } from "../../../core/base/index.ts";
import type { Layout } from "../../../core/picture/layout/index.ts";
import type { PictureInput } from "../../../core/picture/scene/index.ts";
import type { Cluster } from "../../../core/stream/cluster/index.ts";
import type { View } from "../../store/index.ts";

type Moment = Pick<PictureInput, "cluster" | "at" | "step" | "greyed" | "isLastKnown">;

export function momentOf({ session, slowMotion, cluster, greyed, isLastKnown }: View): Moment {
  const at = session?.playheadTime() ?? START;
  const step = slowMotion?.replay.steps[slowMotion.step];
  return step === undefined
    ? { at, cluster, greyed, isLastKnown }
    : { at, cluster: step.cluster, step, greyed: false, isLastKnown: false };
}

/** Brings the layout to the moment in view, and returns that moment. */
export function layOutMoment(layout: Layout, view: View): Moment {
  const moment = momentOf(view);
  // A large cluster has its leader in the middle: the winner stands there through all steps.
  const outcome = view.slowMotion?.replay.steps.at(-1)?.cluster;
  layout.sync(outcome && hasSameMembers(outcome, moment.cluster) ? outcome : moment.cluster);
  return moment;
}

function hasSameMembers({ nodes }: Cluster, other: Cluster): boolean {
  return nodes.size === other.nodes.size && [...nodes.keys()].every((id) => other.nodes.has(id));
}
