/** The ring, the logs and the client's requests, with their legend. */
import { type CSSProperties, useLayoutEffect, useRef, useState } from "react";
import { Button } from "#workbench/app/ui/controls/index.ts";
import { useActions, useAppStore } from "#workbench/app/ui/page/index.ts";
import {
  CONFLICT,
  CROSS,
  ENTRY_LEGEND,
  type LegendItem,
  LogRows,
  MessageSign,
  PictureLegend,
  ProgressMarks,
  ServerName,
  TIMER,
  VOTE_LEGEND,
  keepInView,
  logRows,
  marksBefore,
  shownState,
  shownValueOf,
} from "../../picture/index.ts";
import type { SimulatedNode, SimulationState } from "../../simulation-view.ts";
import { stateText } from "../../simulation.text.ts";
import { MoveKey } from "../Dock.tsx";
import { Requests } from "../clients/Requests.tsx";
import { PlaygroundRing, withoutHeartbeats } from "./PlaygroundRing.tsx";
import { seatedBySide } from "./seats.ts";
import { hasCut } from "../moves.ts";
import { toggleProgress, usePlayground, useStateBy } from "../playground-state.ts";
import { playgroundText as text } from "../playground.text.ts";
import { useRules } from "../rules/rules-state.ts";
import { isRunningLeader, newestLeader, targetOf } from "../targets.ts";

const FEWEST_COLUMNS = 7;
const MOST_COLUMNS = 200;
/**
 * In an exercise, entries shrink until this many fit in view, like the leader's log in Figure 7 of
 * the Raft paper.
 */
const MOST_IN_VIEW = 10;
/**
 * How many entries may shrink to fit in a run that has held its timers, such as one that began from
 * given logs or a lesson.
 */
const MOST_IN_HELD_RUN = 16;

/**
 * The parts of the state whose changes make the scene render. Heartbeats and timers are left out.
 */
function keyOf(state: SimulationState): unknown {
  const { nodes, groups, isolated, cuts, requests } = state;
  const servers = nodes.map((node) => {
    const { name, status, role, term, ballot, commitIndex, snapshotIndex, members, log } = node;
    return [name, status, role, term, ballot, commitIndex, snapshotIndex, members, log.at(-1)];
  });

  const values = nodes.map(shownValueOf);
  return [
    servers,
    values,
    requests,
    groups,
    isolated,
    cuts,
    withoutHeartbeats(state).map(({ id }) => id),
  ];
}

export function PlaygroundScene(props: { isQuestionOpen: boolean; isProjected: boolean }) {
  const { isQuestionOpen, isProjected } = props;
  const isMarked = usePlayground(({ marksProgress }) => marksProgress === true);

  const whole = useStateBy((state) => [
    keyOf(state),
    state.setup.holdsTimers,
    isMarked && state.nodes.map(({ followers }) => followers),
  ]);

  const selected = useAppStore((appState) => appState.selected);
  if (whole === undefined) return null;

  const state = seatedBySide(shownState(whole));
  const target = isQuestionOpen ? undefined : targetOf(state, selected);
  const leader = target && isRunningLeader(target) ? target : newestLeader(state);

  return (
    <div className="playground-scene">
      <PlaygroundRing state={state} target={target} canAct={!isQuestionOpen} />
      <div className="play-records">
        <Logs
          leader={isMarked ? leader : undefined}
          state={state}
          target={target}
          hasConflicts={!isQuestionOpen}
        />
        {/* Hide the requests during a question, since they could give the answer away. */}
        <div className="play-requests">{!isQuestionOpen && <Requests isShort={isProjected} />}</div>
      </div>
      <SceneLegend state={state} hasConflicts={!isQuestionOpen} />
    </div>
  );
}

interface LogsProps {
  readonly state: SimulationState;
  readonly hasConflicts: boolean;
}

