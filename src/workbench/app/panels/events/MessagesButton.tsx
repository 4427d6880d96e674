/** The button that opens the panel's list of messages. */
import { flushSync } from "react-dom";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { OverflowButton } from "../../ui/OverflowButton.tsx";
import { pageText } from "../../ui/page.text.ts";
import { useActions } from "../../ui/page/index.ts";

const label = pageText.panels.titles.events;

export function MessagesButton() {
  const actions = useActions();
  const onChoose = (): void => {
    flushSync(() => {
      actions.setSharing(false);
      actions.setTab("events");
    });
    moveFocus(document.querySelector<HTMLElement>('[data-tab="events"]'));
    // Scroll to the panel, because on a narrow page it opens below the time controls.
    document.querySelector(".panel")?.scrollIntoView({ block: "nearest" });
  };

  return (
    <OverflowButton className="button to-messages" action={{ id: "messages", label, onChoose }} />
  );
}
