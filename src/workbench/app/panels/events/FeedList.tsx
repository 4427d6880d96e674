/** The list of messages. New ones do not move it while the viewer reads further down. */
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import type { Instant } from "#viewer/core/base/index.ts";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { Button, Icon } from "../../ui/controls/index.ts";
import { useRowWindow, useAppStore } from "../../ui/page/index.ts";
import { instantFormat } from "../../store/index.ts";
import { FeedRow } from "./FeedRow.tsx";
import { eventsText } from "./events.text.ts";
import type { FeedIndex } from "./feed-index.ts";
import { useRouteRoom } from "./route-room.ts";
import { onRowKey } from "./row-keys.ts";

const { list } = eventsText;

export function FeedList(props: {
  index: FeedIndex;
  eventLog: EventLog;
  opensAt: Instant | undefined;
}) {
  const { index, eventLog, opensAt } = props;
  const cluster = useAppStore((state) => state.cluster);
  const format = useAppStore(instantFormat);
  const scroller = useRef<HTMLDivElement>(null);
  const [isScrolled, setScrolled] = useState(false);
  const part = useRowWindow(scroller, index.records, "--feed-row");
  const room = useRouteRoom(scroller);
  useScrollAnchor(scroller, index, part.rowPx, part.measure);

  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null || opensAt === undefined || index.records === 0) return;
    // Scroll the message at `opensAt` to the lower edge. The newest come first, so the messages
    // that followed it are then in view above it.
    const bottom = (element.scrollHeight * (index.rowsSince(opensAt) + 1)) / index.records;
    element.scrollTo({ top: bottom - element.clientHeight });
  }, [index, opensAt]);

  const onScroll = (): void => {
    setScrolled((scroller.current?.scrollTop ?? 0) > part.rowPx);
    part.measure();
  };

  const rows: ReactNode[] = [];
  // Reuses the element of a row that left the window for one that enters it: during a flood of
  // messages that is cheaper than a new element for each.
  const elements = part.to - part.from + 2;
  for (let row = part.from; row < part.to; row += 1) {
    const seq = index.seqAt(row);
    if (seq === undefined) continue;
    const key = (index.added - row) % elements;
    rows.push(<FeedRow key={key} {...{ seq, row, eventLog, cluster, format, room }} />);
  }

  return (
    <div className="feed-frame message-list">
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- arrows move among its buttons */}
      <div
        ref={scroller}
        className="feed-scroller"
        tabIndex={0}
        role="region"
        aria-label={list.region}
        onScroll={onScroll}
        onKeyDown={onRowKey}
      >
        {index.records === 0 ? (
          <p className="blank muted">{list.none}</p>
        ) : (
          <ol
            className="feed-rows"
            aria-label={list.name}
            style={{ height: `calc(var(--feed-row) * ${index.records})` }}
          >
            {rows}
          </ol>
        )}
      </div>
      {isScrolled && opensAt === undefined && (
        <Button
          className="button small feed-newest"
          onClick={() => scroller.current?.scrollTo({ top: 0 })}
        >
          <Icon name="up" />
          {list.newest}
        </Button>
      )}
    </div>
  );
}

/** Scrolls down by the height of newly added rows, so that the row being read stays in place. */
function useScrollAnchor(
  scroller: { readonly current: HTMLElement | null },
  index: FeedIndex,
  rowPx: number,
  measure: () => void,
): void {
  const before = useRef({ index, added: index.added });
  const { added } = index;

  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null) return;

    const last = before.current;
    before.current = { index, added };

    if (last.index !== index) {
      element.scrollTo({ top: 0 });
    } else if (element.scrollTop > rowPx) {
      element.scrollBy({ top: (added - last.added) * rowPx });
    }

    measure();
  }, [scroller, index, added, rowPx, measure]);
}
