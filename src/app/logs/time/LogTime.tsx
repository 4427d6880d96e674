/** The time of something shown. In a history of logs, it opens the line that says so. */
import type { ReactNode } from "react";
import { pageText } from "../../parts/page.text.ts";
import { Button } from "../../parts/controls/index.ts";
import { type LoggedFact, useLogLine } from "./use-log-line.ts";

export interface LogTimeProps extends LoggedFact {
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
