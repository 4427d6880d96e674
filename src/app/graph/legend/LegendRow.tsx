/** The row below the graph: the kinds of message in view, what its rings mean, and all names. */
import { useId, useRef, useState, useSyncExternalStore } from "react";
import { CIRCLE_LIMIT } from "../../../core/picture/layout/index.ts";
import { hasLearnerRing, shortNamesOf } from "../../../core/picture/scene/index.ts";
import { voteOfKind } from "../../../core/picture/theme/index.ts";
import type { StageControls } from "../../store/index.ts";
import { ResetLayout } from "../ResetLayout.tsx";
import { pictureText } from "../picture.text.ts";
import { KindName } from "../../parts/kinds/KindName.tsx";
import { KindSwatch } from "../../parts/kinds/KindSwatch.tsx";
import { useSampled, useView } from "../../parts/page/index.ts";
import { Button, DataSourceMark } from "../../parts/controls/index.ts";
import { ArrowSign, VoteSign, VoteSigns } from "./LegendSigns.tsx";
import { type RecentKinds, isSameRecent, recentKinds } from "./legend-rows.ts";
import { Legend } from "./Legend.tsx";

const text = pictureText.legend;
const NOTHING: RecentKinds = { kinds: [], hasReplies: false, hasLost: false };

export function LegendRow({ stage }: { stage: StageControls }) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const id = useId();
  const isSlow = useView((view) => view.slowMotion !== undefined);
  const close = (): void => {
    setOpen(false);
    button.current?.focus();
  };
  return (
    <>
      {isOpen && <Legend id={id} onClose={close} />}
      <div className={isSlow ? "legend-row muted legend-of-step" : "legend-row muted"}>
        <span className="legend-recent">{isSlow ? <StepSigns /> : <Kinds stage={stage} />}</span>
        <Rings />
        <Button
          ref={button}
          className="legend-toggle line"
          aria-expanded={isOpen}
          aria-controls={isOpen ? id : undefined}
          onClick={() => setOpen(!isOpen)}
        >
          {text.open}
        </Button>
        <ResetLayout stage={stage} />
        <PacketsNote stage={stage} />
        <SharedNames />
      </div>
    </>
  );
}

function Kinds({ stage }: { stage: StageControls }) {
  const { kinds, hasReplies, hasLost } = useSampled(
    ({ session }, now) => (session === undefined ? NOTHING : recentKinds(session.timeline, now)),
    isSameRecent,
    1_000,
  );
  const hidden = useView((view) => view.hiddenKinds);
  const hasFailingLinks = useSyncExternalStore(
    (listener) => stage.subscribe(listener),
    () => stage.hasFailingLinks,
  );
  const nodes = useView(({ cluster }) => cluster.nodes);
  const hasCurrent = [...nodes.values()].some(({ isExporter }) => isExporter);
  const isSmall = nodes.size <= CIRCLE_LIMIT;
  return (
    <>
      {hasFailingLinks && <ArrowSign name="failing" />}
      {kinds.map((kind) => {
        const vote = voteOfKind(kind);
        if (vote !== undefined) return <VoteSign key={kind} vote={vote} />;
        return (
          <span key={kind} className={hidden.has(kind) ? "legend-kind kind-off" : "legend-kind"}>
            <KindSwatch kind={kind} />
            <KindName kind={kind} />
          </span>
        );
      })}
      {hasReplies && isSmall && <ArrowSign name="reply" />}
      {hasReplies && !isSmall && (
        <span className="legend-kind">
          <KindSwatch kind="heartbeat-reply" />
          {text.reply}
        </span>
      )}
      {hasLost && <ArrowSign name="lost" />}
      {kinds.length > 0 && isSmall && <ArrowSign name="traffic" />}
      {hasCurrent && (
        <span className="legend-kind">
          <DataSourceMark />
          {text.exporter}
        </span>
      )}
    </>
  );
}

/** The same for all steps of an election, so that the row stands still. */
function StepSigns() {
  const steps = useView((view) => view.slowMotion?.replay.steps) ?? [];
  const messages = steps.flatMap((step) => step.messages);
  const hasVotes =
    messages.some(({ vote }) => vote) || steps.some(({ tallies }) => tallies.length > 0);
  return (
    <>
      {hasVotes && <VoteSigns />}
      {messages.some(({ isLost }) => isLost) && <ArrowSign name="lost" />}
    </>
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
