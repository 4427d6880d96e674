/**
 * A sentence whose names, addresses and commands survive translation, and in which no line ends at
 * the hyphen of a short name such as "host-2". They are inline, so the sentence is translated whole.
 */
import { useAppStore } from "../page/index.ts";
import { writtenNames } from "./short-names.ts";
import { isShortHyphenated, splitVerbatim } from "./verbatim.ts";

export function WholeNames({ text }: { text: string }) {
  const names = useAppStore((state) => writtenNames(state.tableCluster));
  return splitVerbatim(text, names).map(({ text: part, start, type }) =>
    type === "prose" ? (
      part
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
