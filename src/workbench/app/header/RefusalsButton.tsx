/** The header's sign that messages were refused. It opens the panel that explains them. */
import { flushSync } from "react-dom";
import { moveFocus } from "#viewer/app/input/focus.ts";
import type { AppState } from "../store/index.ts";
import { formatCount } from "../store/format.text.ts";
import { Button, Icon } from "../ui/controls/index.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";

export function RefusalsButton() {
  const actions = useActions();
  const count = useAppStore(countInvalid);
  if (count === 0) return null;

  const label = formatCount(count, "invalid message");
  const show = (): void => {
    flushSync(() => {
      actions.setSharing(false);
      actions.setTab("protocol");
    });
    moveFocus(document.querySelector<HTMLElement>('[data-tab="protocol"]'));
    document.querySelector(".refusal")?.scrollIntoView({ block: "nearest" });
  };

  return (
    <Button
      className="button quiet header-refusals"
      aria-label={label}
      title={label}
      onClick={show}
    >
      <Icon name="warning" />
      <span className="refusals-label">{label}</span>
    </Button>
  );
}

/** Opened logs have no protocol tab, and what a relay has left out was not invalid. */
function countInvalid({ counts, session }: AppState): number {
  if (session?.logs !== undefined) return 0;
  return counts.refused - (counts.refusedBy.get("left-out") ?? 0);
}
