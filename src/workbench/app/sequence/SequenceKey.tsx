/** The key and the full legend below the sequence: what colours, lines and arrows mean. */
import { type CSSProperties, type ReactNode, useCallback } from "react";
import type { EventLog } from "#viewer/core/event-log/index.ts";
import { type LaneSegment, REPLY_DASH } from "#workbench/core/picture/sequence/index.ts";
import {
  NODE_STATUSES,
  kindStyle,
  looksOf,
  lineStyleOf,
  statusCssColor,
  statusText,
} from "#viewer/core/picture/theme/index.ts";
import { sequenceKeyText } from "./sequence-key.text.ts";
import { KindName, kindLabel } from "../ui/KindName.tsx";
import { pictureText } from "../graph/picture.text.ts";
import { PanelCover } from "../ui/PanelCover.tsx";
import { useActions, useAppStore, useEventLogValue } from "../ui/page/index.ts";
import { Button } from "../ui/controls/index.ts";
import { useSequenceSettings } from "./sequence-settings.ts";
import "./key.css";

/** The most kinds of message that this legend lists. The graph's legend has the rest. */
const KIND_LIMIT = 12;
const LINES = [...NODE_STATUSES, "blind"] as const;

const HEAD = "M17 3.5 24 7 17 10.5Z";

/**
 * The legend's entries for arrows. With idle time folded there are fewer, because that view writes
 * a refusal out in words and doesn't show latency.
 */
function useArrowItems(): readonly ReactNode[] {
  const isFolded = useSequenceSettings((settings) => settings.isFolded);
  const { request, reply, dropped, refused, latencyUnknown } = sequenceKeyText;

  const arrows = [
    { text: request, path: HEAD },
    isFolded ? { text: reply, mark: <path d="M17 3 24 7 17 11" /> } : { text: reply, path: HEAD },
    { text: dropped, mark: <path d="M16 3l8 8M16 11l8-8" /> },
  ];

  const onAxis = [
    { text: refused, path: HEAD, mark: <path d="M13 2V12" /> },
    {
      text: latencyUnknown,
      path: HEAD,
      mark: <circle cx="6" cy="7" r="2.6" className="key-hollow" />,
    },
  ];

  return [...arrows, ...(isFolded ? [] : onAxis)].map(({ text, path, mark }) => (
    <li key={text}>
      <Sample>
        <path d="M2 7H20" strokeDasharray={text === reply ? REPLY_DASH.join(" ") : undefined} />
        <path d={path} className="key-full" />
        {mark}
      </Sample>
      {text}
    </li>
  ));
}

export function ShortKey() {
  return <ul className="short-key muted">{useArrowItems().slice(0, 2)}</ul>;
}

export function SequenceKey({ id, onClose }: { id: string; onClose: () => void }) {
  return (
    <PanelCover
      id={id}
      title={sequenceKeyText.label}
      closeLabel={pictureText.legend.close}
      onClose={onClose}
    >
      <div className="key muted">
        <Kinds />
        <ul aria-label={sequenceKeyText.arrows}>{useArrowItems()}</ul>
        <ul aria-label={sequenceKeyText.lines}>
          {LINES.map((status) => (
            <li key={status}>
              <LineSample status={status} />
              {status === "blind" ? sequenceKeyText.noConnection : statusText(status)}
            </li>
          ))}
        </ul>
      </div>
    </PanelCover>
  );
}

/** Lists the kinds of message. A click hides a kind in both the graph and the sequence. */
function Kinds() {
  const actions = useActions();
  const eventLog = useAppStore((state) => state.session?.eventLog);
  const hidden = useAppStore((state) => state.hiddenKinds);
  const kinds = useEventLogValue(useCallback(() => eventLog && listKinds(eventLog), [eventLog]));
  if (kinds === undefined || kinds.listed.length === 0) return null;

  const { listed, more } = kinds;

  return (
    <ul aria-label={sequenceKeyText.kinds}>
      {listed.map(({ kind, look }) => (
        <li key={kind}>
          <Button
            className={hidden.has(kind) ? "key-kind key-off" : "key-kind"}
            aria-pressed={!hidden.has(kind)}
            title={
              hidden.has(kind)
                ? sequenceKeyText.showKind(kindLabel(kind))
                : sequenceKeyText.hideKind(kindLabel(kind))
            }
            onClick={() => actions.toggleKind(kind)}
          >
            <KindSample look={look} />
            <KindName kind={kind} />
          </Button>
        </li>
      ))}
      {more > 0 && <li>{sequenceKeyText.moreKinds(more)}</li>}
    </ul>
  );
}

interface ListedKinds {
  readonly listed: readonly { readonly kind: string; readonly look: string }[];
  readonly more: number;
}

function listKinds({ kinds }: EventLog): ListedKinds {
  const lookOf = looksOf(kinds);
  const listed = Array.from({ length: Math.min(kinds.size, KIND_LIMIT) }, (_, id) => {
    const kind = kinds.textOf(id);
    return { kind, look: lookOf(kind) };
  });

  return { listed, more: kinds.size - listed.length };
}

function KindSample({ look }: { look: string }) {
  const { color, hollow } = kindStyle(look);
  const colors = { "--kind-light": color.light, "--kind-dark": color.dark } as CSSProperties;
  return (
    <Sample style={colors}>
      <path d="M2 7H20" strokeDasharray={hollow ? REPLY_DASH.join(" ") : undefined} />
      <path d={HEAD} className="key-full" />
    </Sample>
  );
}

function LineSample({ status }: { status: LaneSegment["status"] }) {
  const { width, dash } = lineStyleOf(status);
  const color = status === "blind" ? "var(--muted)" : statusCssColor(status);
  return (
    <Sample style={{ color }}>
      <path d="M2 7H26" strokeWidth={width} strokeDasharray={dash.join(" ")} />
    </Sample>
  );
}

function Sample({ style, children }: { style?: CSSProperties; children: ReactNode }) {
  return (
    <svg
      className="key-sample"
      viewBox="0 0 28 14"
      aria-hidden="true"
      focusable="false"
      style={style}
    >
      {children}
    </svg>
  );
}
