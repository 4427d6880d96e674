/** Beside the tools: the selected message, or else what is in view and any error in the search. */
import { useStore } from "zustand";
import { quoted } from "../../../core/picture/diagram/index.ts";
import { diagramText } from "../diagram.text.ts";
import { pageText } from "../../parts/page.text.ts";
import { KindSwatch } from "../../parts/kinds/KindSwatch.tsx";
import { useLogLine } from "../../logs/time/LogTime.tsx";
import { usePage, useView } from "../../parts/page/index.ts";
import { Button, IconButton } from "../../parts/controls/index.ts";
import type { MountedDiagram } from "./diagram-controller.ts";
import { setSearchText } from "./diagram-settings.ts";

interface DiagramFootProps {
  readonly diagram: MountedDiagram;
  readonly problem: { readonly id: string; readonly text: string } | undefined;
  /** Only the picture and the selected message are shown. */
  readonly isBare: boolean;
}

export function DiagramFoot(props: DiagramFootProps) {
  const { diagram, isBare } = props;
  const isSelected = useStore(diagram.viewState, ({ selected }) => selected !== undefined);
  if (isBare && !isSelected) return null;
  return (
    <div className="diagram-foot line muted small">
      {isSelected ? <SelectedMessage diagram={diagram} /> : <Caption {...props} />}
    </div>
  );
}

function Caption({ diagram, problem }: DiagramFootProps) {
  const { events, leftOut, span, laneCount, lanesInView } = useStore(diagram.viewState);
  const hidden = useView((view) => view.hiddenKinds.size);
  const isPast = useView((view) => view.time !== undefined);
  const isReplay = useView((view) => view.slowMotion !== undefined);
  const caption = <p className="ellipsis">{diagramText.caption(events, span, leftOut, hidden)}</p>;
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
        <p className="ellipsis">{diagramText.lanesInView(lanesInView, laneCount)}</p>
      )}
      {isPast && !isReplay && <p className="ellipsis">{diagramText.afterThisMoment}</p>}
    </>
  );
}

function SelectedMessage({ diagram }: { diagram: MountedDiagram }) {
  const { actions } = usePage();
  const selected = useStore(diagram.viewState, (state) => state.selected);
  const showLine = useLogLine();
  if (selected === undefined) return null;
  const { at, source, target, kind, from, repeats, text } = selected;
  return (
    <section className="diagram-selected line" aria-label={diagramText.selected}>
      <KindSwatch kind={kind} />
      <p className="ellipsis" title={text}>
        <bdi>{text}</bdi>
      </p>
      {showLine !== undefined && (
        <Button onClick={() => showLine({ at, node: source, target })}>
          {pageText.showLogLine}
        </Button>
      )}
      <Button onClick={() => void actions.seek(at)}>{diagramText.seek}</Button>
      {repeats > 1 && (
        <Button onClick={() => diagram.zoomTo(selected)}>{diagramText.showRepeats(repeats)}</Button>
      )}
      <Button onClick={() => setSearchText(`kind:${quoted(kind)} from:${quoted(from)}`)}>
        {diagramText.findSimilar}
      </Button>
      <IconButton
        icon="close"
        label={diagramText.deselect}
        onClick={() => diagram.select(undefined)}
      />
    </section>
  );
}
