/** The buttons of a group under More: each acts at once, or opens a form below them. */
import { type ReactNode, type SubmitEvent, useState } from "react";
import type { Result } from "#viewer/core/base/index.ts";
import type { Action } from "#classroom/core/simulation/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useIsOffered } from "../../exercises/index.ts";
import type { SimulationControls } from "../../simulation-view.ts";
import { type SideColumn, openSide } from "../playground-state.ts";

export interface MoreChoice {
  readonly label: string;
  /** A stable React key, so that the button keeps the focus when its label changes. */
  readonly id?: string;
  readonly hint: string;
  readonly action?: Action;
  readonly form?: ReactNode;
  /** The side column that the button opens in place of More. */
  readonly side?: SideColumn;
  /** The action that the form performs. The button is hidden if an exercise doesn't allow it. */
  readonly needs?: Action["type"];
}

/** A ref that scrolls its element into view when that appears. */
export function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

export function Choices(props: {
  choices: readonly MoreChoice[];
  controls: Pick<SimulationControls, "act">;
}) {
  const isOffered = useIsOffered();
  const [open, setOpen] = useState<string | undefined>(undefined);
  const choices = props.choices.filter(
    ({ action, needs = action?.type }) => !needs || isOffered(needs),
  );
  const opened = choices.find(({ label }) => label === open);

  const choose = ({ action, label, side }: MoreChoice): void => {
    if (side !== undefined) {
      openSide(side);
    } else if (action === undefined) {
      setOpen(label === open ? undefined : label);
    } else {
      props.controls.act(action);
    }
  };

  return (
    <>
      <div className="more-choices">
        {choices.map((choice) => (
          <Button
            key={choice.id ?? choice.label}
            title={choice.hint}
            aria-expanded={choice.form !== undefined ? choice === opened : undefined}
            onClick={() => choose(choice)}
          >
            {choice.label}
          </Button>
        ))}
      </div>
      {opened !== undefined && (
        <div key={open} ref={reveal} className="more-form" role="group" aria-label={opened.label}>
          {opened.form}
        </div>
      )}
    </>
  );
}

/** A form that validates its fields with `check`, then calls `onChecked` or shows the error. */
export function CheckedForm<T>(props: {
  submit: string;
  check: (fields: Readonly<Record<string, FormDataEntryValue>>) => Result<T, string>;
  onChecked: (value: T) => void;
  children: ReactNode;
}) {
  const [problem, setProblem] = useState<string | undefined>(undefined);
  const send = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const checked = props.check(Object.fromEntries(new FormData(event.currentTarget)));
    setProblem(checked.ok ? undefined : checked.error);
    if (checked.ok) props.onChecked(checked.value);
  };

  return (
    <form noValidate autoComplete="off" autoCapitalize="off" spellCheck={false} onSubmit={send}>
      {props.children}
      <Button type="submit">{props.submit}</Button>
      {problem !== undefined && (
        <p ref={reveal} className="problem" role="alert">
          {problem}
        </p>
      )}
    </form>
  );
}
