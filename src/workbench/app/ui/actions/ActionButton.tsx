/** A button that acts on a simulated cluster. The demo and the playground share its look. */
import type { ComponentProps, ReactNode } from "react";
import { crossPath } from "#viewer/core/picture/theme/index.ts";
import { STEPPER } from "#viewer/app/input/double-click.ts";
import { Button } from "../controls/index.ts";
import { ServerIcon } from "../log-grid/index.ts";
import "./action-button.css";

function sign(path: string, color: string, hasSides = false): ReactNode {
  return (
    <svg viewBox="-11 -11 22 22" aria-hidden="true">
      <path d={path} fill="none" stroke={color} strokeWidth={2} strokeLinejoin="round" />
      {hasSides && [-7, 7].map((x) => <circle key={x} cx={x} r="3" fill="var(--follower)" />)}
    </svg>
  );
}

const SIGNS = {
  write: sign("M-8-8H8V8H-8zM-4 0H4M0-4V4", "var(--good)"),
  crash: <ServerIcon status="inactive" />,
  restart: <ServerIcon status="follower" />,
  split: sign("M0-10v5m0 2.5v5M0 5v5", "var(--alarm)", true),
  heal: sign("M-7 0H7", "var(--good)", true),
  drop: sign(crossPath(5), "var(--alarm)"),
  timeOut: <ServerIcon status="candidate" />,
} as const;

export type ActionName = keyof typeof SIGNS;

interface ActionButtonProps extends ComponentProps<typeof Button> {
  readonly action: ActionName;
  /** The button's keyboard shortcut, in the form that `shortcutOf` returns. */
  readonly shortcut: string;
}

export function ActionButton(props: ActionButtonProps) {
  const { action, shortcut, className = "", children, ...more } = props;
  return (
    <Button
      {...more}
      {...(action === "write" && STEPPER)}
      className={`button action-button ${className}`}
      aria-keyshortcuts={shortcut}
    >
      {SIGNS[action]}
      {children}
      <kbd translate="no" aria-hidden="true">
        {shortcut.slice(0, 3)}
      </kbd>
    </Button>
  );
}
