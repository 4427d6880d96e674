/**
 * A button whose action moves into the header's ⋯ menu when the page has no room for the button.
 * The style sheets decide when it is hidden. Button and menu item come from the same action.
 */
import { type ComponentProps, useEffect, useImperativeHandle, useRef } from "react";
import type { AppStore } from "../store/index.ts";
import { Button } from "./controls/index.ts";
import { usePage } from "./page/index.ts";

/** The ids of all actions that can move into the menu, in the menu's order. */
const ACTION_IDS = [
  "back",
  "local-exporter",
  "learn",
  "live-link",
  "share",
  "messages",
  "incidents",
  "timeline",
  "legend",
] as const;

export interface OverflowAction {
  readonly id: (typeof ACTION_IDS)[number];
  readonly label: string;
  readonly onChoose: () => void;
}

type MountedActions = Map<OverflowAction["id"], { action: OverflowAction; button: HTMLElement }>;

const createMountedActions = (): MountedActions => new Map();

/** Shows the action's label, unless it is given `children`. */
export function OverflowButton(props: { action: OverflowAction } & ComponentProps<"button">) {
  const { action, ref, children = action.label, ...more } = props;
  const { store } = usePage();
  const button = useRef<HTMLButtonElement>(null);
  useImperativeHandle(ref, () => button.current as HTMLButtonElement, []);

  useEffect(() => {
    const mounted = store.attachments.getOrCreate(createMountedActions);
    if (button.current !== null) mounted.set(action.id, { action, button: button.current });
    return () => {
      mounted.delete(action.id);
    };
  }, [store, action]);

  return (
    <Button ref={button} onClick={() => action.onChoose()} {...more}>
      {children}
    </Button>
  );
}

/** The actions whose buttons are part of the page, but hidden now. */
export function hiddenActions(store: AppStore): readonly OverflowAction[] {
  const mounted = store.attachments.getOrCreate(createMountedActions);
  return ACTION_IDS.flatMap((id) => mounted.get(id) ?? [])
    .filter(({ button }) => button.getClientRects().length === 0)
    .map(({ action }) => action);
}
