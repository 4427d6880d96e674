/** What a page claims of the present, as data. Its words are kept only to explain a failure. */
import { type AppState, newestSituation, sessionHistory } from "#workbench/app/store/index.ts";
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import { summarize } from "#workbench/app/summary/summarize.ts";
import { listedProblems } from "#workbench/app/embed/listed-problems.ts";
import { connectionOf, describeHealth, buildStatusLine } from "#workbench/app/ui/status/index.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { LEADERS } from "#workbench/core/history/detect/tracks/index.ts";
import type { ClusterState } from "#workbench/core/stream/analysis/index.ts";
import type { LogView } from "#workbench/core/stream/replicated-log/index.ts";
import { isStall, problemClaims } from "./answers.ts";
import { majorityOf } from "#viewer/core/cluster/index.ts";

/** Members go by their names. */
export interface PageView {
  readonly at: number;
  /** The header's state and the listed problems; absent while it shows only the last known state. */
  readonly claims: readonly string[] | undefined;
  readonly header: {
    readonly text: string;
    readonly state: ClusterState;
    /** The one that it says leads, claims to lead, or alone can commit. */
    readonly leader: string | undefined;
    readonly rivals: readonly string[];
    /** How many voters must be connected for the failures that it says are tolerated. */
    readonly connected: number;
  };
  readonly sentence: {
    readonly text: string;
    readonly elected: string | undefined;
    readonly missing: readonly string[];
    /** If it tells of a split: the most voters that one side may have. */
    readonly largestSide: number | undefined;
  };
  /** The state by which the first card and the alarms go. */
  readonly cardState: ClusterState;
  /** The header or the sentence says that nothing is committed. */
  readonly isStalled: boolean;
  readonly bandLeader: string | undefined;
  /** Where each member's row in the replicated log ends, by uuid. */
  readonly logEnds: ReadonlyMap<string, number>;
}

/** Looks at a page that shows a live source. */
export function pageViewOf(state: AppState): PageView {
  const live = requireValue(state.session, "a source is open");
  const at = live.liveTime();
  const connection = connectionOf(state, at);
  const line = buildStatusLine(state, at, connection);
  const { situation } = describeHealth(state, at);
  const { kind, subjects = [], committer, spare = -1, outlook, trouble, causes } = situation;
  const { lead, rest, claims = {} } = summarize(state, at, line, connection);
  const { leadership, nodes } = sessionHistory(live).tracks;
  const nameOf = (uuid: string): string => nodes.get(uuid)?.name ?? uuid;
  const band = leadership.indexAt(at);
  const bandLeader = leadership.codeOf(band) === LEADERS.one ? leadership.factOf(band) : undefined;
  const problems = listedProblems(state, at).flatMap((problem) =>
    problemClaims({ ...problem, members: problem.members.map(nameOf) }),
  );
  const hasRivals = kind === "rival-leaders";
  const leader = hasRivals ? committer : subjects[0];
  const { election, missing = [], partition: split } = claims;
  const sizes = split?.sides.map(({ voters }) => voters) ?? [];
  const apart = sizes.reduce((sum, size) => sum + size, 0) - Math.max(...sizes);

  const isStalled =
    kind === "writes-fail" ||
    outlook === "no-commits" ||
    (trouble === "problem" && causes.some(isStall)) ||
    split?.sides.every(({ share }) => share === "minority") === true;

  return {
    at,
    claims: line.isUnconfirmed ? undefined : [`state ${line.state}`, ...problems],
    header: {
      text: [line.headline, line.cause, line.problem, ...line.facts].filter(Boolean).join(" | "),
      state: line.state,
      leader: leader && nameOf(leader.uuid),
      rivals: hasRivals ? subjects.map(({ uuid }) => nameOf(uuid)) : [],
      connected: spare < 0 ? 0 : majorityOf(state.cluster.counts) + spare,
    },
    sentence: {
      text: `${lead} ${rest}`,
      elected: election && nameOf(election.winner),
      missing: missing.map(({ node }) => nameOf(node.uuid)),
      largestSide: split && split.voters - apart,
    },
    cardState: newestSituation(live).state,
    isStalled: isStalled && !line.isUnconfirmed,
    bandLeader: bandLeader && nameOf(bandLeader),
    logEnds: logEndsIn(replicatedLogOf(live).viewAt(at)),
  };
}

function logEndsIn(view: LogView): PageView["logEnds"] {
  if (view.type === "cells") {
    // A log from before a gap is drawn without an end.
    const current = [...view.members].filter(([, { isOld }]) => isOld !== true);
    return new Map(current.map(([uuid, { lastIndex }]) => [uuid, lastIndex]));
  }
  // A member's commit index falls when it restarts.
  const hasEnds = view.type === "bars" && view.measure !== "commitIndex";
  return new Map(hasEnds ? view.bars.map(({ uuid, end }) => [uuid, end]) : []);
}
