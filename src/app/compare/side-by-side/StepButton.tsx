/** A button to the next or previous marker or divergence, with its key in the tooltip. */
import { shortcutOf } from "../../keys/key-table.ts";
import { COMPARISON_KEYS, TIME_KEYS } from "../../keys/lazy-keys.ts";
import { sideBySideText } from "../side-by-side.text.ts";
import { Button } from "../../parts/controls/index.ts";

const KEYS = [...COMPARISON_KEYS, ...TIME_KEYS];

export function StepButton(props: {
  step: "previousMarker" | "nextMarker" | "previousDivergence" | "nextDivergence";
  onClick: () => void;
}) {
  const { step, onClick } = props;
  const keys = shortcutOf(KEYS, step);
  const title = `${sideBySideText[`${step}Hint`]} (${keys})`;
  return (
    <Button aria-keyshortcuts={keys} title={title} onClick={onClick}>
      {sideBySideText[step]}
    </Button>
  );
}
