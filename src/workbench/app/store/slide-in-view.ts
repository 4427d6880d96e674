/** The logs, values and requests that a step of slow motion shows. */
import { type Cluster, EMPTY_CLUSTER } from "#viewer/core/cluster/index.ts";
import { PastStreamState } from "#workbench/core/history/playhead/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import {
  SlideSource,
  cutOfElectionStep,
  instantOfStep,
  slideAt,
  withSentOnly,
} from "#workbench/core/history/tell/slide/index.ts";
import type { LogView } from "#workbench/core/stream/replicated-log/index.ts";
import type { AppState } from "./app-store.ts";
import { replicatedLogOf } from "./replicated-log.ts";
import type { Session } from "./session.ts";

interface StepSlide {
  readonly reports: Cluster;
  readonly view: LogView;
}

const byStep = new WeakMap<ReplayStep, StepSlide>();

/** The members with their values and requests, at the playhead or at the step in view. */
export function reportsInView({
  session,
  slowMotion,
  cluster,
}: Pick<AppState, "session" | "slowMotion" | "cluster">): Cluster {
  const step = slowMotion?.replay.steps[slowMotion.step];
  return session && step ? slideOfStep(session, step).reports : cluster;
}

/** A write's steps come with their slides. An election's are made when they are first shown. */
export function slideOfStep(session: Session, step: ReplayStep): StepSlide {
  if (step.write) return { reports: step.cluster, view: { type: "cells", ...step.write.logs } };

  const slide = byStep.get(step) ?? drawElectionStep(session, step);
  byStep.set(step, slide);
  return slide;
}

function drawElectionStep(session: Session, step: ReplayStep): StepSlide {
  const { journal } = session;
  const history = replicatedLogOf(session);
  const at = instantOfStep(step, history);
  const view = history.viewAt(at);
  const past = new PastStreamState(journal);
  if (at < past.from) return { reports: EMPTY_CLUSTER, view };
  if (view.type !== "cells") return { reports: past.at(at).cluster, view };

  // The view adds the logs that are known only in part.
  const source = new SlideSource(journal, history);
  const { cluster, logs } = slideAt(cutOfElectionStep(step, source), source);
  const members = new Map([...view.members, ...logs.members]);
  return {
    reports: cluster,
    view: { ...view, ...withSentOnly({ ...logs, members }, step.messages) },
  };
}
