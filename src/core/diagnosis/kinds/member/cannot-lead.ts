/** A server wins the election, and then fails to set up a leader's work. `detail`: its error. */
import { displayText } from "../../../base/index.ts";
import { status, step } from "../../commands.ts";
import type { KindOfProblem } from "../../finding.ts";

export const CANNOT_LEAD: KindOfProblem = {
  effect: "risk",
  ends: "quiet",
  blames: "named",

  words({ who, at, count, detail }) {
    const times = count > 1 ? ` ${count} times${at && ", first"}` : "";
    const error = detail === undefined ? "" : `: "${displayText(detail, 300)}"`;
    return {
      brief: `${who} failed to take up the lead`,
      label: "failed to take up the lead",
      sentence: `${who} was elected, but failed to take up the lead${times} ${at}${error}.`,
    };
  },
  next: (found) =>
    step(
      "Check what the error names. A wrong setting stops every server that has it.",
      status(found),
    ),
};