/** Toggles the marks for matchIndex and nextIndex. While they are on, its label is their legend. */
export function ProgressButton(props: { className?: string; leader?: string | undefined }) {
  const isOn = usePlayground(({ marksProgress }) => marksProgress === true);
  return (
    <Button
      className={`button progress-button ${props.className ?? ""}`}
      aria-pressed={isOn}
      onClick={toggleProgress}
    >
      {(isOn ? stateText.progressMarks : stateText.showProgress) +
        (props.leader === undefined ? "" : stateText.of(props.leader))}
    </Button>
  );
}

/** The playground's logs. If `leader` is given, its nextIndex and matchIndex are marked. */
function Logs(props: LogsProps & Record<"target" | "leader", SimulatedNode | undefined>) {
  const { state, target, leader, hasConflicts } = props;
  const actions = useActions();
  const isExercise = useAppStore((appState) => appState.exercise !== undefined);
  const scroller = useRef<HTMLDivElement>(null);

  const rows = logRows(state, undefined, []).map((row) => ({
    ...row,
    cells: row.cells.map((cell) => ({ ...cell, text: cell.changeSign ?? cell.text })),
  }));

  const deciding = useRules(({ near }) => near?.shown?.server);
  const compared = useRules(({ near }) => near?.shown?.entry);

  const newest = Math.max(
    ...state.nodes.map((node) => node.log.at(-1)?.index ?? node.snapshotIndex),
    ...(leader?.followers.map(({ nextIndex }) => nextIndex) ?? []),
  );

  const last = Math.max(FEWEST_COLUMNS, newest);
  const kept = state.nodes.length > 15 ? 20 : MOST_COLUMNS;

  const indexes = Array.from(
    { length: Math.min(last, kept) },
    (_, back) => last - back,
  ).toReversed();

  // What follows a compared entry matters too: it is what a request appends or deletes.
  const rightmost = Math.min(newest, (compared ?? newest) + 2);
  useLayoutEffect(() => keepInView(scroller.current, rightmost), [rightmost]);
  const [hidden, setHidden] = useState(0);
  const first = indexes[0] ?? 1;

  const headOf = (node: SimulatedNode) => (
    <>
      <ServerName
        name={node.name}
        className={`${node === target ? "chosen" : ""}${node.id === deciding ? " deciding" : ""}`}
      />
      {leader && (
        <span className="marks-before">{marksBefore(first + hidden, node, leader).join("\n")}</span>
      )}
    </>
  );

  const marksOf = (node: SimulatedNode) => (
    <>
      {node.snapshotIndex >= first + hidden && (
        <div
          className="snapshot-label"
          style={{ gridColumn: `${hidden + 2} / ${node.snapshotIndex - first + 3}` }}
        >
          <span>{text.snapshotRange(node.snapshotIndex)}</span> <span>{text.snapshot}</span>
        </div>
      )}
      <ProgressMarks {...{ node, leader }} first={first} />
      {node.id === deciding && compared !== undefined && indexes.includes(compared) && (
        <div
          className="compared-entry"
          style={{ gridColumn: `${compared - first + 2} / span 1` }}
        />
      )}
    </>
  );

  const letters = Math.max(...rows.map(({ node }) => node.name.length));
  const outsideExercise = state.setup.holdsTimers === undefined ? 0 : MOST_IN_HELD_RUN;
  const entries = Math.min(newest, isExercise ? MOST_IN_VIEW : outsideExercise);
  const sizes = { "--servers": rows.length, "--letters": letters, "--entries": entries };

  return (
    <div className="log-grid play-logs" style={sizes as CSSProperties} data-dense={rows.length > 6}>
      <section
        ref={scroller}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls
        tabIndex={0}
        aria-label={text.logs}
        onScroll={({ currentTarget }) => setHidden(hiddenColumns(currentTarget))}
        data-crowded={rows.length > 6 || entries > MOST_IN_VIEW}
        data-narrowed={entries > 5}
        data-spare={last - Math.max(newest, 5)}
      >
        <LogRows
          {...{ state, rows, indexes, hasConflicts, headOf, marksOf }}
          hasCommitIndexes={hasConflicts}
          noteOf={(node) =>
            leader?.followers.filter(({ uuid }) => uuid === node.uuid).map(stateText.progress)[0]
          }
          onHead={({ uuid }) => actions.select(uuid)}
        />
      </section>
      <ProgressButton leader={leader?.name} />
    </div>
  );
}

