/** A row of dots for the steps of a lesson or of slow motion. */

/** The most dots in a row. If there are more steps, each dot stands for several. */
const DOTS_LIMIT = 16;

/** Shows progress as dots. By default, the steps before the current one count as done. */
export function StepDots(props: {
  count: number;
  current?: number;
  isDone?: (step: number) => boolean;
}) {
  const { count, current = -1, isDone = (step: number) => step < current } = props;
  const perDot = Math.ceil(count / DOTS_LIMIT);
  const firsts = Array.from({ length: Math.ceil(count / perDot) }, (_, dot) => dot * perDot);
  const isNow = (first: number): boolean => first <= current && current < first + perDot;

  return (
    <span className="pips" aria-hidden="true">
      {firsts.map((first) => (
        <i key={first} className={isNow(first) ? "now" : isDone(first) ? "done" : ""} />
      ))}
    </span>
  );
}
