/** How far the second recording is shifted against the first, and a field to change it. */
import { useId, useState } from "react";
import { useStore } from "zustand";
import { alignmentText } from "../../../core/history/compare/index.ts";
import type { RecordingPair } from "../pair/index.ts";
import { sideBySideText } from "../side-by-side.text.ts";
import { Button, IconButton } from "../../parts/controls/index.ts";

const NUDGE_MS = 100;

export function AlignmentControl({ pair }: { pair: RecordingPair }) {
  const alignment = useStore(pair.state, (view) => view.alignment);
  const { by, shiftMs } = alignment;
  const field = useId();
  const [draft, setDraft] = useState<string | undefined>(undefined);
  const nudge = (ms: number) => () => pair.shiftBy(Math.round(shiftMs) + ms);
  return (
    <div className="side-shift row" role="group" aria-label={sideBySideText.alignment}>
      <p role="status">{alignmentText(alignment)}</p>
      <label htmlFor={field}>{sideBySideText.shift}</label>
      <span className="side-shift-field line">
        <IconButton icon="minus" label={sideBySideText.earlier} onClick={nudge(-NUDGE_MS)} />
        <input
          id={field}
          className="field mono"
          type="number"
          step="any"
          value={draft ?? (by === "unsettled" ? "" : String(Math.round(shiftMs) / 1_000))}
          onChange={({ target }) => {
            setDraft(target.value);
            if (Number.isFinite(target.valueAsNumber)) pair.shiftBy(target.valueAsNumber * 1_000);
          }}
          onBlur={() => setDraft(undefined)}
        />
        <span>{sideBySideText.shiftUnit}</span>
        <IconButton icon="plus" label={sideBySideText.later} onClick={nudge(NUDGE_MS)} />
      </span>
      {by === "hand" && (
        <Button onClick={() => pair.shiftBy(undefined)}>{sideBySideText.alignAgain}</Button>
      )}
    </div>
  );
}
