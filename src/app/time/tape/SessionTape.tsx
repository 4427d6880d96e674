/** The tape of the open source: who led, and each node's role, over time. A click seeks. */
import { useMemo } from "react";
import { duration } from "../../../core/base/index.ts";
import type { TapeStage } from "./canvas/index.ts";
import { shortcutOf } from "../../keys/key-table.ts";
import { TAPE_KEYS } from "../../keys/lazy-keys.ts";
import { type FormatInstant, type View, instantFormat } from "../../store/index.ts";
import { tapeText } from "../time.text.ts";
import { usePage, useView } from "../../parts/page/index.ts";
import { Button, IconButton } from "../../parts/controls/index.ts";
import { ReadingLine } from "../../parts/reading/ReadingLine.tsx";
import { StretchGrips, StretchTools } from "./StretchTools.tsx";
import { TapePlots } from "./tape-plots.ts";
import { tapeSourceOf } from "./tape-source.ts";
import { usePlots } from "./use-plots.ts";
import { type MountedTapeProps, useTapeStage } from "./use-tape-stage.ts";
import { LoadingBar } from "../../files/drop/index.ts";

interface SessionTapeProps extends Pick<MountedTapeProps, "enqueue" | "onStage"> {
  readonly isFolded: boolean;
}

export function SessionTape(props: SessionTapeProps) {
  const { view } = usePage();
  const session = useView((state) => state.session);
  const format = useView(instantFormat);
  const source = useMemo(
    () => (session === undefined ? undefined : tapeSourceOf(view, session, format)),
    [view, session, format],
  );
  if (session === undefined || source === undefined) return null;
  return <MountedTape {...props} session={session} source={source} format={format} />;
}

/** Dragging with a finger pans the tape instead of marking a stretch. */
const hasFinger = (): boolean => window.matchMedia("(pointer: coarse)").matches;

function MountedTape(props: SessionTapeProps & MountedTapeProps & { format: FormatInstant }) {
  const { format, isFolded } = props;
  const { host, plots, stage, description, grips } = useTapeStage(props);
  const hasPlots = usePlots() && !isFolded;
  const stretch = useView((state) => state.stretch);
  const isSharing = useView((state) => state.isSharing);
  const marked = stretch && stretchText(stretch, format);
  const hint = hasFinger() ? tapeText.fingerHint : tapeText.hint;
  const text = marked && isSharing ? tapeText.toShare(marked) : (marked ?? description);
  return (
    <>
      <ReadingLine
        text={text ?? (isFolded ? "" : hint)}
        tools={stage !== undefined && !isFolded && <ZoomButtons stage={stage} />}
      >
        {stage !== undefined && !isSharing && <StretchTools stage={stage} />}
        <LoadingProgress />
      </ReadingLine>
      <div className="tape">
        <div
          ref={host}
          className="tape-host"
          tabIndex={0}
          role="slider"
          aria-label={tapeText.label}
          // Set when the tape is drawn.
          aria-valuenow={0}
          data-own-keys
        />
        {stage !== undefined && grips !== undefined && (
          <StretchGrips stage={stage} stretch={grips} format={format} />
        )}
      </div>
      {stage !== undefined && hasPlots && (
        <TapePlots ref={plots} onSeek={(at) => stage.seek(at)} onReady={() => stage.redraw()} />
      )}
    </>
  );
}

function stretchText({ from, to }: NonNullable<View["stretch"]>, format: FormatInstant): string {
  return tapeText.stretch(format(from, 1), format(to, 1), duration(to - from));
}

const ZOOM = [
  ["minus", "zoomOut", 0.5],
  ["plus", "zoomIn", 2],
] as const;

function ZoomButtons({ stage }: { stage: TapeStage }) {
  return (
    <div className="line" role="group" aria-label={tapeText.tools}>
      {ZOOM.map(([icon, action, factor]) => (
        <IconButton
          key={action}
          icon={icon}
          label={tapeText[action]}
          keys={shortcutOf(TAPE_KEYS, action)}
          onClick={() => stage.run({ type: "zoom", factor })}
        />
      ))}
      <Button
        className="button quiet"
        title={shortcutOf(TAPE_KEYS, "showAll")}
        onClick={() => stage.run({ type: "all" })}
      >
        {tapeText.showAll}
      </Button>
    </div>
  );
}

/** How much of a recording is loaded, once its beginning is shown. */
function LoadingProgress() {
  const loading = useView((view) => view.loading);
  return loading?.hasFirstPart === true ? <LoadingBar loading={loading} /> : null;
}
