/**
 * Renders legend entries, each as a symbol with its text. The row below the graph and the full
 * legend both use it.
 */
import { DataSourceMark, RingSign, VoteMark } from "../../ui/controls/index.ts";
import { KindName } from "../../ui/KindName.tsx";
import { LookSwatch } from "../../ui/KindSwatch.tsx";
import { useAppStore } from "../../ui/page/index.ts";
import { type LegendEntry, SIGNS } from "./legend-entries.ts";

export function LegendSigns({ entries }: { entries: readonly LegendEntry[] }) {
  const hidden = useAppStore((state) => state.hiddenKinds);
  return entries.map((entry) => {
    const { type, text } = entry;
    return (
      <span
        key={`${type === "kind" ? entry.kind : type} ${text}`}
        className={hidden.has(text) ? "legend-kind kind-off" : "legend-kind"}
      >
        <Sign entry={entry} />
        {type === "kind" ? <KindName kind={text} /> : text}
      </span>
    );
  });
}

function Sign({ entry }: { entry: LegendEntry }) {
  if (entry.type === "kind") return <LookSwatch look={entry.kind} />;
  if (entry.type === "vote") return <VoteMark vote={entry.vote} />;
  if (entry.type === "ring") return <RingSign isOfEntry={entry.isOfEntry} />;
  if (entry.type === "current") return <DataSourceMark />;
  if (entry.type === "note") return null;

  const { width, d } = SIGNS[entry.sign];
  return (
    <svg className={`arrow-sign sign-${entry.sign}`} viewBox={`0 0 ${width} 14`} aria-hidden="true">
      {entry.sign === "timer" && <circle cx="7" cy="7" r="5" />}
      <path d={d} />
    </svg>
  );
}
