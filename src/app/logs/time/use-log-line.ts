/** Opens the log line that says what the page shows, where the page shows a history of logs. */
import type { Instant } from "../../../core/base/index.ts";
import { openedLogsOf } from "../opened/index.ts";
import { useActions, useView } from "../../parts/page/index.ts";

/** A message or a change that is shown. */
export interface LoggedFact {
  readonly at: Instant;
  /** Who sent the message, or changed. */
  readonly node?: string | undefined;
  readonly target?: string | undefined;
}

/** Undefined if the source was not made of logs. */
export function useLogLine(): ((fact: LoggedFact) => void) | undefined {
  const actions = useActions();
  const logs = useView((view) => openedLogsOf(view.session?.name));
  if (logs === undefined) return undefined;
  const show = async (fact: LoggedFact): Promise<void> => {
    const { showLineOf } = await import("../panel/index.ts");
    showLineOf(actions, logs.history, fact);
  };
  return (fact) => void show(fact);
}
