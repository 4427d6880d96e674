/** Names the member or link that a bar's buttons act on. Pressing it clears the selection. */
import { Button } from "../controls/index.ts";
import { selectionText } from "./actions.text.ts";
import "./action-button.css";

export function SelectionChip({ name, onDeselect }: { name: string; onDeselect: () => void }) {
  const label = selectionText.deselect(name);
  return (
    <Button
      className="button primary selection-chip"
      aria-label={label}
      title={label}
      onClick={onDeselect}
    >
      <bdi translate="no" className="ellipsis">
        {name}
      </bdi>
      <span>✕</span>
    </Button>
  );
}
