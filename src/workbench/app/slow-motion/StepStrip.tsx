/** All steps of an election or a write, in a row that scrolls. It is one tab stop. */
import { type CSSProperties, useLayoutEffect, useRef } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { cssColor, kindStyle, termColor } from "#viewer/core/picture/theme/index.ts";
import { Button, Icon, StatusGlyph, VoteMark, WholeNames } from "../ui/controls/index.ts";
import { useActions } from "../ui/page/index.ts";
import { useColorTerms } from "../ui/term-class.ts";
import type { SlowMotion } from "../store/index.ts";
import { slowMotionText as text } from "./slow-motion.text.ts";

export function StepStrip({ replay, step: current }: SlowMotion) {
  const actions = useActions();
  const strip = useRef<HTMLElement>(null);

  useLayoutEffect(() => {
    const row = strip.current;
    const button = row?.children[current];
    if (!row || !(button instanceof HTMLElement)) return undefined;
    if (row.contains(document.activeElement)) moveFocus(button, { preventScroll: true });
    const observer = new ResizeObserver(() => reveal(row, button));
    observer.observe(row);
    return () => observer.disconnect();
  }, [current]);

  return (
    <nav ref={strip} className="step-strip" aria-label={text.steps}>
      {replay.steps.map((step, index) => (
        <Button
          // oxlint-disable-next-line react/no-array-index-key -- a step is known by its number
          key={index}
          title={`${step.headline} ${step.explanation}`}
          tabIndex={index === current ? 0 : -1}
          aria-current={index === current ? "step" : undefined}
          onClick={() => actions.showStep(index)}
        >
          <StepIcon step={step} />
          <time>{text.time(step)}</time>{" "}
          <bdi>
            <WholeNames text={step.label} />
          </bdi>
        </Button>
      ))}
    </nav>
  );
}

/**
 * Scrolls the row so that the button and its neighbours are visible. `scrollIntoView` is not used,
 * because it would also scroll a page that embeds this one.
 */
function reveal(row: HTMLElement, { offsetLeft, offsetWidth }: HTMLElement): void {
  const room = row.clientWidth - offsetWidth;
  const margin = Math.min(offsetWidth, room / 2);
  const left = Math.min(offsetLeft - margin, Math.max(row.scrollLeft, offsetLeft + margin - room));
  row.scrollTo({ left });
}

function StepIcon({ step: { kind, changes, messages, write, timedOut } }: { step: ReplayStep }) {
  const colorTerms = useColorTerms();
  if (timedOut !== undefined) return <Icon name="clock" />;
  if (kind === "gap") return <StatusGlyph status="unknown" />;
  if (kind === "role") return <StatusGlyph status={changes[0]?.status ?? "unknown"} />;
  if (write !== undefined) {
    const sent = cssColor(kindStyle("append-entries").color);
    const style = { "--term": termColor(write.term, colorTerms), "--sent": sent };
    return <i className={`step-mark step-${write.phase}`} style={style as CSSProperties} />;
  }
  const vote = messages[0]?.vote;
  return vote === undefined ? <Icon name="send" /> : <VoteMark vote={vote} />;
}
