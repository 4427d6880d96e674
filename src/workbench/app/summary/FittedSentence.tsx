/**
 * Shows the longest wording of the summary's sentence that fits its row. The browser's layout
 * decides, because fonts, names, buttons and translations all change what fits.
 */
import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from "react";
import type { ExplainedLine } from "../incidents/alarms/index.ts";
import { WholeNames, writtenNames } from "../ui/controls/index.ts";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { type SummarySentence, summaryText } from "./summary.text.ts";
import { listWordings, wordsOf } from "./wordings.ts";

/** Matches what changes as time passes: an age, or any other number. */
const TICKING = new RegExp(
  `${summaryText.justNow}|${summaryText.underAMinuteAgo}|\\d+(?: \\w+ ago)?`,
  "g",
);

export function FittedSentence(props: { sentence: SummarySentence; line: ExplainedLine }) {
  const { sentence, line } = props;
  const actions = useActions();
  const names = useAppStore((state) => writtenNames(state.tableCluster));
  const paragraph = useRef<HTMLParagraphElement>(null);
  const { room, height } = useLayoutOf(paragraph);
  const whole = wordsOf(sentence);

  // Only other words or another room bring details back, so that a clock can't make them flicker.
  const occasion = `${room} ${whole.replaceAll(TICKING, "")}`;
  const [tried, setTried] = useState({ occasion, step: 0 });
  if (tried.occasion !== occasion) setTried({ occasion, step: 0 });
  const { step } = tried;
  const shorter = step === 0 ? undefined : listWordings(sentence, line, names);
  const shown = shorter?.[step] ?? shorter?.at(-1) ?? sentence;
  const isShortest = shorter !== undefined && step >= shorter.length - 1;
  const layout = [occasion, step, wordsOf(shown).length, height].join();
  const measured = useRef("");

  // All steps are taken before the browser paints. Digits are equally wide, so a tick of the clock
  // is measured only if it changes the length.
  useLayoutEffect(() => {
    if (measured.current === layout) return;
    measured.current = layout;
    if (!isShortest && paragraph.current && overflows(paragraph.current)) {
      setTried({ occasion, step: step + 1 });
    }
  }, [occasion, step, isShortest, layout]);

  const forCard = step === 0 ? undefined : whole;
  useEffect(() => {
    if (forCard === undefined) return undefined;
    actions.setWholeSentence(forCard);
    return () => actions.setWholeSentence(undefined);
  }, [actions, forCard]);

  return (
    <p ref={paragraph} dir="ltr" title={`${whole}\n${line.advice}`.trim()}>
      <strong>
        <WholeNames text={shown.lead} />
      </strong>{" "}
      <WholeNames text={shown.rest} />
    </p>
  );
}

/** Follows the paragraph's height, and a key for the room that it has, whatever its words are. */
function useLayoutOf(paragraph: RefObject<HTMLElement | null>) {
  const [room, setRoom] = useState("");
  const [height, setHeight] = useState(0);

  useEffect(() => {
    const text = paragraph.current;
    const cell = text?.parentElement;
    const row = cell?.parentElement;
    if (!text || !cell || !row) return undefined;

    const observer = new ResizeObserver(() => {
      const buttons = row.querySelectorAll(".button").length;
      setRoom([row.clientWidth, cell.clientWidth, innerHeight, buttons].join());
      setHeight(text.scrollHeight);
    });
    for (const element of [text, cell, row]) observer.observe(element);

    return () => observer.disconnect();
  }, [paragraph]);

  return { room, height };
}

/** Whether a line is hidden, or reaches below the row. */
function overflows(text: HTMLElement): boolean {
  const rowBottom = text.closest(".summary")?.getBoundingClientRect().bottom ?? Infinity;
  // Tall glyphs reach a little beyond their line, and the layout rounds to fractions of a pixel.
  const halfLine = Number.parseFloat(getComputedStyle(text).lineHeight) / 2;
  const isClipped = text.scrollHeight - text.clientHeight > halfLine;
  return isClipped || text.getBoundingClientRect().bottom - rowBottom > 0.5;
}
