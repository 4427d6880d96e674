/** Says which stretch of time is shared, and changes it. */
import { instant, since } from "../../../core/base/index.ts";
import { instantFormat } from "../../store/index.ts";
import { shareText } from "../export.text.ts";
import { useView } from "../../parts/page/index.ts";
import { Button } from "../../parts/controls/index.ts";
import type { SharedStretch } from "./use-stretch.ts";

const text = shareText.stretch;
/** Rounding may make a difference that is none. */
const LATER_MS = 100;

/** `begins`: where links begin, if messages before that are gone. */
export function StretchSwitch(props: { shared: SharedStretch; begins: number | undefined }) {
  const { begins = 0 } = props;
  const { shared } = props;
  const { names, name: chosen, stretch } = shared;
  const format = useView(instantFormat);
  const { from, to } = stretch;
  const isTruncated = begins > from + LATER_MS;
  return (
    <div className="share-part">
      <div className="share-switch" role="group" aria-label={text.name}>
        {names.map((name) => (
          <Button key={name} aria-pressed={name === chosen} onClick={() => shared.choose(name)}>
            {text.titles[name]}
          </Button>
        ))}
      </div>
      <p className="small muted">{text.range(format(from), format(to), since(from, to))}</p>
      {isTruncated && <p className="small">{text.truncated(format(instant(begins)))}</p>}
    </div>
  );
}
