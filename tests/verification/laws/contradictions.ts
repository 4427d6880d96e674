/** Finds where the page and the commands contradict each other, or the stream that they have read. */
import type { Verdict } from "../../support/verdicts.ts";
import { type Answers, SHIFT_MS, claimsOf, isStall } from "./answers.ts";
import type { Violation } from "./comparisons.ts";
import { Indexes } from "./indexes.ts";
import { lookAt } from "./pictures.ts";
import { type PageView, pageViewOf } from "./page-view.ts";

export function contradictionsIn(answers: Answers): readonly Violation[] {
  const views = pageViews(answers);
  const indexes = new Indexes(answers.stream);

  return [
    ...answers.seconds.flatMap((verdict, index) =>
      behindOwnEntries(verdict, views[index], indexes),
    ),
    ...falseStalls(answers, views, indexes),
    ...views.flatMap((view) =>
      contradictionsAt(view, views, answers.seconds, (fits) => answers.hasAround(view.at, fits)),
    ),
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
  // One daemon without a leader allows that the others may have one.
  const saysStalled = ({ state, problems, answer }: Verdict): boolean =>
    state === "no-writes" ||
    (state === "no-leader" && answer.status.view === undefined) ||
    problems.some(isStall);

  const holdsThroughout = (answersNear: readonly boolean[]): boolean =>
    answersNear.length > 2 * (SHIFT_MS / 1_000) && answersNear.every(Boolean);

  const stallAt = (at: number): string | undefined => {
    const verdicts = answers.around(at);
    if (holdsThroughout(verdicts.map(saysStalled))) return verdicts[0]?.sentence;

    const near = around(at, views);
    if (holdsThroughout(near.map(({ isStalled }) => isStalled))) {
      return `${near[0]?.header.text} / ${near[0]?.sentence.text}`;
    }

    const { problems = [] } = answers.seconds.at(-1)?.report ?? {};
    return problems.find(
      ({ stall }) => stall && stall.from < at - SHIFT_MS && at + SHIFT_MS < stall.until,
    )?.sentence;
  };

  return answers.seconds.flatMap(({ at }) => {
    const said = indexes.roseBetween(at - 1_000, at) ? stallAt(at) : undefined;
    return said === undefined ? [] : { at, what, said: [said] };
  });
}

function pageViews({ stream, seconds }: Answers): readonly PageView[] {
  const times = seconds.map(({ at }) => at);
  return lookAt(stream, times, ({ store }) => pageViewOf(store.getState()));
}

function around<Moment extends { readonly at: number }>(
  at: number,
  moments: readonly Moment[],
): readonly Moment[] {
  return moments.filter((each) => Math.abs(each.at - at) <= SHIFT_MS);
}

/** Whether any verdict of `status` near the moment fits. */
type StatusHas = (fits: (verdict: Verdict) => boolean) => boolean;

/**
 * The contradictions of one moment. Header and sentence must agree at once. The other surfaces may
 * be `SHIFT_MS` apart, so they are compared only with the `views` and `verdicts` that are passed.
 */
export function contradictionsAt(
  view: PageView,
  views: readonly PageView[] = [],
  verdicts: readonly Verdict[] = [],
  statusHas: StatusHas = (fits) => around(view.at, verdicts).some(fits),
): readonly Violation[] {
  const { at, claims, header, sentence, bandLeader } = view;
  if (claims === undefined) return [];

  const near = around(at, views);
  const found = [
    ...againstSentence(view),
    ...againstRest(view, near),
    ...againstStatus(view, [view, ...near], verdicts, statusHas),
  ];

  const said = [
    `header:   ${header.text}`,
    `sentence: ${sentence.text}`,
    `band:     ${bandLeader}`,
    `status:   ${verdicts.find((each) => each.at === at)?.sentence}`,
  ];

  return found.map((what) => ({ at, what, said }));
}

function againstSentence({ header, sentence }: PageView): readonly string[] {
  const { elected, missing, largestSide } = sentence;
  const leaders = [header.leader ?? [], header.rivals].flat();
  const found: string[] = [];
  if (elected !== undefined && leaders.length > 0 && !leaders.includes(elected)) {
    found.push("the sentence and the header name different leaders");
  }

  if (header.connected > (largestSide ?? Infinity)) {
    found.push("the header counts on voters that the sentence puts on other sides");
  }

  if (header.state === "healthy" && (largestSide !== undefined || missing.length > 0)) {
    found.push("the sentence tells of a fault in a healthy cluster");
  }

  return found;
}

/** Holds the header against the band and the first card. */
function againstRest({ header }: PageView, near: readonly PageView[]): readonly string[] {
  if (near.length === 0) return [];
  const found: string[] = [];
  const namesOther = ({ bandLeader }: PageView): boolean =>
    bandLeader !== undefined && bandLeader !== header.leader;
  if (header.leader !== undefined && near.every(namesOther)) {
    found.push("the band and the header name different leaders");
  }

  if (near.every(({ cardState }) => cardState !== header.state)) {
    found.push("the first card and the header have different states");
  }

  return found;
}

function againstStatus(
  { at, claims = [], header, sentence, bandLeader }: PageView,
  near: readonly PageView[],
  verdicts: readonly Verdict[],
  statusHas: StatusHas,
): readonly string[] {
  const verdict = verdicts.find((each) => each.at === at);
  if (verdict === undefined) return [];

  const statusSays = (claim: string): boolean =>
    statusHas((each) => claimsOf(each).includes(claim));
  const pageSays = (claim: string): boolean =>
    near.some((view) => view.claims?.includes(claim) ?? true);

  // A healthy page waits a second before it shows a doubt.
  const isInDoubt = (each: Verdict): boolean => each.report.situation.doubt !== undefined;
  const wasInDoubt = verdicts.some((each) => each.at === at - 1_000 && isInDoubt(each));
  const isShared = isInDoubt(verdict) && !wasInDoubt ? /^problem / : /^(state|problem) /;
  const shared = claimsOf(verdict).filter((claim) => isShared.test(claim));

  const found = [
    ...claims
      .filter((claim) => isShared.test(claim) && !statusSays(claim))
      .map((claim) => `only the page has ${claim}`),
    ...shared.filter((claim) => !pageSays(claim)).map((claim) => `only status has ${claim}`),
  ];
  if (header.leader !== undefined && !statusSays(`leader ${header.leader}`)) {
    found.push("the header names a leader that status doesn't");
  }

  // The band draws a reported role even while `status` won't confirm any leader.
  const fitsBand = ({ leaders }: Verdict): boolean =>
    leaders.length === 0 || leaders.includes(bandLeader ?? "");
  if (bandLeader !== undefined && !statusHas(fitsBand)) {
    found.push("the band and status name different leaders");
  }

  const isClaimant = (name: string): boolean =>
    statusHas(
      ({ leaders, report }) =>
        leaders.includes(name) ||
        report.situation.claimants.some(({ uuid }) => report.nameOf(uuid) === name),
    );
  if (!header.rivals.every(isClaimant)) found.push("the header has a rival that status doesn't");

  if (sentence.elected !== undefined && !isClaimant(sentence.elected)) {
    found.push("the sentence names a leader that status doesn't");
  }

  return found;
}
