/** Explains the purpose of Raft in one minute: for newcomers, before the first lesson. */
import { useState } from "react";
import { isFramed } from "#viewer/app/input/focus.ts";
import type { LessonPlace } from "#workbench/app/store/index.ts";
import { readAddress } from "#workbench/app/browser/index.ts";
import { LESSON_KEYS } from "#workbench/app/keys/later-keys.ts";
import type { Point } from "#viewer/core/base/index.ts";
import type { NodeStatus } from "#viewer/core/cluster/index.ts";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useActions, useStepKeys } from "#workbench/app/ui/page/index.ts";
import { lessonText } from "./lessons.text.ts";
import { INTRODUCTION, STEPS, placeInLecture } from "./lesson-plans.ts";
import { LessonBar } from "./page/ClassroomBar.tsx";
import { RichText } from "./page/RichText.tsx";
import type { ProjectorView } from "./page/use-projector.ts";
import { ServerShape } from "#workbench/app/ui/log-grid/index.ts";
import { pictureText } from "../picture/picture.text.ts";

const text = lessonText.introduction;
const PICTURES = [FailurePicture, CopiesPicture, LeaderPicture, TermPicture];

export function Introduction({ projector }: { projector: ProjectorView }) {
  const actions = useActions();
  /**
   * The index of the part in view on a projector, which shows one at a time and then the summary.
   */
  const [stop, setStop] = useState(0);
  const hasMore = projector.isOn && stop < text.parts.length;
  const { before, next } = placeInLecture(INTRODUCTION);
  const onward = next ?? (readAddress().isEmbedded ? undefined : STEPS[0]);

  /** Shows another part if there is one, or else another step. Returns whether it has. */
  const go = (part: number | undefined, step: LessonPlace | undefined): boolean => {
    if (part !== undefined) {
      setStop(part);
    } else if (step !== undefined) {
      actions.setLesson(step);
    }
    return (part ?? step) !== undefined;
  };
  const earlier = projector.isOn && stop > 0 ? stop - 1 : undefined;
  const goOn = (): boolean => go(hasMore ? stop + 1 : undefined, onward);

  useStepKeys(LESSON_KEYS, {
    goOn,
    // A page of its own keeps Page Up for scrolling, if that leads nowhere else.
    goBack: (earlier ?? before) !== undefined || isFramed() ? () => go(earlier, before) : undefined,
    toggleProjector: projector.toggle,
    leaveProjector: projector.isOn ? projector.toggle : undefined,
    blank: projector.isOn ? projector.blank : undefined,
  });

  return (
    <section className={`lesson introduction ${projector.className}`} aria-label={lessonText.label}>
      <LessonBar found={undefined} onProject={projector.toggle} />
      <div className="introduction-body">
        <h2>{text.title}</h2>
        <ol>
          {text.parts.map(({ title, text: words, picture }, index) => {
            if (projector.isOn && index !== stop) return null;
            const Picture = PICTURES[index];

            return (
              <li key={title} className="lesson-box">
                <svg viewBox="0 0 258 248" role="img" aria-label={picture}>
                  {Picture !== undefined && <Picture />}
                </svg>
                <h3 className="line">
                  <span className="numeral">{index + 1}</span>
                  {title}
                </h3>
                <p>
                  <RichText text={words} />
                </p>
              </li>
            );
          })}
        </ol>
        <footer className="row">
          {!hasMore && (
            <p>
              <RichText text={text.summary} />
            </p>
          )}
          {(hasMore || onward) && (
            <Button className="button primary lesson-onward" onClick={goOn}>
              {hasMore || next ? lessonText.onward.next : text.start}{" "}
              <kbd translate="no" aria-hidden="true">
                →
              </kbd>
            </Button>
          )}
        </footer>
      </div>
    </section>
  );
}

