/** Draws the diagram as an SVG or PNG file. */
import { DiagramPainter, diagramSvg } from "../canvas/index.ts";
import { canvasAsPng, sessionTitle } from "../../share/files/index.ts";
import type { Session } from "../../store/index.ts";
import { diagramText } from "../diagram.text.ts";
import type { MountedDiagram } from "./diagram-controller.ts";
import type { DiagramFile, DiagramFormat } from "./diagram-saver.ts";

/** Pixels of the PNG per CSS pixel. */
const PIXEL_RATIO = 2;

/** Undefined while no source is open. Rejects when there is no memory for so large a PNG. */
export async function diagramFile(
  diagram: MountedDiagram,
  session: Session | undefined,
  format: DiagramFormat,
): Promise<DiagramFile | undefined> {
  const picture = diagram.picture();
  if (session === undefined || picture === undefined) return undefined;
  const { composer, input, style } = picture;
  if (format === "svg") {
    const title = diagramText.fileTitle(sessionTitle(session));
    const svg = diagramSvg(composer.compose(input), style, title);
    return { name: "raftglass-diagram.svg", file: new Blob([svg], { type: "image/svg+xml" }) };
  }
  const canvas = document.createElement("canvas");
  // The first frame of a new painter is complete: it has no older one to stretch.
  const painter = new DiagramPainter(canvas, composer);
  painter.resize(input.size.width, input.size.height, PIXEL_RATIO);
  painter.paint(input, style);
  return { name: "raftglass-diagram.png", file: await canvasAsPng(canvas) };
}
