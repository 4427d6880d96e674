/**
 * The problems of the open source: those that it reports, and those that we find in its
 * messages. Each list stays the same object until it changes.
 */
import { type Instant, instant } from "#viewer/core/base/index.ts";
import { type StreamFinding, type Setup } from "#workbench/core/problems/index.ts";
import {
  type StreamFindings,
  observedProblemOf,
  problemSetupOf,
} from "#workbench/core/history/intake/index.ts";
import { wordDoubt } from "#workbench/core/history/detect/findings/index.ts";
import type { MissingEvidence } from "#workbench/core/stream/analysis/index.ts";
import { type Cluster, nameOf } from "#viewer/core/cluster/index.ts";
import {
  type Problems,
  type ReportedProblem,
  ongoingAmong,
} from "#workbench/core/stream/stream-state/index.ts";
import { repeats } from "#viewer/core/protocol/index.ts";
import type { AppState } from "./app-store.ts";
import { instantFormat } from "./instant-format.ts";
import { type Session, problemsTime } from "./session.ts";

type ProblemList = Pick<Problems, "list" | "ongoingAt"> & {
  /** The cuts that a simulation makes on purpose. */
  readonly staged?: readonly ReportedProblem[];
};

const NONE: readonly ReportedProblem[] = [];

/**
 * Turns the detectors' findings into problems with words, and adds those that the source reports. A
 * member that is simply down is left out, because its state already shows that.
 */
function createObserved(session: Session, findings: StreamFindings): ProblemList {
  const worded = new WeakMap<StreamFinding, ReportedProblem>();
  let version = 0;
  let membersVersion = 0;
  let openUnreachable: readonly StreamFinding[] = [];
  let reported = NONE;
  let list = NONE;
  let staged = NONE;
  let ongoing = NONE;

  const read = (): readonly ReportedProblem[] => {
    const isAdviceStale = membersVersion !== findings.membersVersion && openUnreachable.length > 0;
    membersVersion = findings.membersVersion;
    const reports = session.problems?.list ?? NONE;
    if (version === findings.version && reported === reports && !isAdviceStale) return list;

    version = findings.version;
    reported = reports;

    // The advice to test a link names members and addresses, so it must follow them.
    if (isAdviceStale) for (const finding of openUnreachable) worded.delete(finding);

    const setup = sessionSetup(session);
    const word = (finding: StreamFinding): ReportedProblem => {
      const problem = worded.get(finding) ?? observedProblemOf(finding, setup);
      worded.set(finding, problem);
      return problem;
    };

    const found = findings.beyondRoles;
    openUnreachable = found.filter(
      ({ kind, until }) => kind === "unreachable" && until === undefined,
    );
    const untold = found.map(word).filter((ours) => !reports.some((its) => repeats(its, ours)));
    list = [...reports, ...untold].toSorted((a, b) => a.from - b.from);
    staged = findings.staged.map(word);

    return list;
  };

  return {
    get list() {
      return read();
    },
    get staged() {
      read();
      return staged;
    },
    ongoingAt(at) {
      ongoing = ongoingAmong(read(), at, ongoing);
      return ongoing;
    },
  };
}

/**
 * What the sentences about problems need to know of the session: its system, names and times. Times
 * are written in UTC, as bridges and commands write them.
 */
export function sessionSetup(session: Session): Setup {
  const { cluster } = session.journal.streamState;
  const format = instantFormat({ session, timeFormat: "utc" });
  return problemSetupOf(
    cluster,
    (uuid) => nameIn(cluster, uuid),
    (at) => `${format(instant(at))}${format.dayShiftAt(instant(at)) === undefined ? "" : " UTC"}`,
  );
}

function nameIn({ nodes, removed }: Cluster, uuid: string): string {
  const node = nodes.get(uuid) ?? removed?.find((each) => each.uuid === uuid);
  return nameOf(node ?? { uuid, commonName: "" });
}

/** Why the cluster's health is not confirmed at that instant, if it isn't, and up to `until`. */
export function ongoingDoubt(
  session: Session | undefined,
  at: Instant,
  until?: number,
): MissingEvidence | undefined {
  const doubt = session?.findings?.detectors.replication.doubts.shownAt(at, until);
  if (session === undefined || doubt === undefined) return undefined;
  return wordDoubt(doubt, (uuid) => nameIn(session.journal.streamState.cluster, uuid));
}

export function sessionProblems(session: Session | undefined): ProblemList | undefined {
  if (session?.findings === undefined || session.findings.isLeftToSource) return session?.problems;
  return session.attachments.getOrCreate(createObserved, session, session.findings);
}

/** All problems, sorted by their start, wherever the playhead is. */
export function allProblems({ session }: Pick<AppState, "session">): readonly ReportedProblem[] {
  // What a replay has reached so far is not the present, and each new list would redraw the page.
  if (session?.isReplaying?.()) return NONE;
  return sessionProblems(session)?.list ?? NONE;
}

/** The problems that are ongoing at the instant in view. */
export function ongoingProblems(
  state: Parameters<typeof problemsTime>[0],
  now?: Instant,
): readonly ReportedProblem[] {
  if (state.session?.isReplaying?.()) return NONE;
  return sessionProblems(state.session)?.ongoingAt(problemsTime(state, now)) ?? NONE;
}