const PRICES = ["tea 3", "pie 2"];
const CHANGED = [...PRICES, "pie 5"];
/** The distance from one row of a picture to the next, and from one log entry to the next. */
const ROW = 60;
const ENTRY = 53;

// Each picture is 258 units wide and 248 high.

function FailurePicture() {
  return (
    <>
      <Cafe at={{ x: 129, y: 28 }} width={140} name={text.cafe} words={text.question} />
      <path className="client-line" strokeDasharray="6 5" d="M129 56v38" />
      <path className="introduction-cross" d="M120 98l18 18m0-18-18 18" />
      <ServerShape x={129} y={172} status="inactive" radius={38} />
      <text x={129} y={236} textAnchor="middle">
        {text.crashed}
      </text>
    </>
  );
}

function CopiesPicture() {
  return (
    <>
      <text y={40}>{text.logs}</text>
      <Indexes count={2} />
      <Row row={0} status="follower" entries={PRICES} />
      <Row row={1} status="follower" entries={PRICES} />
      <Row row={2} status="inactive" entries={PRICES} />
    </>
  );
}

function LeaderPicture() {
  return (
    <>
      <Cafe at={{ x: 96, y: 28 }} width={103} name={text.cafe} words={text.change} />
      <path className="client-line" d="M42 28H18V70" />
      <path className="client-tip" d="M18 80l-7-11h14z" />
      <text x={44} y={76} fontWeight={700} className="role-leader">
        {text.leader}
      </text>
      <Row row={0} status="leader" entries={CHANGED} />
      <Row row={1} status="follower" entries={PRICES} />
      <Row row={2} status="follower" entries={PRICES} />
      <path className="introduction-entry" d="M175 126V224M168 157h14v14h-14zM168 217h14v14h-14z" />
    </>
  );
}

function TermPicture() {
  return (
    <>
      <Term term={1} x={44} width={156} />
      <Term term={2} x={202} width={52} />
      <Indexes count={4} />
      <Row row={0} status="inactive" entries={CHANGED} />
      <Row row={1} status="leader" entries={[...CHANGED, "tea 4"]} />
      <Row row={2} status="follower" entries={[...CHANGED, "tea 4"]} />
    </>
  );
}

function Indexes({ count }: { count: number }) {
  return Array.from({ length: count }, (_, index) => (
    <text key={index} className="muted" x={69 + index * ENTRY} y={74} textAnchor="middle">
      {index + 1}
    </text>
  ));
}

/**
 * Draws one server and its log. The fourth entry has the colour of term 2, the others of term 1.
 */
function Row(props: { row: number; status: NodeStatus; entries: readonly string[] }) {
  const { row, status, entries } = props;
  return (
    <g transform={`translate(0 ${104 + row * ROW})`}>
      <ServerShape x={18} status={status} radius={status === "leader" ? 12 : 15.5} />
      {entries.map((entry, index) => (
        <g key={entry} className={`term-chip t${index === 3 ? 2 : 1}`} textAnchor="middle">
          <rect x={44 + index * ENTRY} y={-20} width={50} height={40} rx={5} />
          <text x={69 + index * ENTRY} y={5}>
            {entry}
          </text>
        </g>
      ))}
    </g>
  );
}

function Term({ term, x, width }: { term: number; x: number; width: number }) {
  return (
    <g className={`term-chip t${term}`} textAnchor="middle">
      <rect x={x} y={24} width={width} height={24} rx={4} />
      <text x={x + width / 2} y={41} fontSize={13}>
        {pictureText.term(term)}
      </text>
    </g>
  );
}

function Cafe(props: { at: Point; width: number; name: string; words: string }) {
  const { at, width } = props;
  return (
    <g className="client" textAnchor="middle" transform={`translate(${at.x} ${at.y})`}>
      <rect x={-width / 2} y={-24} width={width} height={48} rx={6} />
      <text y={-5}>{props.name}</text>
      <text y={15} fontWeight={700}>
        {props.words}
      </text>
    </g>
  );
}
