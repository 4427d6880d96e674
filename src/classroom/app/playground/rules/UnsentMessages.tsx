/**
 * Draws the messages that a handler has just produced, leaving their sender. The rules stop at the
 * instant of a decision, but a server that has something to save sends only after its disk write.
 * Without these, "Ask the others for their votes" would stand beside a ring with no request in it.
 */
import { useAppStore } from "#workbench/app/ui/page/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { MessagePaths, MovingParts, type RingProps } from "../../picture/index.ts";
import { type SimulationState, simulationOf } from "../../simulation-view.ts";
import { useRules } from "./rules-state.ts";

/** How far along its way a sign is drawn. At the very start it would cover the sender's votes. */
const HEAD_START = 0.3;

/** The arrows, which belong in the ring's SVG layer. */
export function UnsentArrows({ state, layout }: RingProps) {
  const leaving = useLeaving(state);
  return leaving && <MessagePaths state={leaving} layout={layout} />;
}

export function UnsentSigns({ state, layout, hasVotes }: RingProps & { hasVotes: boolean }) {
  const leaving = useLeaving(state);
  if (leaving === undefined) return null;
  return (
    <div className="unsent-messages">
      <MovingParts {...{ layout, hasVotes }} state={leaving} fixedAt={state.at} hasTimers={false} />
    </div>
  );
}

/**
 * The ring's state, with the unsent messages in place of those in flight. Undefined unless
 * the rules have stopped the run.
 */
function useLeaving(ring: SimulationState): SimulationState | undefined {
  const isStopped = useRules(({ near }) => near !== undefined);
  // The ring renders only when its servers change, so its own list may be out of date.
  const unsent = useAppStore((state) =>
    isStopped ? simulationOf(state)?.state.unsent : undefined,
  );
  if (unsent === undefined || unsent.length === 0) return undefined;

  const sentAt = instant(ring.at - HEAD_START);
  const arrivesAt = instant(sentAt + 1);
  const inFlight = unsent.map((message, id) => ({ ...message, id, sentAt, arrivesAt }));
  return { ...ring, inFlight };
}
