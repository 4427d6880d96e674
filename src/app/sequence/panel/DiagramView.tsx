/** The sequence diagram: a line for each node, an arrow for each message, and the search. */
import { useCallback, useEffect, useId, useState } from "react";
import { useStore } from "zustand";
import { EMPTY_SEARCH, parseSearch } from "../../../core/picture/diagram/index.ts";
import { diagramText } from "../diagram.text.ts";
import { usePage, useReturnFocus, useView } from "../../parts/page/index.ts";
import { Canvas } from "../../parts/controls/index.ts";
import { setPointed } from "../../parts/reading/reading-line.ts";
import { useDiagramSettings } from "./diagram-settings.ts";
import { DiagramFoot } from "./DiagramFoot.tsx";
import { passFocusOn } from "../../parts/lazy/pass-focus-on.ts";
import { DiagramKey } from "./DiagramKey.tsx";
import { DiagramTools } from "./DiagramTools.tsx";
import { MountedDiagram } from "./diagram-controller.ts";
import {
  type DiagramSaver,
  type DiagramFile,
  type DiagramFormat,
  diagramSaver,
} from "./diagram-saver.ts";
import { DiagramPainter, diagramSvg, rowsSvg } from "../canvas/index.ts";
import { canvasAsPng, sessionTitle } from "../../share/files/index.ts";
import type { Session } from "../../store/index.ts";
import { addStyles } from "../../parts/lazy/lazy-styles.ts";
import css from "./diagram-view.css?inline";

addStyles(css);

const ASKS_FOR_TERM = /(?:^|\s)-?term:/iu;

export function DiagramView() {
  const { view, actions } = usePage();
  const [diagram, setDiagram] = useState<MountedDiagram | undefined>(undefined);
  const stageOnly = useView((state) => state.stageOnly);
  const mount = useCallback(
    (host: HTMLElement) => new MountedDiagram(host, view, actions),
    [view, actions],
  );
  useEffect(() => {
    if (diagram === undefined) return undefined;
    const save: DiagramSaver = (format) => diagramFile(diagram, view.getState().session, format);
    diagramSaver.setState({ save });
    return () => diagramSaver.setState({ save: undefined });
  }, [diagram, view]);
  return (
    <section className="diagram" aria-label={diagramText.label}>
      <div className="diagram-place">
        <Canvas
          id="diagram"
          className="diagram-host"
          aria-roledescription={diagramText.canvasRole}
          aria-label={diagramText.canvas}
          mount={mount}
          onMounted={setDiagram}
          onFocus={({ target }) => {
            if (target.matches(":focus-visible")) setPointed(view, "diagram", diagramText.keys);
          }}
          onBlur={() => setPointed(view, "diagram", undefined)}
        >
          {diagramText.keys}
        </Canvas>
      </div>
      {diagram !== undefined && <Surroundings diagram={diagram} isBare={stageOnly} />}
    </section>
  );
}

/** `isBare`: only the picture is shown. */
function Surroundings({ diagram, isBare }: { diagram: MountedDiagram; isBare: boolean }) {
  const [isLegendOpen, setLegendOpen] = useState(false);
  useReturnFocus(isLegendOpen, passFocusOn);
  const legend = { id: useId(), isOpen: isLegendOpen, toggle: () => setLegendOpen(!isLegendOpen) };
  const problemId = useId();
  const text = useProblem(diagram);
  const problem = text === undefined ? undefined : { id: problemId, text };
  return (
    <>
      {!isBare && <DiagramTools diagram={diagram} problemId={problem?.id} legend={legend} />}
      {!isBare && isLegendOpen && <DiagramKey id={legend.id} onClose={legend.toggle} />}
      <DiagramFoot diagram={diagram} problem={problem} isBare={isBare} />
      <SelectedMessageAnnouncement diagram={diagram} />
    </>
  );
}

/** Passes a valid search on to the diagram, and returns the error of an invalid one. */
function useProblem(diagram: MountedDiagram): string | undefined {
  const text = useDiagramSettings((settings) => settings.searchText);
  const hasTerms = useStore(diagram.viewState, (state) => state.hasTerms);
  const parsed = text.trim() === "" ? undefined : parseSearch(text);
  useEffect(() => {
    const search = parseSearch(text);
    if (text.trim() === "") diagram.setSearch(EMPTY_SEARCH);
    else if (search.ok) diagram.setSearch(search.value);
  }, [diagram, text]);
  if (parsed?.ok === false) return parsed.error;
  return ASKS_FOR_TERM.test(text) && !hasTerms ? diagramText.noTerms : undefined;
}

/** Reads the selected message aloud, which a canvas can't. */
function SelectedMessageAnnouncement({ diagram }: { diagram: MountedDiagram }) {
  const text = useStore(diagram.viewState, ({ selected }) => selected?.text ?? "");
  return (
    <p className="hidden" role="status">
      {text}
    </p>
  );
}

/** Pixels of the PNG per CSS pixel. */
const PIXEL_RATIO = 2;

/** Draws the diagram as a file. Undefined while no source is open; rejects if memory runs out. */
async function diagramFile(
  diagram: MountedDiagram,
  session: Session | undefined,
  format: DiagramFormat,
): Promise<DiagramFile | undefined> {
  const picture = diagram.picture();
  if (session === undefined || picture === undefined) return undefined;
  const { composer, input, rows, style } = picture;
  if (format === "svg") {
    const title = diagramText.fileTitle(sessionTitle(session));
    const svg = rows
      ? rowsSvg(rows.scene, style, title)
      : diagramSvg(composer.compose(input), style, title);
    return { name: "raftglass-diagram.svg", file: new Blob([svg], { type: "image/svg+xml" }) };
  }
  const canvas = document.createElement("canvas");
  // The first frame of a new painter is complete: it has no older one to stretch.
  const painter = new DiagramPainter(canvas, composer);
  painter.resize(input.size.width, input.size.height, PIXEL_RATIO);
  if (rows) painter.paintRows(rows.scene, style);
  else painter.paint(input, style);
  return { name: "raftglass-diagram.png", file: await canvasAsPng(canvas) };
}
