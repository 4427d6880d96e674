/** Finds where the page and the commands contradict each other, or the stream that they have read. */
import { connectionOf } from "../../../src/app/ui/status/connection.ts";
import { replicatedLogOf } from "../../../src/app/store/replicated-log.ts";
import { statusLineOf } from "../../../src/app/ui/status/status-line.ts";
import { listedProblems, sessionHistory } from "../../../src/app/ui/session-history.ts";
import { instant } from "../../../src/core/base/index.ts";
import { LEADERS } from "../../../src/core/history/fold/index.ts";
import type { LogView } from "../../../src/core/stream/replicated-log/index.ts";
import { fakePage } from "../../support/app/fake-session.ts";
import type { Verdict } from "../../support/verdicts.ts";
import { type Answers, SHIFT_MS, claimsOf, problemClaims } from "./answers.ts";
import type { Violation } from "./comparisons.ts";
import { Indexes } from "./indexes.ts";
import { wireOf } from "./stream.ts";

const STALLED =
  /leads, but writes fail|committed nothing|nothing (is being|can be) (committed|written)/i;
const PAST_STALL = /From (\S+) to (\S+) .*nothing could be committed/;
const HEADER_LEADER = /^(.+) (?:leads|claims to lead)\b/;

/** What the page shows of the present. */
interface PageView {
  readonly at: number;
  /** The header's state and the listed problems; absent while it shows only the last known state. */
  readonly claims: readonly string[] | undefined;
  readonly header: string;
  readonly headerLeader: string | undefined;
  readonly bandLeader: string | undefined;
  /** Where each member's row in the replicated log ends, by uuid. */
  readonly logEnds: ReadonlyMap<string, number>;
}

export function contradictionsIn(answers: Answers): readonly Violation[] {
  const views = pageViews(answers);
  const indexes = new Indexes(answers.stream);
  return [
    ...answers.seconds.flatMap((verdict, index) =>
      behindOwnEntries(verdict, views[index], indexes),
    ),
    ...falseStalls(answers, views, indexes),
    ...views.flatMap((view) => disagreements(view, views, answers)),
  ];
}

/** Neither a problem nor a row of the log may say that a member lacks what it has sent. */
function behindOwnEntries(
  { at, report }: Verdict,
  view: PageView | undefined,
  indexes: Indexes,
): readonly Violation[] {
  const what = "a member is behind entries that it sent";
  const hasSent = (uuid: string): number => indexes.sentBy(uuid, at - SHIFT_MS);
  const problems = report.problems
    .filter(({ kind, until }) => kind === "behind" && until === undefined)
    .filter(({ members }) => members.some((uuid) => hasSent(uuid) >= indexes.committedAt(at)))
    .map(({ sentence }) => sentence);
  const rows = [...(view?.logEnds ?? [])]
    .filter(([uuid, end]) => end < hasSent(uuid))
    .map(([uuid, end]) => `${report.nameOf(uuid)}'s row ends at ${end}, not at ${hasSent(uuid)}.`);
  return [...problems, ...rows].map((text) => ({ at, what, said: [text] }));
}

function falseStalls(
  answers: Answers,
  views: readonly PageView[],
  indexes: Indexes,
): readonly Violation[] {
  const what = "nothing is said to be committed while the commit index rises";
  const textsOf = ({ sentence, problems }: Verdict): string =>
    [sentence, ...problems.map((problem) => problem.sentence)].join(" ");
  const last = answers.seconds.at(-1);
  const stallAt = (at: number): string | undefined => {
    const time = last?.answer.clock.time ?? String;
    const past = last?.answer.problems.find(({ sentence }) => {
      const [, from, until = ""] = PAST_STALL.exec(sentence) ?? [];
      return from !== undefined && from < time(at - SHIFT_MS) && time(at + SHIFT_MS) < until;
    });
    const headers = views.filter((view) => Math.abs(view.at - at) <= SHIFT_MS);
    const lasting = [answers.around(at).map(textsOf), headers.map(({ header }) => header)].find(
      (texts) => texts.length > 2 * (SHIFT_MS / 1_000) && texts.every((text) => STALLED.test(text)),
    );
    return past?.sentence ?? lasting?.[0];
  };
  return answers.seconds.flatMap(({ at }) => {
    const said = indexes.roseBetween(at - 1_000, at) ? stallAt(at) : undefined;
    return said === undefined ? [] : { at, what, said: [said] };
  });
}

