/** What a page gives the graph to draw. The graph adds the places, the camera and the theme. */
import type { Instant } from "../../base/index.ts";
import type { Cluster } from "../../cluster/index.ts";
import type { Layout } from "../layout/index.ts";
import type { PictureInput } from "./compose-scene.ts";

type OnTop = Pick<
  PictureInput,
  | "selected"
  | "selectedLink"
  | "hiddenKinds"
  | "colorTerms"
  | "greyed"
  | "isLastKnown"
  | "isDemo"
  | "plans"
  | "held"
  | "votes"
  | "hidesRefusals"
  | "hidesOutdated"
  | "timers"
  | "problems"
  | "partition"
  | "cutLinks"
  | "wasCut"
  | "step"
  | "stepReports"
>;

/** A cluster at an instant, and whatever is drawn on top of it. */
export interface Shown extends Partial<OnTop> {
  readonly cluster: Cluster;
  readonly at: Instant;
  /** The cluster whose leader stands in the centre of a large layout, if that is another. */
  readonly placedAs?: Cluster | undefined;
}

/** Gives the layout its nodes, and the sides of a partition. */
export function layOut(
  layout: Layout,
  { cluster, placedAs = cluster, partition, step }: Shown,
): void {
  layout.sync(placedAs, partition?.sides, step?.keepsSize);
}
