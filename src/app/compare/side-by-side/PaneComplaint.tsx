/** Explains why an action on a pane failed, until the viewer dismisses it. */
import { useStore } from "zustand";
import type { PaneApp } from "../../store/index.ts";
import { sideBySideText } from "../side-by-side.text.ts";
import { IconButton } from "../../parts/controls/index.ts";

export function PaneComplaint({ pane }: { pane: PaneApp }) {
  const complaint = useStore(pane.view, (view) => view.complaint);
  if (complaint === undefined) return null;
  return (
    <div className="side-complaint" role="alert">
      <p>{complaint}</p>
      <IconButton
        icon="close"
        label={sideBySideText.dismiss}
        onClick={() => pane.actions.dismissComplaint()}
      />
    </div>
  );
}
