/** A line as it is in its file, with the lines around it. */
import { useEffect, useMemo, useState } from "react";
import { displayText } from "#viewer/core/base/index.ts";
import type { LinePlace } from "#diagnosis/core/logs/index.ts";
import type { LogLine, OpenedLogs } from "../opened-logs.ts";
import { LineTimes } from "../raft-lines.ts";
import { logsText } from "../logs.text.ts";
import { CopyButton } from "#workbench/app/ui/CopyButton.tsx";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { Button, IconButton } from "#workbench/app/ui/controls/index.ts";
import { chooseLine } from "./line-choice.ts";

const AROUND = 20;
const MORE = 100;
/** Lines are shown up to this length. Copying gives the whole line. */
const LENGTH = 4_000;

export function LineReader({ logs, chosen }: { logs: OpenedLogs; chosen: LinePlace }) {
  const actions = useActions();
  const times = useMemo(() => new LineTimes(logs.history), [logs]);
  const { lines, hasLater, extend } = useLinesAround(logs, chosen);
  const isObject = logs.history.objectFiles.has(chosen.file);

  const choose = (line: LogLine): void => {
    const at = times.of(chosen.file, line);
    if (at !== undefined) chooseLine(actions, at);
  };

  return (
    <div className="log-reader">
      <header className="line">
        <h2 className="ellipsis">
          <bdi>{logsText.place(displayText(chosen.file, 200), chosen.line, isObject)}</bdi>
        </h2>
        <CopyButton
          small
          label={logsText.copy}
          text={() => lines.find(({ line }) => line === chosen.line)?.text ?? ""}
        />
        <IconButton
          icon="close"
          label={logsText.close}
          onClick={() => actions.showLogLine(undefined)}
        />
      </header>
      <div className="log-text" tabIndex={0} role="region" aria-label={logsText.around}>
        {(lines[0]?.line ?? 1) > 1 && (
          <Button className="link small" onClick={() => extend(-MORE)}>
            {logsText.earlier}
          </Button>
        )}
        <ol>
          {lines.map((line) => {
            const isChosen = line.line === chosen.line;
            return (
              <li key={line.line} ref={isChosen ? scrollTo : undefined} aria-current={isChosen}>
                <Button className="log-number muted" onClick={() => choose(line)}>
                  {line.line}
                </Button>
                <bdi translate="no" dir="ltr">
                  {displayText(line.text, LENGTH)}
                </bdi>
              </li>
            );
          })}
        </ol>
        {hasLater && (
          <Button className="link small" onClick={() => extend(MORE)}>
            {logsText.later}
          </Button>
        )}
      </div>
    </div>
  );
}

/** Scrolls the chosen line into view, without scrolling the page itself. */
function scrollTo(row: HTMLLIElement | null): void {
  const scroller = row?.closest(".log-text");
  if (row && scroller) scroller.scrollTop = row.offsetTop - scroller.clientHeight / 3;
}

const NO_LINES: readonly LogLine[] = [];

interface LoadedLines {
  readonly from: number;
  readonly to: number;
}

function useLinesAround(logs: OpenedLogs, { file, line }: LinePlace) {
  const [shown, setShown] = useState<LoadedLines>({ from: line - AROUND, to: line + AROUND });
  const [loaded, setLoaded] = useState({ lines: NO_LINES, hasLater: false });

  // If the chosen line is outside the loaded range, load the lines around it instead.
  if (line < shown.from || line > shown.to) setShown({ from: line - AROUND, to: line + AROUND });
  const { from, to } = shown;

  useEffect(() => {
    let isWanted = true;
    const read = async (): Promise<void> => {
      // One line more tells whether the file goes on.
      const found = await logs.lines(file, from, to + 1);
      const lines = found.filter((each) => each.line <= to);
      if (isWanted) setLoaded({ lines, hasLater: lines.length < found.length });
    };
    void read();
    return () => {
      isWanted = false;
    };
  }, [logs, file, from, to]);

  const extend = (by: number): void =>
    setShown(by < 0 ? { from: from + by, to } : { from, to: to + by });
  return { ...loaded, extend };
}
