/** The list of log lines. It follows the playhead, and a chosen line moves the playhead. */
import { useLayoutEffect, useRef } from "react";
import { displayText, firstIndexWhere } from "#viewer/core/base/index.ts";
import type { LinePlace } from "#diagnosis/core/logs/index.ts";
import type { OpenedLogs } from "../opened-logs.ts";
import type { TimedLine } from "../raft-lines.ts";
import { type AppState, instantFormat } from "#workbench/app/store/index.ts";
import { logsText } from "../logs.text.ts";
import {
  dayOf,
  useActions,
  useRowWindow,
  useSampled,
  useAppStore,
} from "#workbench/app/ui/page/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { chooseLine, isSameLine } from "./line-choice.ts";
import { useMessages } from "./use-messages.ts";

const EVERY_MS = 200;
/** The tolerance for comparing times, since the timeline's instants are exact to a microsecond. */
const EXACT_MS = 0.001;

export function LineList(props: {
  logs: OpenedLogs;
  lines: readonly TimedLine[];
  chosen: LinePlace | undefined;
  /** False while a search goes on. */
  isWhole: boolean;
}) {
  const { logs, lines, chosen, isWhole } = props;
  const actions = useActions();
  const format = useAppStore(instantFormat);
  const session = useAppStore((state) => state.session);
  const scroller = useRef<HTMLDivElement>(null);
  const { from, to, rowPx, measure } = useRowWindow(scroller, lines.length, "--feed-row");
  const current = useCurrentLine(lines, chosen);

  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null || current < 0) return;
    const top = current * rowPx;
    const height = element.clientHeight;
    const isInView = top >= element.scrollTop && top + rowPx <= element.scrollTop + height;
    if (!isInView) element.scrollTo({ top: top - height / 2 });
    measure();
  }, [current, rowPx, measure]);

  const inView = lines.slice(from, to);
  const messages = useMessages(logs, inView);

  return (
    <div
      ref={scroller}
      className="log-list"
      role="region"
      aria-label={logsText.region}
      tabIndex={0}
      onScroll={measure}
    >
      {lines.length === 0 && isWhole && <p className="blank muted">{logsText.none}</p>}
      <ol
        className="feed-rows"
        aria-label={logsText.list}
        style={{ height: `calc(var(--feed-row) * ${lines.length})` }}
      >
        {inView.map((line, index) => (
          <li
            key={`${line.line} ${line.file}`}
            className="feed-row small"
            aria-current={from + index === current}
            style={{ transform: `translateY(calc(var(--feed-row) * ${from + index}))` }}
          >
            <Button
              className="log-line"
              tabIndex={from + index === Math.max(0, current) ? 0 : -1}
              onClick={() => chooseLine(actions, line)}
            >
              <time className="muted">
                {dayOf(format, line.at, session)}
                {format(line.at, 3)}
              </time>
              <bdi translate="no" className="log-member">
                {displayText(line.member)}
              </bdi>
              <bdi translate="no" dir="ltr" className="ellipsis">
                {withoutName(messages[index], line.member)}
              </bdi>
            </Button>
          </li>
        ))}
      </ol>
    </div>
  );
}

/** Removes the member's name from the start of a message, since it is shown beside it. */
function withoutName(message = "", member: string): string {
  return message.startsWith(`${member} `) ? message.slice(member.length + 1) : message;
}

/**
 * The index of the line to highlight: the chosen line if the playhead is at its time, or else the
 * last line up to the playhead.
 */
function useCurrentLine(lines: readonly TimedLine[], chosen: LinePlace | undefined): number {
  const now = useSampled((_view, at) => at, Object.is, EVERY_MS, viewedSession);
  const next = firstIndexWhere(
    0,
    lines.length,
    (index) => (lines[index]?.at ?? Infinity) > now + EXACT_MS,
  );

  const last = next - 1;
  const at = lines[last]?.at;
  for (let index = last; lines[index]?.at === at && index >= 0; index -= 1) {
    if (isSameLine(lines[index], chosen)) return index;
  }

  return last;
}

const viewedSession = ({ session, time }: AppState): unknown => time ?? session;
