/** Words how a leader was lost, to follow its name. */
import { LOSS_TEXTS, toldLoss } from "#workbench/core/history/detect/incidents/index.ts";

export function lossText(lost: {
  how: keyof typeof LOSS_TEXTS;
  isFrozen?: true;
  isReportedDown?: true;
}): string {
  return lost.isFrozen ? "was frozen" : LOSS_TEXTS[toldLoss(lost)];
}