/** Sends the stream to a live page, and looks at it once a second. */
function pageViews({ stream, seconds }: Answers): readonly PageView[] {
  const page = fakePage(undefined, 65_536);
  let next = 0;
  return seconds.map((second) => {
    for (let line = stream[next]; line && line.at <= second.at; line = stream[next]) {
      const at = instant(line.at);
      if (line.gap === undefined) page.inbox.onFrame({ at, wire: wireOf(line) });
      else if (line.gap === "lost") page.advance(at, "lost");
      else page.inbox.onStatus({ type: "open", at });
      next += 1;
    }
    page.advance(second.at);
    return viewOf(page);
  });
}

function viewOf({ store, live }: ReturnType<typeof fakePage>): PageView {
  const state = store.getState();
  const at = live.liveTime();
  const line = statusLineOf(state, at, connectionOf(state, at));
  const { leadership, nodes } = sessionHistory(live).tracks;
  const nameOf = (uuid: string): string => nodes.get(uuid)?.name ?? uuid;
  const band = leadership.indexAt(at);
  const bandLeader = leadership.codeOf(band) === LEADERS.one ? leadership.factOf(band) : undefined;
  const problems = listedProblems(state, at).flatMap((problem) =>
    problemClaims({ ...problem, members: problem.members.map(nameOf) }),
  );
  return {
    at,
    claims: line.isUnconfirmed ? undefined : [`state ${line.state}`, ...problems],
    header: [line.headline, line.cause, line.problem, line.sentence].filter(Boolean).join(" | "),
    headerLeader: HEADER_LEADER.exec(line.headline)?.[1],
    bandLeader: bandLeader && nameOf(bandLeader),
    logEnds: logEndsIn(replicatedLogOf(live).viewAt(at)),
  };
}

function logEndsIn(view: LogView): PageView["logEnds"] {
  if (view.type === "cells")
    return new Map([...view.members].map(([uuid, { lastIndex }]) => [uuid, lastIndex]));
  // A member's commit index falls when it restarts.
  const hasEnds = view.type === "bars" && view.measure !== "commitIndex";
  return new Map(hasEnds ? view.bars.map(({ uuid, end }) => [uuid, end]) : []);
}

function disagreements(
  { at, claims, header, headerLeader, bandLeader }: PageView,
  views: readonly PageView[],
  answers: Answers,
): readonly Violation[] {
  const verdict = answers.seconds.find((each) => each.at === at);
  if (claims === undefined || verdict === undefined) return [];
  const near = views.filter((view) => Math.abs(view.at - at) <= SHIFT_MS);
  const statusSays = (claim: string): boolean =>
    answers.hasAround(at, (each) => claimsOf(each).includes(claim));
  const pageSays = (claim: string): boolean =>
    near.some((view) => view.claims?.includes(claim) ?? true);
  // A healthy page waits a second before it shows a doubt.
  const isInDoubt = (each: Verdict): boolean => each.report.standing.doubt !== undefined;
  const wasInDoubt = answers.seconds.some((each) => each.at === at - 1_000 && isInDoubt(each));
  const isShared = isInDoubt(verdict) && !wasInDoubt ? /^problem / : /^(state|problem) /;
  const shared = claimsOf(verdict).filter((claim) => isShared.test(claim));
  const found = [
    ...claims.filter((claim) => !statusSays(claim)).map((claim) => `only the page has ${claim}`),
    ...shared.filter((claim) => !pageSays(claim)).map((claim) => `only status has ${claim}`),
  ];
  if (headerLeader !== undefined && !statusSays(`leader ${headerLeader}`))
    found.push("the header names a leader that status doesn't");
  // The band draws a reported role even while `status` won't vouch for any leader.
  const fitsBand = ({ leaders }: Verdict): boolean =>
    leaders.length === 0 || leaders.includes(bandLeader ?? "");
  if (bandLeader !== undefined && !answers.hasAround(at, fitsBand))
    found.push("the band and status name different leaders");
  const namesOther = (view: PageView): boolean =>
    view.bandLeader !== undefined && view.bandLeader !== headerLeader;
  if (headerLeader !== undefined && near.every(namesOther))
    found.push("the band and the header name different leaders");
  const said = [`header: ${header}`, `band:   ${bandLeader}`, `status: ${verdict.sentence}`];
  return found.map((what) => ({ at, what, said }));
}
