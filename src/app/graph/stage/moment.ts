/** Feeds the layout with the cluster at the playhead, or at the current slow-motion step. */
import { START } from "../../../core/base/index.ts";
import type { Layout } from "../../../core/picture/layout/index.ts";
import type { PictureInput } from "../../../core/picture/scene/index.ts";
import type { Cluster } from "../../../core/stream/cluster/index.ts";
import type { Drawn } from "../../store/drawing.ts";
import type { AppState, Session } from "../../store/index.ts";
import { reportsInView } from "../../store/reports-in-view.ts";
import { drawnCutLinks, drawnSplit } from "../../store/split-in-view.ts";
import { votesInView } from "../../store/votes-in-view.ts";
import { wasCutAt } from "./past-cuts.ts";

type Moment = Pick<
  PictureInput,
  | "cluster"
  | "at"
  | "step"
  | "votes"
  | "stepReports"
  | "cutLinks"
  | "wasCut"
  | "greyed"
  | "isLastKnown"
>;

function momentOf(state: AppState): Moment {
  const { session, slowMotion, cluster, greyed, isLastKnown } = state;
  const at = session?.playheadTime() ?? START;
  const step = slowMotion?.replay.steps[slowMotion.step];
  const cutLinks = drawnCutLinks(state);
  const wasCut: Moment["wasCut"] = session && ((...loss) => wasCutAt(session, ...loss));

  return step === undefined
    ? { at, cluster, votes: votesInView(state), cutLinks, wasCut, greyed, isLastKnown }
    : {
        at,
        cluster: step.cluster,
        step,
        cutLinks,
        stepReports: reportsInView(state),
        greyed: false,
        isLastKnown: false,
      };
}

/** Like `layOutMoment`, for a running picture. Its packets fly by the clock of `session`. */
export function layOutDrawn(layout: Layout, session: Session, { state, plans, held }: Drawn) {
  const moment = layOutMoment(layout, state);
  if (held === undefined) return { ...moment, plans };

  // The votes of a moment that is held don't change as time passes.
  const votes = { tallies: moment.votes?.tallies ?? [], nextAt: Infinity };
  return { ...moment, at: session.playheadTime(), votes, plans, held };
}

/** Updates the layout's nodes and partition sides, and returns the moment to draw. */
export function layOutMoment(layout: Layout, state: AppState) {
  const moment = momentOf(state);
  const split = drawnSplit(state);

  // A large cluster is centred on its leader. Use the election's outcome, so that the winner stays
  // in the centre during all steps.
  const outcome = state.slowMotion?.replay.steps.at(-1)?.cluster;
  layout.sync(
    outcome && hasSameMembers(outcome, moment.cluster) ? outcome : moment.cluster,
    split?.sides,
  );

  return { ...moment, split };
}

function hasSameMembers({ nodes }: Cluster, other: Cluster): boolean {
  return nodes.size === other.nodes.size && [...nodes.keys()].every((id) => other.nodes.has(id));
}
