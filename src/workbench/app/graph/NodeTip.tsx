/** The tooltip of the node under the pointer, with its full name, status and address. */
import { useSyncExternalStore } from "react";
import { displayText } from "#viewer/core/base/index.ts";
import { fullName, nodeStatusText } from "#viewer/core/picture/scene/index.ts";
import { drawnState } from "../store/drawing.ts";
import type { StageControls } from "#viewer/app/graph/index.ts";
import { useAppStore } from "../ui/page/index.ts";

export function NodeTip({ stage }: { stage: StageControls }) {
  const place = useSyncExternalStore(
    (listener) => stage.subscribe(listener),
    () => stage.tipPlace,
  );

  const uuid = place && stage.hovered;
  const text = useAppStore((state) => {
    if (uuid === undefined) return undefined;
    const { cluster, isLastKnown, slowMotion } = drawnState(state);
    const drawn = slowMotion?.replay.steps[slowMotion.step]?.cluster ?? cluster;
    const node = drawn.nodes.get(uuid);
    if (node === undefined) return undefined;
    const status = nodeStatusText(node, drawn, isLastKnown && drawn === cluster);
    return [fullName(node), status, displayText(node.addr)].filter(Boolean).join(" · ");
  });
  if (place === undefined || text === undefined) return null;

  const { x, y, isAbove, room } = place;
  // Centre the tooltip on its node, as far as the edges of the stage allow.
  const across = `clamp(0px, ${x}px - 50%, ${room}px - 100%)`;
  const style = { top: y, transform: `translate(${across}, ${isAbove ? "-100%" : "0"})` };

  return (
    <p className="node-tip" translate="no" style={style}>
      {text}
    </p>
  );
}
