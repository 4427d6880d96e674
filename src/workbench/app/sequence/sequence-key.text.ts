/** Texts of the sequence diagram's legend. */
import { formatNumber } from "../store/format.text.ts";

export const sequenceKeyText = {
  label: "Arrows and lines",
  open: "Full legend",
  arrows: "Arrows",
  request: "request",
  reply: "reply",
  dropped: "lost",
  refused: "vote refused",
  latencyUnknown: "latency unknown: drawn when it was seen",
  lines: "Lines of nodes",
  noConnection: "no connection",
  kinds: "Kinds of message",
  showKind: (kind: string) => `Show ${kind}`,
  hideKind: (kind: string) => `Hide ${kind}`,
  moreKinds: (count: number) => `and ${formatNumber(count)} more`,
};
