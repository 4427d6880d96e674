/** A button with an icon; its label is also its tooltip. */
import type { ComponentProps } from "react";
import { Icon, type IconName } from "./Icon.tsx";

interface LabelledButtonProps extends ComponentProps<"button"> {
  label: string;
  keys?: string;
  pressed?: boolean;
}

export function LabelledButton(props: LabelledButtonProps) {
  const { label, keys, pressed, className = "", ...more } = props;
  return (
    <button
      type="button"
      className={`icon-button ${className}`}
      aria-label={label}
      title={keys === undefined ? label : `${label} (${keys})`}
      aria-pressed={pressed}
      aria-keyshortcuts={keys}
      {...more}
    />
  );
}

export function IconButton({ icon, ...more }: LabelledButtonProps & { icon: IconName }) {
  return (
    <LabelledButton {...more}>
      <Icon name={icon} />
    </LabelledButton>
  );
}
