/** The list of messages. New ones do not move it while the viewer reads further down. */
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import type { Instant } from "../../../core/base/index.ts";
import type { Timeline } from "../../../core/stream/timeline/index.ts";
import { instantFormat } from "../../store/index.ts";
import { eventsText } from "./events.text.ts";
import { useRowWindow, useView } from "../../parts/page/index.ts";
import { Button, Icon } from "../../parts/controls/index.ts";
import type { FeedIndex } from "./feed-index.ts";
import { FeedRow } from "./FeedRow.tsx";

const { list } = eventsText;

export function FeedList(props: {
  index: FeedIndex;
  timeline: Timeline;
  opensAt: Instant | undefined;
}) {
  const { index, timeline, opensAt } = props;
  const cluster = useView((view) => view.cluster);
  const format = useView(instantFormat);
  const scroller = useRef<HTMLDivElement>(null);
  const [isScrolled, setScrolled] = useState(false);
  const part = useRowWindow(scroller, index.records, "--feed-row");
  useScrollAnchor(scroller, index, part.rowPx, part.measure);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element === null || opensAt === undefined || index.records === 0) return;
    // Near the lower edge: what followed is above it.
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
    rows.push(<FeedRow key={key} {...{ seq, row, timeline, cluster, format }} />);
  }
  return (
    <div className="feed-frame message-list">
      <div
        ref={scroller}
        className="feed-scroller"
        tabIndex={0}
        role="region"
        aria-label={list.region}
        onScroll={onScroll}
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

/** Scrolls by the height of new rows above, so that the line one reads stays in place. */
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
    if (last.index !== index) element.scrollTo({ top: 0 });
    else if (element.scrollTop > rowPx) element.scrollBy({ top: (added - last.added) * rowPx });
    measure();
  }, [scroller, index, added, rowPx, measure]);
}
