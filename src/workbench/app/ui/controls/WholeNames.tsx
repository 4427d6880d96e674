/**
 * Renders a sentence so that the browser's translation leaves its names, addresses and commands
 * alone, and no line breaks at the hyphen of a short name such as "host-2", or within "x = 1".
 * The names are inline spans, so the rest is still translated as one sentence.
 */
import { useAppStore } from "../page/index.ts";
import { writtenNames } from "./short-names.ts";
import { isShortHyphenated, splitVerbatim } from "./verbatim.ts";

export function WholeNames({ text }: { text: string }) {
  const names = useAppStore((state) => writtenNames(state.tableCluster));
  return splitVerbatim(text, names).map(({ text: part, start, type }) =>
    type === "prose" ? (
      part.replaceAll(" = ", "\u00A0=\u00A0")
    ) : (
      <span
        key={start}
        translate={type === "verbatim" ? "no" : undefined}
        style={isShortHyphenated(part) ? { whiteSpace: "nowrap" } : undefined}
      >
        {part}
      </span>
    ),
  );
}
