/** Tells a log from other files by its first lines. */
import { FileBlocks } from "./forms/file-blocks.ts";
import { SYSTEMS, factsIn } from "./systems/index.ts";
import { unwrap } from "./wrappers/unwrap.ts";

const LINES = 20;
/** An arbitrary year for parsing. Here it only matters whether a line has a timestamp. */
const YEAR = 2000;

/** Whether most of a file's first lines have a timestamp. `beginning` is a few kilobytes long. */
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
  // An export's records are buffered until its end, so flush them.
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

/** Whether the line is a statement that one of the supported systems logs. */
export function isKnownLogLine(line: string): boolean {
  return factsIn(unwrap(line, YEAR), SYSTEMS)?.facts !== undefined;
}
