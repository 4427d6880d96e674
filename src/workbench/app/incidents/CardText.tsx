/**
 * Renders a sentence on a card. Sources write times in UTC, so if the page shows local time, "UTC"
 * is added after each time in the sentence.
 */
import { memo } from "react";
import { WholeNames } from "../ui/controls/index.ts";
import { keepUnits } from "../store/format.text.ts";
import { useAppStore } from "../ui/page/index.ts";
import { instantFormat } from "../store/index.ts";

const BARE_TIME =
  /\b(?:since|from|to|at|until) (?:[\d-]{10} )?\d\d:\d\d:\d\d(?!\w|[.:]\d| UTC| log time)/g;

// Memoized, because an open card is rendered at each update, while its sentences stay the same.
export const CardText = memo(function CardText({ text }: { text: string }) {
  const isLocal = /^UTC./.test(useAppStore(instantFormat).zone);
  return (
    <bdi dir="ltr">
      <WholeNames text={keepUnits(isLocal ? text.replaceAll(BARE_TIME, "$& UTC") : text)} />
    </bdi>
  );
});

/** Matches a duration such as “4.1 s” or “1 min 3 s”. `split` returns it at the odd indexes. */
const DURATION = /(\b\d[\d.]* (?:ms|s|min|h)\b(?: \d+ (?:s|min)\b)?)/;

/** A title whose line doesn't break inside a duration. */
export function CardTitle({ text }: { text: string }) {
  return text.split(DURATION).map((part, index) => (
    // oxlint-disable-next-line react/no-array-index-key -- the parts have no other identity
    <span key={index} style={index % 2 === 1 ? { whiteSpace: "nowrap" } : undefined}>
      <WholeNames text={part} />
    </span>
  ));
}
