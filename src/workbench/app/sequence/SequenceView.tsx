/** The sequence diagram: a line for each node, an arrow for each message, and the search. */
import { useCallback, useEffect, useId, useState } from "react";
import { useStore } from "zustand";
import { EMPTY_SEARCH, parseSearch } from "#workbench/core/picture/sequence/index.ts";
import { sequenceText } from "./sequence.text.ts";
import { usePage, useReturnFocus, useAppStore } from "../ui/page/index.ts";
import { Canvas } from "#viewer/app/graph/Canvas.tsx";
import { useSequenceSettings } from "./sequence-settings.ts";
import { SequenceFoot } from "./SequenceFoot.tsx";
import { passFocusOn } from "../ui/pass-focus-on.ts";
import { SequenceKey } from "./SequenceKey.tsx";
import { SequenceTools } from "./SequenceTools.tsx";
import { MountedSequence } from "./sequence-controller.ts";
import {
  type SequenceSaver,
  type SequenceFile,
  type SequenceFormat,
  offerSequenceSaver,
} from "./sequence-saver.ts";
import { SequencePainter, sequenceSvg, rowsSvg } from "./canvas/index.ts";
import { canvasAsPng } from "#viewer/app/paint/index.ts";
import { sessionTitle } from "../store/session-title.ts";
import type { Session } from "../store/index.ts";
import "./sequence-view.css";

const ASKS_FOR_TERM = /(?:^|\s)-?term:/iu;

export function SequenceView() {
  const { store, actions } = usePage();
  const [sequence, setSequence] = useState<MountedSequence | undefined>(undefined);
  const stageOnly = useAppStore((state) => state.stageOnly);

  const mount = useCallback(
    (host: HTMLElement) => new MountedSequence(host, store, actions),
    [store, actions],
  );

  useEffect(() => {
    if (sequence === undefined) return undefined;
    const save: SequenceSaver = (format, keepsTexts) =>
      sequenceFile(sequence, store.getState().session, format, keepsTexts);
    return offerSequenceSaver(save);
  }, [sequence, store]);

  return (
    <section className="sequence" aria-label={sequenceText.label}>
      <div className="sequence-place">
        <Canvas
          id="sequence"
          className="sequence-host"
          aria-roledescription={sequenceText.canvasRole}
          aria-label={sequenceText.canvas}
          mount={mount}
          onMounted={setSequence}
          onFocus={({ target }) => {
            if (target.matches(":focus-visible")) {
              store.getState().setHint("sequence", sequenceText.keys);
            }
          }}
          onBlur={() => store.getState().setHint("sequence", undefined)}
        >
          {sequenceText.keys}
        </Canvas>
      </div>
      {sequence !== undefined && <Surroundings sequence={sequence} isBare={stageOnly} />}
    </section>
  );
}

/**
 * Everything around the canvas: toolbar, legend and status line. With `isBare`, the page shows only
 * the picture, so the toolbar and the legend are left out.
 */
function Surroundings({ sequence, isBare }: { sequence: MountedSequence; isBare: boolean }) {
  const [isLegendOpen, setLegendOpen] = useState(false);
  useReturnFocus(isLegendOpen, passFocusOn);
  const legend = { id: useId(), isOpen: isLegendOpen, toggle: () => setLegendOpen(!isLegendOpen) };
  const problemId = useId();
  const text = useProblem(sequence);
  const problem = text === undefined ? undefined : { id: problemId, text };

  return (
    <>
      {!isBare && <SequenceTools sequence={sequence} problemId={problem?.id} legend={legend} />}
      {!isBare && isLegendOpen && <SequenceKey id={legend.id} onClose={legend.toggle} />}
      <SequenceFoot sequence={sequence} problem={problem} isBare={isBare} />
      <SelectedMessageAnnouncement sequence={sequence} />
    </>
  );
}

/** Passes a valid search on to the sequence, and returns the error of an invalid one. */
function useProblem(sequence: MountedSequence): string | undefined {
  const text = useSequenceSettings((settings) => settings.searchText);
  const hasTerms = useStore(sequence.viewState, (state) => state.hasTerms);
  const parsed = text.trim() === "" ? undefined : parseSearch(text);

  useEffect(() => {
    const search = parseSearch(text);
    if (text.trim() === "") {
      sequence.setSearch(EMPTY_SEARCH);
    } else if (search.ok) {
      sequence.setSearch(search.value);
    }
  }, [sequence, text]);

  if (parsed?.ok === false) return parsed.error;
  return ASKS_FOR_TERM.test(text) && !hasTerms ? sequenceText.noTerms : undefined;
}

/** Announces the selected message to screen readers, which can't read the canvas. */
function SelectedMessageAnnouncement({ sequence }: { sequence: MountedSequence }) {
  const text = useStore(sequence.viewState, ({ selected }) => selected?.text ?? "");
  return (
    <p className="hidden" role="status">
      {text}
    </p>
  );
}

/** Pixels of the PNG per CSS pixel. */
const PIXEL_RATIO = 2;

/** Draws the sequence as a file. Undefined while no source is open; rejects if memory runs out. */
async function sequenceFile(
  sequence: MountedSequence,
  session: Session | undefined,
  format: SequenceFormat,
  keepsTexts: boolean,
): Promise<SequenceFile | undefined> {
  const picture = sequence.picture(keepsTexts);
  if (session === undefined || picture === undefined) return undefined;

  const { composer, input, rows, style } = picture;
  if (format === "svg") {
    const title = sequenceText.fileTitle(sessionTitle(session));
    const svg = rows
      ? rowsSvg(rows.scene, style, title)
      : sequenceSvg(composer.compose(input), style, title);
    return { name: "raftglass-diagram.svg", file: new Blob([svg], { type: "image/svg+xml" }) };
  }

  const canvas = document.createElement("canvas");
  // Use a new painter: it has no cached images to stretch, so its first frame is sharp.
  const painter = new SequencePainter(canvas, composer);
  painter.resize(input.size.width, input.size.height, PIXEL_RATIO);

  if (rows) {
    painter.paintRows(rows.scene, style);
  } else {
    painter.paint(input, style);
  }

  return { name: "raftglass-diagram.png", file: await canvasAsPng(canvas) };
}
