/**
 * Shows a timestamp. If the session was made from log files, the timestamp is a button that opens
 * the log line from which it comes.
 */
import type { ReactNode } from "react";
import type { ShownFact } from "../store/session-logs.ts";
import { pageText } from "./page.text.ts";
import { Button } from "./controls/index.ts";
import { useActions, useAppStore } from "./page/index.ts";

interface LogTimeProps extends ShownFact {
  readonly className?: string;
  readonly children: ReactNode;
}

export function LogTime({ className, children, ...fact }: LogTimeProps) {
  const showLine = useLogLine();
  const time = <time className={className}>{children}</time>;
  if (showLine === undefined) return time;
  return (
    <Button className="log-time" title={pageText.showLogLine} onClick={() => showLine(fact)}>
      {time}
    </Button>
  );
}

/**
 * Returns a function that opens the log line behind a fact, or undefined if the session was not
 * made from log files.
 */
export function useLogLine(): ((fact: ShownFact) => void) | undefined {
  const actions = useActions();
  const logs = useAppStore((state) => state.session?.logs);
  return logs && ((fact) => void logs.showLineOf(actions, fact));
}
