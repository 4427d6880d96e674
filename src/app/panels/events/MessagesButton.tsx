/** The button that opens the panel's list of messages. */
import { flushSync } from "react-dom";
import { OverflowButton } from "../../ui/OverflowButton.tsx";
import { Button } from "../../ui/controls/index.ts";
import { pageText } from "../../ui/page.text.ts";
import { useActions } from "../../ui/page/index.ts";

const label = pageText.panels.titles.events;

/** The button stands in the summary, or on a phone beside the view switch. CSS shows one of them. */
export function MessagesButton({ place }: { place: "summary" | "switch" }) {
  const actions = useActions();
  const onChoose = (): void => {
    flushSync(() => {
      actions.setSharing(false);
      actions.setTab("events");
    });
    document.querySelector<HTMLElement>('[data-tab="events"]')?.focus();
    // Scroll to the panel, because on a phone it opens below the time controls.
    document.querySelector(".panel")?.scrollIntoView({ block: "nearest" });
  };

  return place === "summary" ? (
    <OverflowButton className="button to-messages" action={{ id: "messages", label, onChoose }} />
  ) : (
    <Button className="button to-messages" onClick={onChoose}>
      {label}
    </Button>
  );
}
