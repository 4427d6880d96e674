/** The legend: kinds of message, which can be hidden, and statuses of nodes. */
import { useCallback } from "react";
import { PanelCover } from "../../ui/PanelCover.tsx";
import { NODE_STATUSES, statusText } from "#viewer/core/picture/theme/index.ts";
import { pictureText } from "../picture.text.ts";
import { useActions, useAppStore, formatNumber, useEventLogValue } from "../../ui/page/index.ts";
import { KindName, kindLabel } from "../../ui/KindName.tsx";
import { KindSwatch } from "../../ui/KindSwatch.tsx";
import { Button, DataSourceMark, StatusGlyph } from "../../ui/controls/index.ts";
import { VOTE_ENTRIES, noteEntry, signEntry } from "./legend-entries.ts";
import { LegendSigns } from "./LegendSigns.tsx";
import { type KindCount, legendRows } from "./legend-rows.ts";

const text = pictureText.legend;
const ARROWS = (["link", "reply", "traffic", "unused", "lost"] as const).map(signEntry);
const HINDERED = { stroke: "var(--alarm)" };

export function Legend({ id, onClose }: { id: string; onClose: () => void }) {
  const hasRanges = useAppStore((state) => state.session?.timers?.hasRanges === true);
  const timer = { ...signEntry("timer"), ...(hasRanges && { text: text.timerRange }) };

  return (
    <PanelCover id={id} title={text.name} closeLabel={text.close} onClose={onClose}>
      <Kinds />
      <div className="legend-statuses muted">
        <LegendSigns entries={[...ARROWS, timer, noteEntry("empty"), ...VOTE_ENTRIES]} />
      </div>
      <Statuses />
    </PanelCover>
  );
}

function Kinds() {
  const eventLog = useAppStore((state) => state.session?.eventLog);
  const hidden = useAppStore((state) => state.hiddenKinds);
  const { rows, total } = useEventLogValue(
    useCallback(
      () => ({ rows: eventLog ? legendRows(eventLog) : [], total: eventLog?.kinds.size ?? 0 }),
      [eventLog],
    ),
  );
  if (total === 0) return <p className="legend-none muted">{text.noMessage}</p>;

  const more = total - rows.length;

  return (
    <>
      <ul className="legend-kinds" aria-label={text.kinds}>
        {rows.map((row) => (
          <Kind key={row.kind} row={row} hidden={hidden.has(row.kind)} />
        ))}
      </ul>
      {more > 0 && <p className="legend-none muted">{text.moreKinds(more)}</p>}
    </>
  );
}

function Kind({ row: { kind, count }, hidden }: { row: KindCount; hidden: boolean }) {
  const actions = useActions();
  const label = kindLabel(kind);

  return (
    <li className={hidden ? "kind-row kind-off" : "kind-row"}>
      <Button
        className="kind-toggle line"
        aria-pressed={!hidden}
        title={hidden ? text.show(label) : text.hide(label)}
        onClick={() => actions.toggleKind(kind)}
      >
        <KindSwatch kind={kind} />
        <KindName kind={kind} />
        <span className="muted">{formatNumber(count)}</span>
      </Button>
      <Button
        className="kind-only muted"
        aria-label={text.onlyThis(label)}
        title={text.onlyHint(label)}
        onClick={() => actions.onlyKind(kind)}
      >
        {text.only}
      </Button>
    </li>
  );
}

function Statuses() {
  return (
    <ul className="legend-statuses muted" aria-label={text.statuses}>
      {NODE_STATUSES.map((status) => (
        <li key={status}>
          <StatusGlyph status={status} />
          {statusText(status)}
        </li>
      ))}
      <li>
        <svg className="glyph" viewBox="-10 -10 20 20" aria-hidden="true">
          <circle r="8" fill="none" style={HINDERED} strokeWidth="2" strokeDasharray="4 3.2" />
        </svg>
        {text.hindered}
      </li>
      <li>
        <DataSourceMark />
        {text.exporter}
      </li>
    </ul>
  );
}
