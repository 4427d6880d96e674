/** Tells a log from other files by its first lines. */
import { FileBlocks } from "./forms/file-blocks.ts";
import { unwrap } from "./wrappers/unwrap.ts";

const LINES = 20;
/** Any year will do: what counts is that there is a time. */
const YEAR = 2000;

/** `beginning`: the first few kilobytes. Most lines of a log have a time. */
export function looksLikeLog(beginning: string): boolean {
  let lines = "";
  const blocks = new FileBlocks({
    isWhole: false,
    onBlock: (block) => {
      lines += block.text(0, block.bytes.length);
    },
    onHeader: () => undefined,
    heldBack: () => "",
  });
  blocks.add(beginning);
  // The records of a document wait for its end.
  if (blocks.isExport) blocks.end();
  const first = lines
    .split("\n")
    .filter((text) => text.trim() !== "")
    .slice(0, LINES)
    .map((text) => unwrap(text, YEAR));
  return (
    first.length > 0 && 2 * first.filter(({ time }) => time !== undefined).length > first.length
  );
}
