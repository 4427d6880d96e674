/** The logs in a lesson, with the votes, values or indexes that the current step highlights. */
import type { CSSProperties } from "react";
import type { LessonEntry, PlannedStep } from "#classroom/core/lessons/index.ts";
import { SHOWN_KEY, type SimulatedNode, type SimulationState } from "../../simulation-view.ts";
import { lessonText } from "../lessons.text.ts";
import { termClass } from "#workbench/app/ui/term-class.ts";
import {
  type AskedFrame,
  LogRows,
  ProgressMarks,
  askedFrames,
  logRows,
  serverRoleText,
  shownState,
  shownValueOf,
  statusOfServer,
} from "../../picture/index.ts";

export function LogGrid(props: {
  state: SimulationState;
  planned: PlannedStep;
  columns: number;
  hasCommands: boolean;
  /** The entries that the question asks about. The grid hides whether they are committed. */
  about: readonly LessonEntry[];
}) {
  const { planned, columns } = props;
  const { marks, hasValues = false } = planned.step;
  const state = shownState(props.state);
  const rows = logRows(state, planned.before, props.about);
  const frames = askedFrames(rows);
  const leader = state.nodes.find(({ followers }) => followers.length > 0);
  const hasVotes = marks === "votes";
  const valueColumn = hasValues ? lessonText.holds(SHOWN_KEY) : undefined;

  const marksOf = (node: SimulatedNode, row: number) => (
    <>
      {hasVotes && <span className={`log-vote ${voteOf(node, state)}`} />}
      {hasValues && (
        <b className="log-value" translate="no">
          {shownValueOf(node) ?? "–"}
        </b>
      )}
      {marks === "progress" && <ProgressMarks node={node} leader={leader} first={1} />}
      {frames.filter(({ top }) => top === row).map(frameOf)}
    </>
  );

  return (
    <div
      className={`log-grid lesson-logs${props.hasCommands ? " with-commands" : ""}`}
      style={
        {
          "--columns": columns + Number(hasVotes || hasValues),
          "--rows": rows.length,
        } as CSSProperties
      }
    >
      <LogRows
        state={state}
        rows={rows}
        indexes={Array.from({ length: columns }, (_, column) => column + 1)}
        lastColumn={hasVotes ? lessonText.vote : valueColumn}
        hasCommitIndexes={marks === "commit-index"}
        headOf={headOf}
        marksOf={marksOf}
      />
    </div>
  );
}

function headOf(node: SimulatedNode) {
  return (
    <span className="log-server">
      <span className="log-name">
        <b translate="no" className="server-name">
          {node.name}
        </b>
        <small className={`role-${statusOfServer(node)}`}>{serverRoleText(node)}</small>
      </span>
      <span className={`term ${termClass(node.term)}`}>
        <span className="term-word">{lessonText.termWord} </span>
        {node.term}
      </span>
    </span>
  );
}

/** The style that places an element over the columns of the log indexes `index` to `last`. */
function columnSpan(index: number, last: number): CSSProperties {
  return { gridColumn: `${index + 1} / ${last + 2}` };
}

function frameOf({ top, bottom, left, right }: AskedFrame) {
  const style = { ...columnSpan(left, right), "--asked": bottom - top + 1 };
  return <span key={left} className="asked-frame" style={style} />;
}

/** The CSS class for a server's vote in the newest election: "given", "denied" or "asked". */
function voteOf(node: SimulatedNode, state: SimulationState): string {
  const newest = Math.max(...state.nodes.map(({ term }) => term));
  const asking = state.nodes.find(
    ({ role, term }) => term === newest && (role === "candidate" || role === "leader"),
  );
  const isGiven = node.term === newest && node.votedFor === asking?.uuid;
  const isRefused = asking?.ballot?.refused.includes(node.uuid) === true;
  return isGiven ? "given" : isRefused || asking?.role === "leader" ? "denied" : "asked";
}
