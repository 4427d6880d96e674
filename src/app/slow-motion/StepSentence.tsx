/** The step in view, in a sentence above the picture. */
import { WholeNames } from "../parts/controls/index.ts";
import { useView } from "../parts/page/index.ts";

export function StepSentence() {
  const step = useView(({ slowMotion }) => slowMotion?.replay.steps[slowMotion.step]);
  return (
    <p className="step-sentence" aria-live="polite" aria-atomic="true">
      <bdi dir="ltr">
        <b>
          <WholeNames text={step?.headline ?? ""} />
        </b>{" "}
        <WholeNames text={step?.explanation ?? ""} />
      </bdi>
    </p>
  );
}
