/** The timeline of a test: its steps above, who led when below. It scrolls if it is crowded. */
import { type MouseEvent, useLayoutEffect, useMemo, useRef, useState } from "react";
import { type Instant, instant } from "../../../core/base/index.ts";
import { type TestRun, type TestStep, joinedSteps } from "../../core/own-raft/index.ts";
import { useActions } from "../../../app/ui/page/index.ts";
import { em, useSize } from "../lessons/index.ts";
import { playgroundText } from "../playground/playground.text.ts";
import { namesIn, ownRaftText as text, stepLabel } from "./own-raft.text.ts";
import { type StripScale, type StripStop, stripScale } from "./strip-layout.ts";

/** The width of a letter, and the room around a label, in sixteenths of the font size. */
const LETTER = 9.2;
const PADDING = 26;

interface StripItem extends StripStop {
  readonly at: Instant;
  /** The longest that fits is shown. */
  readonly labels: readonly string[];
  readonly className: string;
  readonly until?: Instant;
}

const widthOf = (label = ""): number => label.length * LETTER + PADDING;

export function RunStrip({ run, at }: { run: TestRun; at: Instant }) {
  const actions = useActions();
  const strip = useRef<HTMLDivElement>(null);
  const { width: visibleWidth } = useSize(strip);
  const items = useMemo(() => itemsOf(run), [run]);
  const scale = useMemo(
    () => stripScale(items, [run.from, run.until], visibleWidth - 4),
    [items, run, visibleWidth],
  );
  /** Only the items near this many widths of the strip are in the page. */
  const [page, setPage] = useState(0);
  const head = scale.xOf(at);
  useLayoutEffect(() => {
    const element = strip.current;
    if (element === null || visibleWidth === 0) return;
    const unit = element.clientWidth / visibleWidth;
    const inView = head - element.scrollLeft / unit;
    if (inView < 0 || inView > visibleWidth * 0.8)
      element.scrollLeft = (head - visibleWidth * 0.4) * unit;
  }, [head, visibleWidth]);
  const onClick = ({ currentTarget, target, clientX }: MouseEvent<HTMLElement>): void => {
    const own = target instanceof HTMLElement ? target.dataset["at"] : undefined;
    const pixels = clientX - currentTarget.getBoundingClientRect().left + currentTarget.scrollLeft;
    const x = (pixels * visibleWidth) / currentTarget.clientWidth;
    actions.seek(instant(own === undefined ? scale.timeOf(x) : Number(own)));
  };
  return (
    <>
      <span className="run-lanes muted wide-only" aria-hidden="true">
        {text.lanes.map((lane) => (
          <span key={lane}>{lane}</span>
        ))}
      </span>
      {/* oxlint-disable-next-line jsx-a11y/click-events-have-key-events -- see its keys */}
      <div
        ref={strip}
        className="play-strip run-strip"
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
        <StripItems
          {...{ items, scale }}
          from={(page - 1) * visibleWidth}
          to={(page + 3) * visibleWidth}
        />
        <span className="head" style={{ left: em(head) }} />
        <span className="run-end" style={{ left: em(scale.width) }} />
      </div>
    </>
  );
}

function StripItems(props: {
  items: readonly StripItem[];
  scale: StripScale;
  from: number;
  to: number;
}) {
  const { items, scale, from, to } = props;
  return items.map(({ at: begin, until, labels, className, lane, width: least }, index) => {
    const left = scale.lefts[index] ?? 0;
    const width = Math.max(least - 4, until === undefined ? 0 : scale.xOf(until) - left);
    if (left + width < from || left > to) return null;
    // With three leaders at once, the next one covers a part of this one.
    const next = items.findIndex((other, later) => later > index && other.lane === lane);
    const free = Math.min(width, (scale.lefts[next] ?? Infinity) - left);
    const label = labels.find((each) => widthOf(each) - 4 <= free + 0.01);
    return (
      <span
        key={`${lane} ${left}`}
        className={className}
        style={{ left: em(left), [lane === 0 ? "maxWidth" : "width"]: em(width) }}
        title={`${text.time(begin, 3)}: ${labels[0]}`}
        // A click on a leader goes to the time under the pointer.
        data-at={lane === 0 ? begin : undefined}
      >
        <span data-at={begin}>{label}</span>
      </span>
    );
  });
}

function itemsOf(run: TestRun): readonly StripItem[] {
  const nameOf = namesIn(run);
  const steps = joinedSteps(run.steps).map((step): StripItem => {
    const label = stepLabel(step, nameOf);
    const width = widthOf(label) * (step.type === "failed" ? 1.12 : 1);
    return { at: step.at, lane: 0, labels: [label], width, className: `step ${toneOf(step)}` };
  });
  // An old leader that is cut off still leads: the next one takes the lane that is free first.
  const ends: [number, number] = [0, 0];
  const leads = run.leads.map(({ at, until = run.until, node, term }): StripItem => {
    const row = ends[0] <= at || ends[0] <= ends[1] ? 0 : 1;
    ends[row] = Math.max(ends[row], until);
    const name = nameOf(node);
    const labels = term === undefined ? [name] : [playgroundText.led(name, term), name];
    const className = `led row-${row}`;
    return { at, until, lane: 1 + row, labels, width: widthOf(name), className };
  });
  return [...steps, ...leads].toSorted((a, b) => a.at - b.at);
}

function toneOf({ type }: TestStep): string {
  return type === "faults" ? "harm" : type === "failed" ? "failed" : "";
}
