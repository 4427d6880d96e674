/** Opens files that are dropped on the page, and what is pasted while no field has the focus. */
import { useLayoutEffect, useRef, useState } from "react";
import type { OpenedFile } from "../store/index.ts";
import { openFileText } from "./open-file.text.ts";
import { Icon } from "../ui/controls/index.ts";
import { type PageContextValue, usePage } from "../ui/page/index.ts";

/**
 * Opens dropped or pasted data. In a side-by-side comparison the data becomes the second recording,
 * or is refused if there are two already.
 */
function open(
  { store, actions }: PageContextValue,
  title: string,
  data: readonly OpenedFile[],
): void {
  const [, second] = store.getState().sideBySide?.panes ?? [];
  if (second === undefined) {
    void actions.openRecording(title, data);
  } else if (second.store.getState().session === undefined) {
    void second.actions.openRecording(title, data);
  } else {
    second.actions.showError(openFileText.noThird);
  }
}

export function DropTarget() {
  const [isOver, setOver] = useState(false);
  // The number of nested elements that the drag is in. `dragenter` on a child fires before
  // `dragleave` on its parent, so 0 means that the drag has left the page.
  const depth = useRef(0);
  const page = usePage();

  // It listens before the page is painted, since a drop that nobody takes replaces the page.
  useLayoutEffect(() => {
    const move = (by: number) => (event: DragEvent) => {
      if (event.dataTransfer?.types.includes("Files") !== true) return;
      depth.current = Math.max(0, depth.current + by);
      setOver(depth.current > 0);
    };

    // Stop the browser from opening a dropped file itself, but let text be dragged into a field.
    const allowDrop = (event: DragEvent): void => {
      const hasFiles = event.dataTransfer?.types.includes("Files") === true;
      if (hasFiles || !isField(event.target)) event.preventDefault();
    };

    const openFiles = (files: readonly OpenedFile[]): void => {
      const [first] = files;
      if (first !== undefined) {
        open(page, openFileText.titleOf(first.name, files.length), files);
      } else {
        page.actions.showError(openFileText.emptyFolder);
      }
    };

    const drop = (event: DragEvent): void => {
      allowDrop(event);
      depth.current = 0;
      setOver(false);
      const { dataTransfer } = event;
      if (dataTransfer?.types.includes("Files") !== true) return;
      droppedFiles(dataTransfer).then(openFiles, () =>
        page.actions.showError(openFileText.unreadableFolder),
      );
    };

    const paste = ({ target, clipboardData }: ClipboardEvent): void => {
      if (isField(target)) return;
      const text = clipboardData?.getData("text/plain") ?? "";
      const files = openedFiles(clipboardData?.files ?? []);
      if (files.length > 0) {
        openFiles(files);
      } else if (text.trim() !== "") {
        const name = openFileText.pastedTitle;
        open(page, name, [{ name, data: new Blob([text]) }]);
      }
    };

    const listening = new AbortController();
    const { signal } = listening;
    document.addEventListener("dragenter", move(1), { signal });
    document.addEventListener("dragleave", move(-1), { signal });
    document.addEventListener("dragover", allowDrop, { signal });
    document.addEventListener("drop", drop, { signal });
    document.addEventListener("paste", paste, { signal });

    return () => listening.abort();
  }, [page]);

  if (!isOver) return null;
  return (
    <div className="drop" aria-hidden="true">
      <p>
        <Icon name="file" />
        {openFileText.drop}
      </p>
    </div>
  );
}

function isField(target: EventTarget | null): boolean {
  return (
    target instanceof Element &&
    target.closest("input, textarea, select, dialog:not(.side-dialog)") !== null
  );
}

/**
 * Lists the dropped files, including those inside dropped folders. Call it during the drop event:
 * afterwards the browser denies access to them.
 */
function droppedFiles({ items, files }: DataTransfer): Promise<readonly OpenedFile[]> {
  const entries = Array.from(items, (item) =>
    item.kind === "file" ? item.webkitGetAsEntry() : null,
  ).filter((entry) => entry !== null);
  // Files that a script created, or that were copied, have no file system entry.
  if (entries.length === 0) return Promise.resolve(openedFiles(files));
  return Promise.all(entries.map(filesIn)).then((found) => found.flat());
}

export function openedFiles(files: Iterable<File>): readonly OpenedFile[] {
  return Array.from(files, (file) => ({ name: file.webkitRelativePath || file.name, data: file }));
}

async function filesIn(entry: FileSystemEntry): Promise<readonly OpenedFile[]> {
  if (isFile(entry)) {
    const data = await new Promise<File>((resolve, reject) => entry.file(resolve, reject));
    return [{ name: entry.fullPath.replace(/^\//, ""), data }];
  }

  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const found: OpenedFile[] = [];
  for (;;) {
    // `readEntries` returns at most a hundred entries at a time, so repeat until it returns none.
    const some = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (some.length === 0) return found;
    for (const each of some) found.push(...(await filesIn(each)));
  }
}

function isFile(entry: FileSystemEntry): entry is FileSystemFileEntry {
  return entry.isFile;
}
