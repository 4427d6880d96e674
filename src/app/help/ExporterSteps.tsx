/** The steps to start an exporter, for the help and the start page. */
import { startText } from "../start/start.text.ts";
import { MarkedText } from "../parts/controls/index.ts";

export function ExporterSteps() {
  return startText.exporter.steps.map((step) => (
    <p key={step}>
      <MarkedText text={step} as="code" />
    </p>
  ));
}
