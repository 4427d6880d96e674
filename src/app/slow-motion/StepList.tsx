/** All steps of the election, by term and with their times. It takes the side panel's place. */
import { Fragment } from "react";
import { type ElectionStep, formatOffset } from "../../core/history/replay/index.ts";
import { Button, Icon, StatusGlyph, VoteMark } from "../ui/controls/index.ts";
import { useActions, useSampled, useAppStore } from "../ui/page/index.ts";
import { type AppState, instantFormat } from "../store/index.ts";
import { slowMotionText as text } from "./slow-motion.text.ts";

export function StepList({ onChoose }: { onChoose?: () => void }) {
  const actions = useActions();
  const slowMotion = useAppStore((state) => state.slowMotion);
  const when = useSampled(describeTime);
  if (slowMotion === undefined) return null;
  const { title, steps, sections, notes } = slowMotion.replay;
  return (
    <section className="step-list" aria-label={text.steps}>
      <h2>
        <bdi>{title}</bdi>
      </h2>
      <p className="muted">{when}</p>
      <div className="step-rows">
        {steps.map((step, index) => {
          const section = sections.find(({ first }) => first === index);
          const isCurrent = index === slowMotion.step;
          return (
            // oxlint-disable-next-line react/no-array-index-key -- a step is known by its number
            <Fragment key={index}>
              {section !== undefined && (
                <h3>
                  {section.title} <bdi className="ellipsis">{section.outcome}</bdi>
                </h3>
              )}
              <Button
                ref={isCurrent ? keepInView : undefined}
                className={index > slowMotion.step ? "muted" : ""}
                title={`${step.headline} ${step.explanation}`}
                aria-current={isCurrent ? "step" : undefined}
                onClick={() => {
                  actions.showStep(index);
                  onChoose?.();
                }}
              >
                <StepIcon step={step} />
                <bdi className="ellipsis">{step.label}</bdi>{" "}
                <time>{formatOffset(step.offset)}</time>
              </Button>
            </Fragment>
          );
        })}
      </div>
      {notes.map((note) => (
        <p key={note} className="small muted">
          {note}
        </p>
      ))}
    </section>
  );
}

function keepInView(row: HTMLElement | null): void {
  row?.scrollIntoView({ block: "nearest" });
}

/** "12:09:29 · 15 s ago · 7.7 s in all" */
function describeTime(state: AppState): string {
  const { steps = [], isTimedAsReceived } = state.slowMotion?.replay ?? {};
  const [first, last, { session }] = [steps[0], steps.at(-1), state];
  if (first === undefined || last === undefined) return "";
  const type = session?.name.type;
  return [
    instantFormat(state)(first.at),
    type === "live" && text.ago((session?.liveTime() ?? 0) - last.at),
    isTimedAsReceived === true && type !== "simulation"
      ? text.timesAsReceived
      : last.offset >= 1 && text.took(last.offset),
  ]
    .filter(Boolean)
    .join(" · ");
}

function StepIcon({ step: { kind, changes, messages } }: { step: ElectionStep }) {
  if (kind === "role") return <StatusGlyph status={changes[0]?.status ?? "unknown"} />;
  const vote = messages[0]?.vote;
  return vote === undefined ? <Icon name="send" /> : <VoteMark vote={vote} />;
}
