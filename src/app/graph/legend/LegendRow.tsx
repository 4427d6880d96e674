/** The row below the graph: the kinds of message in view, what its rings mean, and all names. */
import { useId, useRef, useState, useSyncExternalStore } from "react";
import { hasLearnerRing, shortNamesOf } from "../../../core/picture/scene/index.ts";
import { crossPath } from "../../../core/picture/theme/index.ts";
import { isReply, requestKindOf } from "../../../core/stream/protocol/index.ts";
import type { StageControls } from "../../store/index.ts";
import { ResetLayout } from "../ResetLayout.tsx";
import { pictureText } from "../picture.text.ts";
import { KindName } from "../../parts/kinds/KindName.tsx";
import { KindSwatch } from "../../parts/kinds/KindSwatch.tsx";
import { useSampled, useView } from "../../parts/page/index.ts";
import { Button, Icon } from "../../parts/controls/index.ts";
import { type RecentKinds, isSameRecent, recentKinds } from "./legend-rows.ts";
import { Legend } from "./Legend.tsx";

const text = pictureText.legend;
const NOTHING: RecentKinds = { kinds: [], hasLost: false };

export function LegendRow({ stage }: { stage: StageControls }) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const id = useId();
  const close = (): void => {
    setOpen(false);
    button.current?.focus();
  };
  return (
    <>
      {isOpen && <Legend id={id} onClose={close} />}
      <div className="legend-row muted small">
        <Kinds stage={stage} />
        <Rings />
        <Button
          ref={button}
          className="legend-toggle line"
          aria-expanded={isOpen}
          aria-controls={isOpen ? id : undefined}
          onClick={() => setOpen(!isOpen)}
        >
          {text.open}
          <Icon name="down" />
        </Button>
        <ResetLayout stage={stage} />
        <PacketsNote stage={stage} />
        <SharedNames />
      </div>
    </>
  );
}

function Kinds({ stage }: { stage: StageControls }) {
  const { kinds, hasLost } = useSampled(
    ({ session }, now) => (session === undefined ? NOTHING : recentKinds(session.timeline, now)),
    isSameRecent,
    1_000,
  );
  const hidden = useView((view) => view.hiddenKinds);
  const hasFailingLinks = useSyncExternalStore(
    (listener) => stage.subscribe(listener),
    () => stage.hasFailingLinks,
  );
  return (
    <span className="legend-recent">
      {hasFailingLinks && (
        <span className="legend-kind">
          <svg className="lost-mark failing-mark" viewBox="0 0 28 14" aria-hidden="true">
            <path d="M0 7h6m4 0h6m2-4 8 8m0-8-8 8" />
          </svg>
          {text.failing}
        </span>
      )}
      {kinds.map((kind, index) => (
        <span key={kind} className={hidden.has(kind) ? "legend-kind kind-off" : "legend-kind"}>
          <KindSwatch kind={kind} />
          {isReply(kind) && kinds[index - 1] === requestKindOf(kind) ? (
            <span className="kind">{text.itsReply}</span>
          ) : (
            <KindName kind={kind} />
          )}
        </span>
      ))}
      {hasLost && (
        <span className="legend-kind">
          <svg className="lost-mark" viewBox="-7 -7 14 14" aria-hidden="true" focusable="false">
            <path d={crossPath(4.5)} />
          </svg>
          {text.lost}
        </span>
      )}
    </span>
  );
}

/** In a small cluster learners stand among the others. */
function Rings() {
  const hasRings = useView(({ cluster }) => hasLearnerRing(cluster));
  if (!hasRings) return null;
  return (
    <span className="legend-rings">
      <span>{text.innerRing}</span> <span>{text.outerRing}</span>
    </span>
  );
}

/** Says how many messages one symbol in the picture stands for, if it is more than one. */
function PacketsNote({ stage }: { stage: StageControls }) {
  const count = useSyncExternalStore(
    (listener) => stage.subscribe(listener),
    () => stage.packetsPerSymbol,
  );
  if (count <= 1) return null;
  return <span title={pictureText.packetsHint}>{pictureText.packetsPerSymbol(count)}</span>;
}

function SharedNames() {
  const cluster = useView((view) => view.cluster);
  const { prefix, suffix } = shortNamesOf(cluster);
  const sentence = text.names(prefix, suffix);
  if (sentence === undefined) return null;
  return (
    <bdi className="legend-names ellipsis" dir="ltr" title={sentence}>
      {sentence}
    </bdi>
  );
}
