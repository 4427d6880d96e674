/** The signs that a step shows, below its picture. */
import type { PlannedStep } from "../../../../core/teach/lessons/index.ts";
import { kindStyle, packetPath } from "../../../../core/picture/theme/index.ts";
import { lessonText } from "../../lessons.text.ts";

const { signs } = lessonText;

export function PictureKey(props: {
  planned: PlannedStep;
  hasPicture: boolean;
  hasTimers: boolean;
  hasLogs: boolean;
}) {
  const { kinds, step } = props.planned;
  const shown = Object.entries(lessonText.kinds).filter(([kind]) => kinds.has(kind));
  const hasReplies = [...kinds].some((kind) => kind.endsWith("-reply"));
  return (
    <div className="picture-key">
      {props.hasPicture && (
        <>
          {shown.map(([kind, text]) => (
            <span key={kind}>
              <MessageSign kind={kind} /> {text}
            </span>
          ))}
          {hasReplies && <span>{signs.hollow}</span>}
          {props.hasTimers && (
            <span>
              <svg viewBox="-12 -12 24 24" aria-hidden="true">
                <g className="timer">
                  <circle r="9" />
                  <path className="timer-left" d="M0-9a9 9 0 0 1 0 18" />
                </g>
              </svg>{" "}
              {signs.timer}
            </span>
          )}
        </>
      )}
      {props.hasLogs && (
        <>
          <span>{signs.number}</span>
          <span>
            <i className="entry-cell committed t1" /> {signs.committed}
          </span>
          <span>
            <i className="entry-cell open t1" /> {signs.open}
          </span>
          {!props.hasPicture && kinds.has("append-entries") && (
            <span>
              <MessageSign kind="append-entries" /> {lessonText.onItsWay}
            </span>
          )}
          {step.marks !== undefined && <span>{signs.marks[step.marks]}</span>}
        </>
      )}
    </div>
  );
}

function MessageSign({ kind }: { kind: string }) {
  const { shape, color } = kindStyle(kind);
  return (
    <svg viewBox="-12 -12 24 24" aria-hidden="true">
      <path d={packetPath(shape, 8)} fill={`light-dark(${color.light}, ${color.dark})`} />
    </svg>
  );
}
