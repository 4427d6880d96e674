/** The picture of the cluster, with its legend. */
import type { ReactNode } from "react";
import { useReportShown } from "../demo/use-report-shown.ts";
import { pictureText } from "./picture.text.ts";
import { usePage, useAppStore, useConnection } from "../ui/page/index.ts";
import { useConnectionFailure } from "../ui/use-status-line.ts";
import { MarkedText } from "../ui/controls/index.ts";
import { LegendRow, ResetLayout } from "./legend/LegendRow.tsx";
import { NodeTip } from "./NodeTip.tsx";
import { RingTexts } from "./RingTexts.tsx";
import { Graph, type GraphModel, type Stage } from "#viewer/app/graph/index.ts";
import { useKeyHint } from "./use-key-hint.ts";
import { useSelectionText } from "./use-selection-text.ts";

export function StageView(props: {
  graph: GraphModel;
  stage: Stage | undefined;
  onStage: (stage: Stage | undefined) => void;
  /** Shown instead of an empty graph when the connection has failed. */
  connectionAdvice: ReactNode;
  /** Overlays on the graph. */
  children?: ReactNode;
}) {
  const { graph, onStage, stage } = props;
  const stageOnly = useAppStore((state) => state.stageOnly);
  const keyHint = useKeyHint();
  useReportShown();

  return (
    <div className="stage">
      <Graph
        id="graph"
        aria-roledescription="graph"
        aria-label={pictureText.name}
        {...keyHint}
        model={graph}
        onMounted={onStage}
      >
        <MarkedText text={pictureText.keys} as="kbd" />
      </Graph>
      <SelectionAnnouncement />
      {stage !== undefined && <NodeTip stage={stage} />}
      {stage !== undefined && <RingTexts stage={stage} />}
      <EmptyNote connectionAdvice={props.connectionAdvice} />
      {props.children}
      {stageOnly && stage !== undefined && <ResetLayout stage={stage} />}
      {!stageOnly && stage !== undefined && <LegendRow stage={stage} />}
    </div>
  );
}

function SelectionAnnouncement() {
  const text = useSelectionText(usePage().store);
  return (
    <p className="hidden" role="status" aria-label={pictureText.selection}>
      {text}
    </p>
  );
}

/** A note in place of the picture while there is no node to draw. */
function EmptyNote({ connectionAdvice }: { connectionAdvice: ReactNode }) {
  const isEmpty = useAppStore((appState) => appState.cluster.nodes.size === 0);
  const isDescribed = useAppStore((appState) => appState.cluster.isDescribed);
  const { state, sentence, advice } = useConnection();
  const isRetrying = useConnectionFailure() !== undefined;
  if (!isEmpty) return null;

  if (!isRetrying && (state === "connecting" || state === "playing")) {
    return <Note title={sentence} text={advice} />;
  }

  if (state !== "live" && state !== "quiet") return connectionAdvice;
  return <Note {...(isDescribed ? pictureText.noNodes : pictureText.notDescribed)} />;
}

function Note({ title, text }: { title: string; text: string }) {
  return (
    <div className="empty-note muted wrap">
      <p className="empty-title">{title}</p>
      {text !== "" && <p>{text}</p>}
    </div>
  );
}
