/** For tests: composes the graph's frames from a store's state, as the page does without a canvas. */
import { SessionPicture } from "#workbench/app/graph/session-picture.ts";
import * as graph from "#viewer/app/graph/staged-session.ts";
import type { AppState, Session } from "#workbench/app/store/index.ts";

type View = Parameters<typeof graph.stageSession>[1];
type Surroundings = Parameters<graph.StagedSession["compose"]>[1] & { isHidden?: boolean };

export function stageSession(session: Session, view: View, hasClicker = false) {
  const staged = graph.stageSession(session, view);
  const picture = new SessionPicture(session, () => hasClicker);

  return {
    ...staged,
    session,
    interrupt: () => picture.interrupt(),
    compose(state: AppState, surroundings: Surroundings, elapsedMs: number) {
      const mayWait = !surroundings.reducedMotion && surroundings.isHidden !== true;
      return staged.compose(picture.show(state, mayWait), surroundings, elapsedMs);
    },
  };
}
