/** The button that undoes dragging and zooming. It shows only after either. */
import { useSyncExternalStore } from "react";
import { Button } from "../ui/controls/index.ts";
import type { StageControls } from "../store/index.ts";
import { pictureText } from "./picture.text.ts";

export function ResetLayout({ stage }: { stage: StageControls }) {
  const isRearranged = useSyncExternalStore(
    (listener) => stage.subscribe(listener),
    () => stage.isRearranged,
  );
  if (!isRearranged) return null;
  return (
    <Button className="legend-toggle reset-layout line" onClick={() => stage.resetLayout()}>
      {pictureText.resetLayout}
    </Button>
  );
}
