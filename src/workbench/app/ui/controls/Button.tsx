/** Buttons: with a text, with an icon, and with a title and an explanation. */
import type { ButtonHTMLAttributes, ComponentProps } from "react";
import { Icon, type IconName } from "./Icon.tsx";

/** A small button that submits no form, unless `className` or `type` says otherwise. */
export function Button({ className = "button small", ...more }: ComponentProps<"button">) {
  return <button type="button" className={className} {...more} />;
}

interface LabelledButtonProps extends ComponentProps<"button"> {
  label: string;
  keys?: string;
}

/** A button with an icon; its label is also its tooltip. */
export function LabelledButton(props: LabelledButtonProps) {
  const { label, keys, className = "", ...more } = props;
  return (
    <button
      type="button"
      className={`icon-button ${className}`}
      aria-label={label}
      title={keys === undefined ? label : `${label} (${keys})`}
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

interface ChoiceButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  choice: { readonly title: string; readonly text: string };
  icon?: IconName;
}

/** A large button with a title and a line that explains it. */
export function ChoiceButton({ choice, icon, ...button }: ChoiceButtonProps) {
  return (
    <button type="button" className="choice line" {...button}>
      {icon !== undefined && <Icon name={icon} />}
      <span>
        <strong>{choice.title}</strong>
        <small>{choice.text}</small>
      </span>
    </button>
  );
}
