/** The instant in view, new in each animation frame while the simulation plays. */
import { useEffect, useState } from "react";
import { simulationOf } from "../../simulation-view.ts";
import { type Instant, instant } from "../../../../core/base/index.ts";
import { usePage, useView } from "../../../parts/page/index.ts";

/** `fixed`: the instant of a picture that never moves. */
export function usePlayheadTime(fixed?: Instant): Instant {
  const { view } = usePage();
  const isPlaying = useView(({ simulation }) => simulation?.playing === true);
  const stoppedAt = useView((state) => simulationOf(state)?.state.at ?? instant(0));
  const [now, setNow] = useState<Instant>(stoppedAt);
  useEffect(() => {
    if (!isPlaying) return undefined;
    let frame = 0;
    const draw = (): void => {
      setNow(view.getState().session?.playheadTime() ?? instant(0));
      frame = requestAnimationFrame(draw);
    };
    draw();
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, view]);
  return fixed ?? (isPlaying ? now : stoppedAt);
}
