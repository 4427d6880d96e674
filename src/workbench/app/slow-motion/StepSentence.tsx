/** The step in view, in a sentence above the picture. */
import { isAsking, wordedReplay } from "../store/index.ts";
import { WholeNames } from "../ui/controls/index.ts";
import { useAppStore } from "../ui/page/index.ts";
import { slowMotionText } from "./slow-motion.text.ts";

/** The “Slow motion” badge. It is in the sentence's row, where it can't cover the graph. */
export function SlowMotionBadge() {
  return <span className="slow-badge">{slowMotionText.name}</span>;
}

export function StepSentence() {
  const step = useAppStore(
    ({ slowMotion }) => slowMotion && wordedReplay(slowMotion).steps[slowMotion.step],
  );
  const isQuestion = useAppStore(isAsking);
  return (
    <p className="step-sentence" data-question={isQuestion} aria-live="polite" aria-atomic="true">
      <bdi dir="ltr">
        <b>
          <WholeNames text={step?.headline ?? ""} />
        </b>{" "}
        <WholeNames text={step?.explanation ?? ""} />
      </bdi>
    </p>
  );
}
