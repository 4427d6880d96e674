/**
 * The status line below the sequence diagram. It shows the selected message, or else a count of the
 * messages in view and any error in the search.
 */
import { useStore } from "zustand";
import { quotedForSearch } from "#workbench/core/picture/sequence/index.ts";
import { sequenceText } from "./sequence.text.ts";
import { pageText } from "../ui/page.text.ts";
import { KindSwatch } from "../ui/KindSwatch.tsx";
import { useLogLine } from "../ui/LogTime.tsx";
import { usePage, useAppStore } from "../ui/page/index.ts";
import { Button, IconButton } from "../ui/controls/index.ts";
import type { MountedSequence } from "./sequence-controller.ts";
import { setSearchText } from "./sequence-settings.ts";

interface SequenceFootProps {
  readonly sequence: MountedSequence;
  readonly problem: { readonly id: string; readonly text: string } | undefined;
  /** Whether the page shows only the picture. The line then appears only for a selected message. */
  readonly isBare: boolean;
}

export function SequenceFoot(props: SequenceFootProps) {
  const { sequence, isBare } = props;
  const isSelected = useStore(sequence.viewState, ({ selected }) => selected !== undefined);
  if (isBare && !isSelected) return null;
  return (
    <div className="sequence-foot line muted small">
      {isSelected ? <SelectedMessage sequence={sequence} /> : <Caption {...props} />}
    </div>
  );
}

function Caption({ sequence, problem }: SequenceFootProps) {
  const { events, leftOut, span, laneCount, lanesInView } = useStore(sequence.viewState);
  const hidden = useAppStore((state) => state.hiddenKinds.size);
  const isPast = useAppStore((state) => state.time !== undefined);
  const isReplay = useAppStore((state) => state.slowMotion !== undefined);
  const caption = <p className="ellipsis">{sequenceText.caption(events, span, leftOut, hidden)}</p>;
  if (problem !== undefined) {
    return (
      <>
        {caption}
        <p id={problem.id} className="problem ellipsis" title={problem.text} role="status">
          {problem.text}
        </p>
      </>
    );
  }

  return (
    <>
      {!isReplay && caption}
      {lanesInView < laneCount && (
        <p className="ellipsis">{sequenceText.lanesInView(lanesInView, laneCount)}</p>
      )}
      {isPast && !isReplay && <p className="ellipsis">{sequenceText.afterThisMoment}</p>}
    </>
  );
}

function SelectedMessage({ sequence }: { sequence: MountedSequence }) {
  const { actions } = usePage();
  const selected = useStore(sequence.viewState, (state) => state.selected);
  const showLine = useLogLine();
  if (selected === undefined) return null;

  const { at, source, target, kind, from, repeats, text } = selected;
  return (
    <section className="sequence-selected line" aria-label={sequenceText.selected}>
      <KindSwatch kind={kind} />
      <p className="ellipsis" title={text}>
        <bdi>{text}</bdi>
      </p>
      {showLine !== undefined && (
        <Button onClick={() => showLine({ at, node: source, target })}>
          {pageText.showLogLine}
        </Button>
      )}
      <Button onClick={() => actions.seek(at)}>{sequenceText.seek}</Button>
      {repeats > 1 && (
        <Button onClick={() => sequence.zoomTo(selected)}>
          {sequenceText.showRepeats(repeats)}
        </Button>
      )}
      <Button
        onClick={() => setSearchText(`kind:${quotedForSearch(kind)} from:${quotedForSearch(from)}`)}
      >
        {sequenceText.findSimilar}
      </Button>
      <IconButton
        icon="close"
        label={sequenceText.deselect}
        onClick={() => sequence.select(undefined)}
      />
    </section>
  );
}
