/** The tools below the sequence: key, search, folding, and a menu with everything else. */
import { useStore } from "zustand";
import { MAX_SEARCH_LENGTH } from "#workbench/core/picture/sequence/index.ts";
import { captureText } from "../capture/capture.text.ts";
import { download, mayHoldBackFiles } from "../capture/file-output.ts";
import { shortcutOf } from "#viewer/app/input/key-table.ts";
import { SEQUENCE_KEYS } from "../keys/later-keys.ts";
import { sequenceText } from "./sequence.text.ts";
import { sequenceKeyText } from "./sequence-key.text.ts";
import { MenuButton } from "../ui/MenuButton.tsx";
import type { MenuGroup } from "../ui/MenuList.tsx";
import { usePage } from "../ui/page/index.ts";
import { Button, Icon } from "../ui/controls/index.ts";
import {
  setFolded,
  setOrientation,
  setSearchText,
  useSequenceSettings,
} from "./sequence-settings.ts";
import { ShortKey } from "./SequenceKey.tsx";
import type { MountedSequence } from "./sequence-controller.ts";
import { type SequenceFormat, sequenceSaver } from "./sequence-saver.ts";

const FORMATS: readonly SequenceFormat[] = ["png", "svg"];
const ZOOM_STEP = 1.4;

interface SequenceToolsProps {
  readonly sequence: MountedSequence;
  /** The id of the element that shows the search's error, if there is one. */
  readonly problemId: string | undefined;
  /** The full legend: its element's id, whether it is open, and how to toggle it. */
  readonly legend: { readonly id: string; readonly isOpen: boolean; readonly toggle: () => void };
}

export function SequenceTools({ sequence, problemId, legend }: SequenceToolsProps) {
  const { id, isOpen, toggle } = legend;
  // The menu also opens the legend, because a narrow toolbar hides the legend's button.
  const item = { id: "legend", label: sequenceKeyText.open, isChecked: isOpen, onChoose: toggle };
  const isFolded = useSequenceSettings((settings) => settings.isFolded);

  return (
    <div className="sequence-tools">
      <ShortKey />
      <SearchField problemId={problemId} />
      <label className="sequence-fold line">
        <input type="checkbox" checked={isFolded} onChange={() => setFolded(!isFolded)} />
        {sequenceText.fold}
      </label>
      <Button
        className="sequence-legend"
        aria-expanded={isOpen}
        aria-controls={id}
        onClick={toggle}
      >
        {sequenceKeyText.open}
      </Button>
      <MenuButton
        name={sequenceText.menu}
        title={sequenceText.menu}
        className="icon-button"
        groups={[...useMenu(sequence), { items: [item] }]}
      >
        <Icon name="more" />
      </MenuButton>
    </div>
  );
}

function useMenu(sequence: MountedSequence): readonly MenuGroup[] {
  const { store } = usePage();
  const isFollowing = useStore(sequence.viewState, (state) => state.isFollowing);
  const isAcross = useStore(sequence.viewState, ({ orientation }) => orientation === "across");

  const save = async (format: SequenceFormat): Promise<void> => {
    try {
      const saved = await sequenceSaver.getState().save?.(format, true);
      if (saved === undefined) return;
      download(saved.name, saved.file);
      if (mayHoldBackFiles()) store.getState().showNotice(captureText.mayAsk);
    } catch (reason) {
      // A large PNG may need more memory than the browser has.
      const errorMessage = reason instanceof Error ? reason.message : sequenceText.notSaved;
      store.getState().showError(errorMessage);
    }
  };

  const keysOf = (action: Parameters<typeof shortcutOf<typeof SEQUENCE_KEYS>>[1]): string =>
    shortcutOf(SEQUENCE_KEYS, action);

  return [
    {
      items: [
        {
          id: "follow",
          label: sequenceText.follow,
          keys: keysOf("follow"),
          isChecked: isFollowing,
          onChoose: () => sequence.follow(),
        },
        {
          id: "in",
          label: sequenceText.zoomIn,
          keys: keysOf("zoomIn"),
          onChoose: () => sequence.zoomBy(ZOOM_STEP),
        },
        {
          id: "out",
          label: sequenceText.zoomOut,
          keys: keysOf("zoomOut"),
          onChoose: () => sequence.zoomBy(1 / ZOOM_STEP),
        },
        {
          id: "all",
          label: sequenceText.showAll,
          keys: keysOf("showAll"),
          onChoose: () => sequence.showAll(),
        },
      ],
    },
    {
      items: (["down", "across"] as const).map((orientation) => ({
        id: orientation,
        label: sequenceText[orientation],
        isChecked: isAcross === (orientation === "across"),
        onChoose: () => setOrientation(orientation),
      })),
    },
    {
      items: FORMATS.map((format) => ({
        id: format,
        label: sequenceText.save(format.toUpperCase()),
        onChoose: () => void save(format),
      })),
    },
  ];
}

function SearchField({ problemId }: { problemId: string | undefined }) {
  const text = useSequenceSettings((settings) => settings.searchText);
  return (
    <div className="sequence-search">
      <Icon name="search" />
      <input
        type="search"
        className="field"
        aria-label={sequenceText.search}
        aria-describedby={problemId}
        aria-invalid={problemId !== undefined}
        placeholder={sequenceText.searchShort}
        title={sequenceText.searchExample}
        spellCheck={false}
        autoComplete="off"
        maxLength={MAX_SEARCH_LENGTH}
        value={text}
        onChange={(event) => setSearchText(event.target.value)}
      />
    </div>
  );
}
