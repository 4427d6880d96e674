/** A large button with a title and a line that explains it. */
import type { ButtonHTMLAttributes } from "react";
import { Icon, type IconName } from "./Icon.tsx";

interface ChoiceButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  choice: { readonly title: string; readonly text: string };
  icon?: IconName;
}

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
