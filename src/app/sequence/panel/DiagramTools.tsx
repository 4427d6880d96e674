/** The tools below the diagram: key, search, folding, and a menu with everything else. */
import { useStore } from "zustand";
import { MAX_SEARCH_LENGTH } from "../../../core/picture/diagram/index.ts";
import { download } from "../../capture/recorder/index.ts";
import { shortcutOf } from "../../keys/key-table.ts";
import { DIAGRAM_KEYS } from "../../keys/lazy-keys.ts";
import { diagramKeyText, diagramText } from "../diagram.text.ts";
import { MenuButton } from "../../parts/menu/MenuButton.tsx";
import type { MenuGroup } from "../../parts/menu/MenuList.tsx";
import { usePage } from "../../parts/page/index.ts";
import { Button, Icon } from "../../parts/controls/index.ts";
import {
  setFolded,
  setOrientation,
  setSearchText,
  useDiagramSettings,
} from "./diagram-settings.ts";
import { ShortKey } from "./DiagramKey.tsx";
import type { MountedDiagram } from "./diagram-controller.ts";
import { type DiagramFormat, diagramSaver } from "./diagram-saver.ts";

const FORMATS: readonly DiagramFormat[] = ["png", "svg"];
const ZOOM_STEP = 1.4;

interface DiagramToolsProps {
  readonly diagram: MountedDiagram;
  /** The element that says what is wrong with the search. */
  readonly problemId: string | undefined;
  /** The element of the full legend. */
  readonly legend: { readonly id: string; readonly isOpen: boolean; readonly toggle: () => void };
}

export function DiagramTools({ diagram, problemId, legend }: DiagramToolsProps) {
  const { id, isOpen, toggle } = legend;
  // A narrow line has no room for the legend's button.
  const item = { id: "legend", label: diagramKeyText.open, isChecked: isOpen, onChoose: toggle };
  const isFolded = useDiagramSettings((settings) => settings.isFolded);
  return (
    <div className="diagram-tools">
      <ShortKey />
      <SearchField problemId={problemId} />
      <label className="diagram-fold line">
        <input type="checkbox" checked={isFolded} onChange={() => setFolded(!isFolded)} />
        {diagramText.fold}
      </label>
      <Button className="diagram-legend" aria-expanded={isOpen} aria-controls={id} onClick={toggle}>
        {diagramKeyText.open}
      </Button>
      <MenuButton
        name={diagramText.menu}
        title={diagramText.menu}
        className="icon-button"
        groups={[...useMenu(diagram), { items: [item] }]}
      >
        <Icon name="more" />
      </MenuButton>
    </div>
  );
}

function useMenu(diagram: MountedDiagram): readonly MenuGroup[] {
  const { view } = usePage();
  const isFollowing = useStore(diagram.viewState, (state) => state.isFollowing);
  const isAcross = useStore(diagram.viewState, ({ orientation }) => orientation === "across");
  const save = async (format: DiagramFormat): Promise<void> => {
    try {
      const saved = await diagramSaver.getState().save?.(format);
      if (saved !== undefined) download(saved.name, saved.file);
    } catch (reason) {
      // A large PNG may need more memory than the browser has.
      const complaint = reason instanceof Error ? reason.message : diagramText.notSaved;
      view.setState({ complaint });
    }
  };
  const keysOf = (action: Parameters<typeof shortcutOf<typeof DIAGRAM_KEYS>>[1]): string =>
    shortcutOf(DIAGRAM_KEYS, action);
  return [
    {
      items: [
        {
          id: "follow",
          label: diagramText.follow,
          keys: keysOf("follow"),
          isChecked: isFollowing,
          onChoose: () => diagram.follow(),
        },
        {
          id: "in",
          label: diagramText.zoomIn,
          keys: keysOf("zoomIn"),
          onChoose: () => diagram.zoomBy(ZOOM_STEP),
        },
        {
          id: "out",
          label: diagramText.zoomOut,
          keys: keysOf("zoomOut"),
          onChoose: () => diagram.zoomBy(1 / ZOOM_STEP),
        },
        {
          id: "all",
          label: diagramText.showAll,
          keys: keysOf("showAll"),
          onChoose: () => diagram.showAll(),
        },
      ],
    },
    {
      items: (["down", "across"] as const).map((orientation) => ({
        id: orientation,
        label: diagramText[orientation],
        isChecked: isAcross === (orientation === "across"),
        onChoose: () => setOrientation(orientation),
      })),
    },
    {
      items: FORMATS.map((format) => ({
        id: format,
        label: diagramText.save(format.toUpperCase()),
        onChoose: () => void save(format),
      })),
    },
  ];
}

function SearchField({ problemId }: { problemId: string | undefined }) {
  const text = useDiagramSettings((settings) => settings.searchText);
  return (
    <div className="diagram-search">
      <Icon name="search" />
      <input
        type="search"
        className="field"
        aria-label={diagramText.search}
        aria-describedby={problemId}
        aria-invalid={problemId !== undefined}
        placeholder={diagramText.searchShort}
        title={diagramText.searchExample}
        spellCheck={false}
        autoComplete="off"
        maxLength={MAX_SEARCH_LENGTH}
        value={text}
        onChange={(event) => setSearchText(event.target.value)}
      />
    </div>
  );
}
