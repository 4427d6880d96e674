/** Finds the files in what was dropped: folders stand for all files in them. */
import type { OpenedFile } from "../../store/index.ts";

/** Must be called while the event is handled: later the browser gives nothing any more. */
export function droppedFiles({ items, files }: DataTransfer): Promise<readonly OpenedFile[]> {
  const entries = Array.from(items, (item) =>
    item.kind === "file" ? item.webkitGetAsEntry() : null,
  ).filter((entry) => entry !== null);
  // Files that a page made, or that were copied, have no entry.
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
    // Browsers give at most a hundred at a time.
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
