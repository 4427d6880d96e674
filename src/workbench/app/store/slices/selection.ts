/** What the viewer has selected, hidden or marked in the open source. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { Loop } from "#workbench/core/history/playhead/index.ts";
import type { NodePair } from "#viewer/core/picture/layout/index.ts";
import type { TimeMarker } from "../playhead.ts";
import type { Session } from "../session.ts";
import type { Slice } from "./slice.ts";

interface SelectedLink {
  readonly ends: NodePair;
  /** Only the direction from the first end to the second is meant. */
  readonly isOneWay: boolean;
}

export interface SelectionState {
  /** The selected node's uuid. */
  readonly selected: string | undefined;
  /** The link that the button for cutting acts on. A node and a link are never both selected. */
  readonly selectedLink: SelectedLink | undefined;
  /** Kinds of message that the picture leaves out; they are still received. */
  readonly hiddenKinds: ReadonlySet<string>;
  /** The viewer's own markers and those of a recording, sorted by time. */
  readonly markers: readonly TimeMarker[];
  /** The time range that the viewer has marked on the timeline. */
  readonly timeRange: Loop | undefined;
}

export interface SelectionActions {
  select: (uuid: string | undefined) => void;
  /**
   * Handles a click beside the nodes. It clears the selection, and only if there was none does it
   * select the link that it hit, because links cover most of the room between the nodes.
   */
  clickBesideNodes: (link: SelectedLink | undefined) => void;
  toggleKind: (kind: string) => void;
  /** Hides every other kind; shows all again if they are hidden already. */
  onlyKind: (kind: string) => void;
  addMarker: (marker: TimeMarker) => void;
  removeMarker: (at: Instant) => void;
  setMarkers: (markers: readonly TimeMarker[]) => void;
  markTimeRange: (timeRange: Loop | undefined) => void;
}

export const SELECTION_RESET: SelectionState = {
  selected: undefined,
  selectedLink: undefined,
  hiddenKinds: new Set(),
  markers: [],
  timeRange: undefined,
};

export function hasSelection({ selected, selectedLink }: SelectionState): boolean {
  return selected !== undefined || selectedLink !== undefined;
}

interface Used {
  readonly session: Session | undefined;
}

export const createSelectionSlice: Slice<SelectionState & SelectionActions, Used> = (set, get) => ({
  ...SELECTION_RESET,
  select: (selected) => set({ selected, selectedLink: undefined }),
  clickBesideNodes: (link) =>
    set({ selected: undefined, selectedLink: hasSelection(get()) ? undefined : link }),
  toggleKind(kind) {
    const hiddenKinds = new Set(get().hiddenKinds);
    if (!hiddenKinds.delete(kind)) hiddenKinds.add(kind);
    set({ hiddenKinds });
  },
  onlyKind(kind) {
    const { session, hiddenKinds } = get();
    const kinds = session?.eventLog.kinds;
    if (kinds === undefined) return;
    const all = Array.from({ length: kinds.size }, (_, id) => kinds.textOf(id));
    const others = all.filter((other) => other !== kind);
    const isOnly = !hiddenKinds.has(kind) && others.every((other) => hiddenKinds.has(other));
    set({ hiddenKinds: new Set(isOnly ? [] : others) });
  },
  addMarker(marker) {
    const { markers } = get();
    const index = markers.findLastIndex(({ at }) => at <= marker.at) + 1;
    set({ markers: markers.toSpliced(index, 0, marker) });
  },
  removeMarker: (at) => set({ markers: get().markers.filter((marker) => marker.at !== at) }),
  setMarkers: (markers) => set({ markers }),
  markTimeRange: (timeRange) => set({ timeRange }),
});
