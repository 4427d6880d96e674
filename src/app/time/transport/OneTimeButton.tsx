/** A button that disappears when pressed, and passes the focus on. */
import { useRef } from "react";
import { usePassFocusOn } from "../../parts/lazy/pass-focus-on.ts";
import { Button } from "../../parts/controls/index.ts";

interface OneTimeButtonProps {
  readonly className?: string;
  readonly title?: string;
  readonly onClick: () => void;
  readonly children: string;
}

/** The key makes a button with another text another button, which does not inherit the focus. */
export function OneTimeButton(props: OneTimeButtonProps) {
  return <KeyedButton key={props.children} {...props} />;
}

function KeyedButton(props: OneTimeButtonProps) {
  const own = useRef<HTMLButtonElement>(null);
  usePassFocusOn(own);
  return (
    <Button
      ref={own}
      className={props.className ?? "button"}
      title={props.title}
      onClick={props.onClick}
    >
      {props.children}
    </Button>
  );
}
