/**
 * The legend row below the graph. It explains the kinds of message seen lately, the rings of a large
 * cluster, and what was cut from the names.
 */
import { useCallback, useId, useRef, useState, useSyncExternalStore } from "react";
import { moveFocus } from "#viewer/app/input/focus.ts";
import { hasLearnerRing, shortNamesOf } from "#viewer/core/picture/scene/index.ts";
import { looksOf } from "#viewer/core/picture/theme/index.ts";
import { originTraits } from "#viewer/core/protocol/index.ts";
import type { StageControls } from "#viewer/app/graph/index.ts";
import { pictureText } from "../picture.text.ts";
import { useSampled, useAppStore } from "../../ui/page/index.ts";
import { Button } from "../../ui/controls/index.ts";
import { OverflowButton } from "../../ui/OverflowButton.tsx";
import { LegendSigns } from "./LegendSigns.tsx";
import { type LegendEntry, noteEntry } from "./legend-entries.ts";
import { Legend } from "./Legend.tsx";
import { type Marks, keyOf, marksInView, steadyEntries, withoutTold } from "./steady-entries.ts";
import { useForgetting } from "./use-forgetting.ts";
import { useRowOrder } from "./use-row-order.ts";

const text = pictureText.legend;
const NO_ENTRIES: readonly LegendEntry[] = [];
const NO_MARKS: Marks = { drawn: [], listed: [], needed: [] };
/** They say which ring of a large cluster holds the voters, and which the learners. */
const RING_NOTES = [noteEntry("innerRing"), noteEntry("outerRing")];
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

export function LegendRow({ stage }: { stage: StageControls }) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const id = useId();
  const isSlow = useAppStore((state) => state.slowMotion !== undefined);

  const close = (): void => {
    setOpen(false);
    moveFocus(button.current);
  };

  return (
    <>
      {isOpen && <Legend id={id} onClose={close} />}
      <div className={isSlow ? "legend-row muted legend-of-step" : "legend-row muted"}>
        <Entries stage={stage} isSlow={isSlow} />
        <PacketsNote stage={stage} />
        <SharedNames />
        <ResetLayout stage={stage} />
        <OverflowButton
          ref={button}
          className="legend-toggle line"
          aria-expanded={isOpen}
          aria-controls={isOpen ? id : undefined}
          action={{ id: "legend", label: text.open, onChoose: () => setOpen(!isOpen) }}
        />
      </div>
    </>
  );
}

/**
 * Names a kind as soon as its first packet is drawn. A real cluster's row forgets it a minute after
 * its last one; a demo's or a simulation's keeps it.
 */
function Entries({ stage, isSlow }: { stage: StageControls; isSlow: boolean }) {
  const marks = useMarksInView(stage);
  const origin = useAppStore(({ cluster }) => cluster.origin);
  const source = useAppStore(({ session }) => session?.name);
  const showsBallots = useAppStore((state) => state.showsBallots);

  const [listed, setListed] = useState({ source, entries: NO_ENTRIES });
  const before = listed.source === source ? listed.entries : NO_ENTRIES;
  const entries = isSlow
    ? before
    : withoutTold(steadyEntries(before, marks.listed, originTraits(origin)), showsBallots);
  if (!isSame(entries, before)) setListed({ source, entries });

  const { isDemo, isSimulation } = originTraits(origin);
  useForgetting(
    isDemo || isSimulation ? NO_ENTRIES : before,
    isSlow ? NO_ENTRIES : marks.listed,
    (key) =>
      setListed((old) => ({
        ...old,
        entries: old.entries.filter((entry) => keyOf(entry) !== key),
      })),
  );

  const row = useRef<HTMLSpanElement>(null);
  // Slow motion has a row of its own, which leaves the live one as it was.
  const ordered = useRowOrder(row, {
    source,
    isDemo,
    entries: isSlow ? NO_ENTRIES : before,
    marks,
  });

  return (
    <span ref={row} className="legend-recent">
      <LegendSigns entries={isSlow ? marks.listed : ordered} />
    </span>
  );
}

/** The entries for what the stage draws now. It is the same object until they change. */
function useMarksInView(stage: StageControls): Marks {
  const version = useSyncExternalStore(
    (listener) => stage.subscribe(listener),
    () => stage.lastScene && `${stage.lastScene.sightings?.version} ${stage.lastScene.rings.size}`,
  );

  return useSampled(
    useCallback(
      (state, now) => {
        const scene = version === undefined ? undefined : stage.lastScene;
        // Until the next animation frame, the scene may still be that of the last source.
        const isOwn = state.session && scene?.lookOf === looksOf(state.session.eventLog.kinds);
        const marks = isOwn ? marksInView(state, now, scene) : NO_MARKS;
        return hasLearnerRing(state.cluster) ? withRingNotes(marks) : marks;
      },
      [stage, version],
    ),
    isSame,
  );
}

function withRingNotes({ drawn, listed, needed }: Marks): Marks {
  return {
    drawn: [...drawn, ...RING_NOTES],
    listed: [...listed, ...RING_NOTES],
    needed: [...needed, ...RING_NOTES],
  };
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
  const cluster = useAppStore((state) => state.cluster);
  const { prefix, suffix } = shortNamesOf(cluster);
  const sentence = text.names(prefix, suffix);
  if (sentence === undefined) return null;
  return (
    <bdi className="legend-names ellipsis" dir="ltr" title={sentence}>
      {sentence}
    </bdi>
  );
}

/** The button that undoes dragging and zooming. It shows only after either. */
export function ResetLayout({ stage }: { stage: StageControls }) {
  const isRearranged = useSyncExternalStore(
    (listener) => stage.subscribe(listener),
    () => stage.isRearranged,
  );
  if (!isRearranged) return null;

  return (
    <Button className="legend-toggle reset-layout line" onClick={() => stage.resetLayout()}>
      {pictureText.resetLayout}
    </Button>
  );
}
