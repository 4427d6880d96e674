/** The buttons for the marked stretch and for the chosen marker. */
import { useEffect, useRef } from "react";
import type { TapeStage } from "./canvas/index.ts";
import { shortcutOf } from "../../keys/key-table.ts";
import { TAPE_KEYS } from "../../keys/lazy-keys.ts";
import { tapeText } from "../time.text.ts";
import { passFocusOn } from "../../parts/lazy/pass-focus-on.ts";
import { Button, IconButton } from "../../parts/controls/index.ts";

export function StretchTools({ stage }: { stage: TapeStage }) {
  const { stretch, markers, chosen, isNaming } = stage.state;
  const marker = markers.find(({ at }) => at === chosen);
  if (marker !== undefined) {
    return <MarkerName key={marker.at} stage={stage} name={marker.name} isNew={isNaming} />;
  }
  if (stretch === undefined || stretch.end <= stretch.begin) return null;
  return (
    <div className="line" role="group" aria-label={tapeText.selection}>
      <Button
        className="button quiet"
        title={shortcutOf(TAPE_KEYS, "zoomToRange")}
        onClick={() => stage.run({ type: "stretch", act: "zoom" })}
      >
        {tapeText.zoomToSelection}
      </Button>
      <Button
        className="button quiet"
        title={shortcutOf(TAPE_KEYS, "loopRange")}
        onClick={() => stage.run({ type: "stretch", act: "loop" })}
      >
        {tapeText.loopSelection}
      </Button>
      <IconButton
        icon="close"
        label={tapeText.clearSelection}
        keys={shortcutOf(TAPE_KEYS, "clearRange")}
        onClick={() => {
          passFocusOn();
          stage.run({ type: "stretch", act: "drop" });
        }}
      />
    </div>
  );
}

/** A new marker is named at once; then the focus returns to where it was. */
function MarkerName(props: { stage: TapeStage; name: string; isNew: boolean }) {
  const { stage, name, isNew } = props;
  const field = useRef<HTMLInputElement>(null);
  const before = useRef<Element | null>(null);
  useEffect(() => {
    if (!isNew) return;
    before.current = document.activeElement;
    field.current?.select();
  }, [isNew]);
  const returnFocus = (): void => {
    const { current } = before;
    if (current instanceof HTMLElement && current.isConnected && current !== document.body) {
      current.focus();
    } else passFocusOn();
  };
  const settle = (): void => {
    returnFocus();
    stage.run({ type: "settle" });
  };
  return (
    <form
      className="line"
      aria-label={tapeText.marker}
      onSubmit={(event) => {
        event.preventDefault();
        settle();
      }}
    >
      <input
        ref={field}
        className="field"
        aria-label={tapeText.markerName}
        defaultValue={name}
        maxLength={40}
        data-own-keys
        onChange={(event) => stage.rename(event.target.value)}
        onKeyDown={(event) => {
          // No letter of a name is an order to the player.
          event.stopPropagation();
          if (event.key === "Escape") settle();
        }}
      />
      <IconButton
        icon="close"
        label={tapeText.removeMarker}
        onClick={() => {
          returnFocus();
          stage.rename(undefined);
        }}
      />
    </form>
  );
}
