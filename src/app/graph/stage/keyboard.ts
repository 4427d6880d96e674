/** The keys of the stage. They work only while the stage itself has the focus. */
import { bindKeys } from "../../keys/key-table.ts";
import { GRAPH_KEYS } from "../../keys/keys.ts";

export interface KeyIntents {
  /** Selects the next node in a direction. */
  selectTowards(dx: number, dy: number): void;
  /** Moves the selected node and pins it. */
  nudge(dx: number, dy: number): void;
  /** Moves the camera, in pixels. */
  pan(byX: number, byY: number): void;
  zoom(factor: number): void;
  fit(): void;
  togglePin(): void;
  inspect(): void;
  deselect(): void;
  /** Selects the first or the last node. */
  selectEnd(last: boolean): void;
}

const ZOOM_STEP = 1.25;
const PAN_PX = 48;

export function listenToKeys(host: HTMLElement, intents: KeyIntents): () => void {
  return bindKeys(host, GRAPH_KEYS, {
    selectTowards: (dx, dy) => intents.selectTowards(dx, dy),
    selectFirst: () => intents.selectEnd(false),
    selectLast: () => intents.selectEnd(true),
    inspect: () => intents.inspect(),
    nudge: (dx, dy) => intents.nudge(dx, dy),
    togglePin: () => intents.togglePin(),
    deselect: () => intents.deselect(),
    pan: (dx, dy) => intents.pan(-dx * PAN_PX, -dy * PAN_PX),
    zoomIn: () => intents.zoom(ZOOM_STEP),
    zoomOut: () => intents.zoom(1 / ZOOM_STEP),
    fit: () => intents.fit(),
  });
}
