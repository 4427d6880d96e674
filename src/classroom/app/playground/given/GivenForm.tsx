/** The form that starts a cluster from a table of logs. */
import { type SubmitEvent, useId } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { briskCluster } from "#classroom/core/exercises/index.ts";
import {
  type TimedAction,
  encodeRun,
  readLogTable,
  writeLogTable,
} from "#classroom/core/simulation/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { closeSide, setTypedLogs, usePlayground, useStateBy } from "../playground-state.ts";
import { namedLogsOf } from "./given-answers.ts";
import { givenText as text } from "./given.text.ts";

const focus = (field: HTMLElement | null): void => moveFocus(field);

export function GivenForm() {
  const actions = useActions();
  const id = useId();
  const state = useStateBy(({ setup }) => setup.logs);
  const draft = usePlayground(({ typedLogs }) => typedLogs);
  const typed = draft ?? (state ? writeLogTable(namedLogsOf(state)) : "");
  const table = readLogTable(typed);
  const isWrong = !table.ok && typed.trim() !== "";

  const start = (event: SubmitEvent): void => {
    event.preventDefault();
    if (!table.ok) return;
    const { names, logs, crashed = [] } = table.value;
    const setup = briskCluster(1, { voters: logs.length, names, logs, holdsTimers: true });
    const crashes = crashed.map((server): TimedAction => ({
      at: 0,
      action: { type: "crash", node: server + 1 },
    }));
    void actions.openPlayground({ run: encodeRun({ setup, actions: crashes, until: 0 }) });
  };

  const cancel = (): void => {
    closeSide();
    setTypedLogs(undefined);
  };

  return (
    <form className="given-form" aria-label={text.title} onSubmit={start}>
      <b>{text.title}</b>
      <label htmlFor={id}>{text.field}</label>
      <textarea
        ref={focus}
        id={id}
        className="field"
        rows={8}
        wrap="off"
        autoCapitalize="off"
        spellCheck={false}
        placeholder={text.example}
        value={typed}
        aria-invalid={isWrong}
        aria-describedby={`${id}-read`}
        onChange={({ target }) => setTypedLogs(target.value)}
      />
      <p id={`${id}-read`} className={isWrong ? "problem" : "muted"} aria-live="polite">
        {table.ok ? text.read(table.value.names) : table.error}{" "}
        {table.ok && <span className="given-note">{table.value.note}</span>}
      </p>
      <div className="more-choices">
        <Button type="submit" className="button primary" disabled={!table.ok}>
          {text.start}
        </Button>
        <Button onClick={cancel}>{text.cancel}</Button>
      </div>
      <p className="hint">{text.limits}</p>
    </form>
  );
}
