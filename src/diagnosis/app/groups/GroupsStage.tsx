/**
 * A table, shown instead of the graph, of how many Raft groups each server leads now and led before
 * the latest problem.
 */
import { useId, useMemo, useRef } from "react";
import { type Instant, compareNames, displayText, isSameList } from "#viewer/core/base/index.ts";
import { memberState, problemsByMember } from "#workbench/core/problems/index.ts";
import {
  type AllGroups,
  type GroupChange,
  type GroupTally,
  beforeProblem,
  changesUpTo,
} from "#diagnosis/core/logs/index.ts";
import { causesFirst } from "#workbench/core/stream/analysis/index.ts";
import { isTakingPart, statusOf } from "#viewer/core/cluster/index.ts";
import { StatusGlyph, shortLabel } from "#workbench/app/ui/controls/index.ts";
import { usePassFocusOn } from "#workbench/app/ui/pass-focus-on.ts";
import { dayOf, useSampled, useAppStore } from "#workbench/app/ui/page/index.ts";
import { instantFormat, ongoingProblems } from "#workbench/app/store/index.ts";
import { instantIn, timeIn } from "../log-times.ts";
import type { OpenedLogs } from "../opened-logs.ts";
import { GroupMarks } from "./GroupMarks.tsx";
import { LeaderlessGroups } from "./LeaderlessGroups.tsx";
import { groupsText as text } from "./groups.text.ts";
import { cachedGroupTally } from "./overview.ts";
import "./groups.css";

const EVERY_MS = 100;
const WITHOUT_LEADER = ["none", "unknown"] as const;

interface GroupsProps {
  readonly logs: OpenedLogs;
  readonly groups: AllGroups;
}

export function GroupsStage({ logs, groups }: GroupsProps) {
  const { history } = logs;
  const id = useId();
  const part = useRef<HTMLDivElement>(null);
  usePassFocusOn(part);
  const session = useAppStore((state) => state.session);
  const format = useAppStore(instantFormat);
  const now = useSampled((_view, at) => at, Object.is, EVERY_MS);
  const write = (at: Instant): string => `${dayOf(format, at, session)}${format(at)}`;
  const time = (at: number): string => write(instantIn(history, at));

  const columnAt = (at: number, head: string): Column => ({
    head,
    tally: cachedGroupTally(groups, changesUpTo(groups, at)),
  });

  const beforeAt = beforeProblem(groups, timeIn(history, now));
  const before =
    beforeAt === undefined ? undefined : columnAt(beforeAt, text.before(time(beforeAt)));
  const after = columnAt(timeIn(history, now), (before ? text.after : text.at)(write(now)));
  const moves = useMemo(() => movesOf(before?.tally, after.tally), [before?.tally, after.tally]);
  const columns = before ? [before, { ...after, moves }] : [after];
  const [from, ...others] = new Set(moves.values());
  const states = WITHOUT_LEADER.filter((state) =>
    columns.some(({ tally }) => tally[state].length > 0),
  );

  return (
    <div ref={part} className="groups">
      <div id="groups" className="groups-page" role="region" aria-labelledby={id} tabIndex={0}>
        <h2 id={id}>{text.title(groups.count, groups.noun)}</h2>
        <LeaderTable logs={logs} groups={groups} columns={columns} states={states} />
        <LeaderlessGroups logs={logs} tally={after.tally} many={groups.noun.many} time={time} />
      </div>
      <p className="groups-legend muted small" aria-hidden="true">
        <LegendEntry look="kept" label={text.legend.kept(groups.noun.one)} />
        {from !== undefined && (
          <LegendEntry
            look="moved"
            label={text.legend.moved(others.length > 0 ? undefined : displayText(from))}
          />
        )}
        {states.map((state) => (
          <LegendEntry key={state} look={state} label={text.legend[state]} />
        ))}
      </p>
    </div>
  );
}

interface Column {
  readonly head: string;
  readonly tally: GroupTally;
  readonly moves?: ReadonlyMap<string, string>;
}

function LeaderTable(
  props: GroupsProps & { columns: readonly Column[]; states: readonly ("none" | "unknown")[] },
) {
  const { logs, groups, columns, states } = props;
  const cluster = useAppStore((state) => state.tableCluster);
  const problems = problemsByMember(causesFirst(useSampled(ongoingProblems, isSameList, EVERY_MS)));
  const most = Math.max(1, ...columns.flatMap(({ tally }) => sizesIn(tally)));

  const cells = (pick: (tally: GroupTally) => readonly GroupChange[] | undefined) =>
    columns.map(({ tally, moves }) => (
      <GroupMarks
        key={moves === undefined ? "before" : "after"}
        changes={pick(tally) ?? []}
        moves={moves}
        most={most}
        total={groups.count}
      />
    ));

  const servers = logs.history.members.toSorted((a, b) => compareNames(a.name, b.name));
  return (
    <table className="groups-table">
      <thead>
        <tr>
          <th scope="col">
            <span className="hidden">{text.server}</span>
          </th>
          {columns.map(({ head }) => (
            <th key={head} scope="col">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {servers.map(({ name, files }) => {
          const node = cluster.nodes.get(name);
          if (node === undefined) return null;

          const problem = problems.get(name);
          const state = displayText(memberState(node, problem, groups.hasMetadata), 60);
          const status = statusOf(node);

          // Without a metadata group, a server that runs has no role of its own.
          const role = columns.at(-1)?.tally.led.has(name) ? "leader" : "follower";
          const hasNoRole = !groups.hasMetadata && isTakingPart(node) === "yes";

          return (
            <tr key={name}>
              <th scope="row">
                <StatusGlyph status={hasNoRole ? role : status} />
                <bdi translate="no" className="groups-name ellipsis">
                  {shortLabel(cluster, name)}
                </bdi>{" "}
                <bdi className={`groups-state ${problem ? "bad" : status}`}>
                  {files.length === 0 ? text.noLog(state) : state}
                </bdi>
              </th>
              {cells(({ led }) => led.get(name))}
            </tr>
          );
        })}
        {states.map((state) => (
          <tr key={state} className={`groups-${state}`}>
            <th scope="row">
              <span className="groups-name">{text[state]}</span>
            </th>
            {cells((tally) => tally[state])}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function LegendEntry({ look, label }: { look: string; label: string }) {
  return (
    <span className="line">
      <span className={`group-mark ${look}`} />
      <bdi>{label}</bdi>
    </span>
  );
}

/** Maps each group whose leader has changed to its former leader. */
function movesOf(before: GroupTally | undefined, after: GroupTally): ReadonlyMap<string, string> {
  const leaders = new Map([...after.led.values()].flat().map((each) => [each.group, each.leader]));
  const moves = new Map<string, string>();
  for (const [name, own] of before?.led ?? []) {
    for (const { group } of own) if ((leaders.get(group) ?? name) !== name) moves.set(group, name);
  }
  return moves;
}

function sizesIn({ led, none, unknown }: GroupTally): readonly number[] {
  return [...led.values(), none, unknown].map(({ length }) => length);
}
