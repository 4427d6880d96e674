/** Shows the graph's keys to a viewer who arrives by keyboard, until one of them has been used. */
import { type KeyboardEvent, useState } from "react";
import { actionOf } from "#viewer/app/input/key-table.ts";
import { GRAPH_KEYS } from "../keys/keys.ts";
import { useHint } from "../ui/use-hint.ts";

/** Returns attributes for the graph's element. */
export function useKeyHint() {
  const [isNeeded, follow] = useHint("keys");
  const [hasArrived, setArrived] = useState(false);

  return {
    "data-hint": isNeeded && hasArrived,
    onKeyUp({ key }: KeyboardEvent): void {
      // Enter comes from the skip link.
      if (key === "Tab" || key === "Enter") setArrived(true);
    },
    onKeyDownCapture(event: KeyboardEvent): void {
      if (isNeeded && hasArrived && actionOf(GRAPH_KEYS, event) !== undefined) follow();
    },
    onBlur: (): void => setArrived(false),
  };
}