/** Counts the columns whose left edge has scrolled under the row heads, which hides their marks. */
function hiddenColumns(scroller: HTMLElement): number {
  const edge = scroller.querySelector(".log-head")?.getBoundingClientRect().right ?? 0;
  const columns = [...scroller.querySelectorAll("[data-index]")];
  return Math.max(
    0,
    columns.findIndex((column) => column.getBoundingClientRect().left >= edge),
  );
}

function SceneLegend({ state, hasConflicts }: LogsProps) {
  const { nodes } = state;
  const conflicts = ({ log }: SimulatedNode): boolean => log.some((entry) => entry.conflicting);
  const leader = newestLeader(state);
  const isVoting = nodes.some(({ ballot }) => ballot !== undefined);
  const absent = isVoting ? leader === undefined && "append-entries" : "request-vote";
  const ring = Object.entries(text.kinds)
    .filter(([kind]) => kind !== absent)
    .map(([kind, name]): LegendItem => [name, <MessageSign key={kind} kind={kind} />]);
  if (isVoting) ring.splice(1, 0, ...VOTE_LEGEND);
  const hasCrashed = nodes.some(({ status }) => status === "stopped");
  const isApart = state.groups.length + state.isolated.length > 0;
  if (isApart || (hasCrashed && (isVoting || leader !== undefined))) ring.push([text.lost, CROSS]);
  if (state.cuts?.[0] !== undefined) ring.push([text.cutLink, CROSS]);
  ring.push([text.timer, TIMER]);
  const logs: LegendItem[] = [[text.number], ...ENTRY_LEGEND.slice(1)];

  // Given entries may have been committed before the run began.
  if (state.setup.logs !== undefined) logs.push([text.notKnownCommitted, logs.pop()?.[1]]);
  if (nodes.some(({ snapshotIndex }) => snapshotIndex > 0)) {
    logs.push([text.snapshot, <i key="snapshot" className="entry-cell entry-snapshot" />]);
  }

  // Small cells show no names, so the legend spells out the latest change of members.
  const change = leader?.log
    .slice(-FEWEST_COLUMNS)
    .findLast(({ changeSign }) => changeSign !== undefined);
  if (change !== undefined) logs.splice(1, 0, [text.change(change.index, change.text)]);

  if (hasConflicts && nodes.some(conflicts)) {
    const other = leader && !conflicts(leader) ? leader.name : undefined;
    logs.push([text.conflicts(other), CONFLICT]);
  }

  if (hasConflicts) logs.push([text.commitIndex, <i key="commit" className="key-commit" />]);
  const { keyHints } = text;

  const keys: LegendItem[] = [
    [
      keyHints.keys,
      <kbd translate="no" key="keys">
        ?
      </kbd>,
    ],
  ];
  if (hasCut(state)) {
    keys.unshift([keyHints.heal, <MoveKey key="heal" name="heal" />]);
  } else if (hasCrashed) {
    keys.unshift([keyHints.restart, <MoveKey key="restart" name="restart" />]);
  } else if (hasConflicts) {
    keys.unshift([keyHints.rules, <MoveKey key="rules" name="rules" />]);
  }

  return (
    <div className="play-key">
      <PictureLegend className="of-ring" items={ring} />
      <PictureLegend className="of-logs" items={logs} />
      <PictureLegend className="of-keys" items={keys} />
    </div>
  );
}
