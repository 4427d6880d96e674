/** The timeline of a test: its steps above, who led when below. It scrolls if it is crowded. */
import { type MouseEvent, useLayoutEffect, useMemo, useRef, useState } from "react";
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type TestRun, type TestStep, joinedSteps } from "#classroom/core/own-raft/index.ts";
import { useActions } from "#workbench/app/ui/page/index.ts";
import { playgroundText } from "../playground/playground.text.ts";
import { namesIn, ownRaftText as text, stepLabel } from "./own-raft.text.ts";
import {
  LeaderStrip,
  MARK_LANE,
  type StripItem,
  clickedItemTime,
  labelWidth,
  stretchedScale,
  useSize,
} from "../picture/index.ts";

export function RunStrip({ run, at }: { run: TestRun; at: Instant }) {
  const actions = useActions();
  const strip = useRef<HTMLDivElement>(null);
  const { width: visibleWidth } = useSize(strip);
  const items = useMemo(() => itemsOf(run), [run]);

  const scale = useMemo(
    () => stretchedScale(items, [run.from, run.until], visibleWidth - 4),
    [items, run, visibleWidth],
  );

  /** How far the strip is scrolled, in whole widths. Only the items near there are rendered. */
  const [page, setPage] = useState(0);
  const head = scale.xOf(at);

  useLayoutEffect(() => {
    const element = strip.current;
    if (element === null || visibleWidth === 0) return;
    const unit = element.clientWidth / visibleWidth;
    const inView = head - element.scrollLeft / unit;
    if (inView < 0 || inView > visibleWidth * 0.8) {
      element.scrollLeft = (head - visibleWidth * 0.4) * unit;
    }
  }, [head, visibleWidth]);

  const onClick = ({ currentTarget, target, clientX }: MouseEvent<HTMLElement>): void => {
    const pixels = clientX - currentTarget.getBoundingClientRect().left + currentTarget.scrollLeft;
    const x = (pixels * visibleWidth) / currentTarget.clientWidth;
    actions.seek(instant(clickedItemTime(target) ?? scale.timeOf(x)));
  };

  return (
    <>
      <span className="run-lanes muted wide-only" aria-hidden="true">
        {text.lanes.map((lane) => (
          <span key={lane}>{lane}</span>
        ))}
      </span>
      <LeaderStrip
        ref={strip}
        {...{ items, scale, at }}
        rendered={[(page - 1) * visibleWidth, (page + 3) * visibleWidth]}
        className="run-strip"
        role="slider"
        tabIndex={0}
        aria-label={text.strip}
        aria-valuemin={run.from}
        aria-valuemax={run.until}
        aria-valuenow={at}
        aria-valuetext={text.time(at, 3)}
        onClick={onClick}
        onScroll={({ currentTarget: { scrollLeft, clientWidth } }) =>
          setPage(Math.floor(scrollLeft / clientWidth))
        }
      >
        <span className="run-end" style={{ left: scale.toCss(scale.width) }} />
      </LeaderStrip>
    </>
  );
}

function itemsOf(run: TestRun): readonly StripItem[] {
  const nameOf = namesIn(run);
  const steps = joinedSteps(run.steps).map((step): StripItem => {
    const label = stepLabel(step, nameOf);
    const width = labelWidth(label) * (step.type === "failed" ? 1.12 : 1);
    return {
      at: step.at,
      lane: MARK_LANE,
      labels: [label],
      width,
      className: `step ${toneOf(step)}`,
    };
  });

  // Leaders get two lanes, because an old leader that is cut off overlaps its successor. `ends`
  // holds the time at which each lane becomes free.
  const ends: [number, number] = [0, 0];
  const leads = run.leads.map(({ at, until = run.until, node, term }): StripItem => {
    const row = ends[0] <= at || ends[0] <= ends[1] ? 0 : 1;
    ends[row] = Math.max(ends[row], until);
    const name = nameOf(node);
    const labels = term === undefined ? [name] : [playgroundText.led(name, term), name];
    const className = `led row-${row}`;
    return { at, until, lane: 1 + row, labels, width: labelWidth(name), className };
  });

  return [...steps, ...leads]
    .toSorted((a, b) => a.at - b.at)
    .map((item) => ({ ...item, title: `${text.time(item.at, 3)}: ${item.labels[0]}` }));
}

function toneOf({ type }: TestStep): string {
  return type === "faults" ? "harm" : type === "failed" ? "failed" : "";
}
