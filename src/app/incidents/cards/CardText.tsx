/** A sentence of a card. Sources write its times in UTC, which the page around it may not. */
import { WholeNames } from "../../parts/controls/index.ts";
import { keepUnits } from "../../parts/format.text.ts";
import { useView } from "../../parts/page/index.ts";
import { instantFormat } from "../../store/index.ts";

const BARE_TIME =
  /\b(?:since|from|to|at|until) (?:[\d-]{10} )?\d\d:\d\d:\d\d(?!\w|[.:]\d| UTC| log time)/g;

export function CardText({ text }: { text: string }) {
  const isLocal = /^UTC./.test(useView(instantFormat).zone);
  return (
    <bdi dir="ltr">
      <WholeNames text={keepUnits(isLocal ? text.replaceAll(BARE_TIME, "$& UTC") : text)} />
    </bdi>
  );
}
