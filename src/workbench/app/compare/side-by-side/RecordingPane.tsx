/** One of the two recordings: its title, its own time, its leader and its graph. */
import { useMemo } from "react";
import { useStore } from "zustand";
import { useShallow } from "zustand/react/shallow";
import { displayText, compareNames } from "#viewer/core/base/index.ts";
import type { Health } from "#workbench/core/stream/analysis/index.ts";
import type { RecordingPair } from "./pair.ts";
import { type PaneApp, instantFormat, type AppState } from "../../store/index.ts";
import { outOfRangeText, sideBySideText } from "./side-by-side.text.ts";
import { LoadingBar } from "../../files/LoadingBar.tsx";
import { formatInstant, useAppStore } from "../../ui/page/index.ts";
import { Graph } from "#viewer/app/graph/index.ts";
import { Icon, IconButton, MarkedText } from "../../ui/controls/index.ts";
import { type Cluster, nameOf } from "#viewer/core/cluster/index.ts";
import { nodeStatusText } from "#viewer/core/picture/scene/index.ts";
import { useSelectionText } from "../../graph/use-selection-text.ts";
import { leadershipSentence, describeHealth } from "../../ui/status/index.ts";

const TITLE_LENGTH = 80;
export function RecordingPane(props: { letter: "A" | "B"; pane: PaneApp; pair: RecordingPair }) {
  const { letter, pane, pair } = props;
  const name = useStore(pane.store, ({ session }) => session?.name);
  const loading = useStore(pane.store, (state) => state.loading);
  const outOfRange = useStore(pair.state, ({ spots }) =>
    outOfRangeText(spots[letter === "A" ? 0 : 1]),
  );
  const title = name?.type === "recording" ? displayText(name.title, TITLE_LENGTH) : "";

  return (
    <section className="side-pane" aria-label={sideBySideText.recording(letter)}>
      <div className="side-head line">
        <h3 className="side-title">
          <span className="side-letter">{letter}</span>{" "}
          <bdi translate="no" className="ellipsis" title={title}>
            {title}
          </bdi>
        </h3>
        <TimeOfDay letter={letter} pair={pair} pane={pane} />
        <OwnClock letter={letter} pair={pair} />
        {letter === "B" && (
          <IconButton
            icon="close"
            label={sideBySideText.chooseAnother}
            onClick={() => pane.actions.closeSource()}
          />
        )}
      </div>
      {loading?.hasFirstPart === true && <LoadingBar loading={loading} />}
      <PaneHealth pane={pane} isOutOfRange={outOfRange !== ""} />
      <div className={outOfRange === "" ? "side-picture" : "side-picture side-away"}>
        <Graph
          aria-roledescription={sideBySideText.graphRole}
          aria-label={sideBySideText.graph(letter)}
          model={pane.graph}
        >
          <MarkedText text={sideBySideText.keys} as="kbd" />
        </Graph>
        <PaneNodes letter={letter} pane={pane} />
        {outOfRange !== "" && <p className="side-note">{outOfRange}</p>}
      </div>
      <PaneError pane={pane} />
    </section>
  );
}

/** Shows the playhead's time of day, as in the servers' logs; nothing if the recording has none. */
function TimeOfDay(props: { letter: "A" | "B"; pair: RecordingPair; pane: PaneApp }) {
  const { letter, pair, pane } = props;
  const at = useStore(pair.state, ({ spots }) => spots[letter === "A" ? 0 : 1].at);
  const session = useStore(pane.store, (state) => state.session);
  const timeFormat = useAppStore((state) => state.timeFormat);
  const format = instantFormat({ session, timeFormat });
  if (format.dayShiftAt(at) === undefined) return null;

  return (
    <span className="side-clock">
      {format(at, 1)} <small className="muted">{format.zone}</small>
    </span>
  );
}

/** Shows the playhead's position on this recording's own clock. */
function OwnClock({ letter, pair }: { letter: "A" | "B"; pair: RecordingPair }) {
  const at = useStore(pair.state, ({ spots }) => spots[letter === "A" ? 0 : 1].at);
  return (
    <output
      className="side-clock mono muted"
      aria-label={sideBySideText.clock(letter)}
      aria-live="off"
    >
      {formatInstant(at)}
    </output>
  );
}

function PaneHealth({ pane, isOutOfRange }: { pane: PaneApp; isOutOfRange: boolean }) {
  const greyed = useStore(pane.store, (state) => state.greyed);
  const { level, text, lastKnown } = useStore(pane.store, useShallow(healthIn));
  return (
    <p className={`health line side-leads health-${greyed ? "past" : level}`}>
      <Icon name={greyed ? "clock" : level} />
      <bdi dir="ltr">{isOutOfRange ? text : (lastKnown ?? text)}</bdi>
    </p>
  );
}

function healthIn(state: AppState): {
  readonly level: Health["level"];
  readonly text: string;
  readonly lastKnown?: string;
} {
  if (state.session === undefined) return { level: "unknown", text: "" };
  const health = describeHealth(state, state.session.playheadTime());
  const parts = [health.headline, health.quorum].filter((part) => part !== "");
  const line = { level: health.level, text: parts.join(", ") };
  if (state.status?.type === "offline") {
    return { ...line, lastKnown: sideBySideText.notConnected + line.text };
  }
  return health.isLastKnown ? { ...line, lastKnown: leadershipSentence(health) } : line;
}

/** The most nodes that are listed for screen readers. It is also the most that are compared. */
const NODE_LIMIT = 200;

/** The nodes and their statuses as a list, for screen readers. */
function PaneNodes({ letter, pane: { store } }: { letter: "A" | "B"; pane: PaneApp }) {
  const cluster = useStore(store, (state) => state.cluster);
  const isLastKnown = useStore(store, (state) => state.isLastKnown);
  const selected = useSelectionText(store);
  const nodes = useMemo(() => firstOf(cluster), [cluster]);
  const more = cluster.nodes.size - nodes.length;

  return (
    <div className="hidden">
      <ul aria-label={sideBySideText.nodes(letter)}>
        {nodes.map((node) => (
          <li key={node.uuid}>
            <bdi translate="no">{nameOf(node)}</bdi>, {nodeStatusText(node, cluster, isLastKnown)}
          </li>
        ))}
        {more > 0 && <li>{sideBySideText.moreNodes(more)}</li>}
      </ul>
      <p role="status">{selected !== "" && `${letter}: ${selected}`}</p>
    </div>
  );
}

/** Returns the first `NODE_LIMIT` nodes of the cluster, sorted by name. */
function firstOf({ nodes }: Cluster) {
  return [...nodes.values()]
    .slice(0, NODE_LIMIT)
    .toSorted((a, b) => compareNames(nameOf(a), nameOf(b)) || a.order - b.order);
}

/** Explains why an action on a pane failed, until the viewer dismisses it. */
export function PaneError({ pane }: { pane: PaneApp }) {
  const errorMessage = useStore(pane.store, (state) => state.errorMessage);
  if (errorMessage === undefined) return null;

  return (
    <div className="side-error" role="alert">
      <p>{errorMessage}</p>
      <IconButton
        icon="close"
        label={sideBySideText.dismiss}
        onClick={() => pane.actions.dismissError()}
      />
    </div>
  );
}
