/**
 * A button such as “Now: two leaders ›”, shown if the live cluster is in trouble while the viewer
 * looks at the past. Clicking it goes back to live, and opens the incident.
 */
import { useRef } from "react";
import { alarmsText } from "./alarms.text.ts";
import { usePassFocusOn } from "../../ui/pass-focus-on.ts";
import { useActions, useAppStore } from "../../ui/page/index.ts";
import { Button, Icon } from "../../ui/controls/index.ts";
import { type LiveTrouble, useAlarms } from "./alarm-monitor.ts";

export function NowChip() {
  const { trouble } = useAlarms();
  const isPast = useAppStore((state) => state.time !== undefined);
  return isPast && trouble !== undefined ? <Chip trouble={trouble} /> : null;
}

function Chip({ trouble: { text, begin } }: { trouble: LiveTrouble }) {
  const actions = useActions();
  const button = useRef<HTMLButtonElement>(null);
  usePassFocusOn(button);

  return (
    <Button
      ref={button}
      className="button now-chip"
      title={alarmsText.now.hint}
      onClick={() => {
        actions.goLive();
        actions.openIncident(begin);
      }}
    >
      <span className="ellipsis">{alarmsText.now.chip(text)}</span>
      <Icon name="next" />
    </Button>
  );
}
