/** All Raft groups on the timeline: how many have no leader, and how many each server leads. */
import { firstIndexWhere } from "#viewer/core/base/index.ts";
import type { AllGroups, GroupChange, LogHistory } from "#diagnosis/core/logs/index.ts";
import type { BandBar, TimelineGroups } from "#workbench/core/picture/timeline/index.ts";
import { instantIn } from "../log-times.ts";
import { groupsText } from "./groups.text.ts";

const text = groupsText.timeline;
/** Neighbouring bars narrower than this are merged into one bar without a count. */
const LEAST_PX = 24;
/** The longest label that fits beside the timeline's band. */
const LABEL_LETTERS = 10;

/** How long the other servers may take to notice a failure, after the failed server's last line. */
const NOTICED_MS = 5_000;

/** A count of groups that holds from `at` until the next step. Without a type, nothing is drawn. */
interface CountStep {
  readonly at: number;
  readonly type: "leader" | "leaderless" | undefined;
  readonly texts: readonly string[];
}

export function timelineGroupsOf(history: LogHistory, groups: AllGroups): TimelineGroups {
  const { changes, noun } = groups;
  const isLost = lossTest(history, groups);
  const band: CountStep[] = [];
  const lanes = new Map<string, CountStep[]>();
  const latest = new Map<string, GroupChange>();
  const counts = { led: 0, none: 0, unknown: 0, lost: 0 };
  const leads = new Map<string, number>();

  const count = (change: GroupChange, by: number, at: number): void => {
    const { state, leader } = change;
    counts[isLost(change) ? "lost" : state] += by;
    if (leader === undefined) return;
    const now = (leads.get(leader) ?? 0) + by;
    leads.set(leader, now);
    if (!lanes.has(leader)) lanes.set(leader, []);
    lanes.get(leader)?.push({ at, type: now > 0 ? "leader" : undefined, texts: text.leads(now) });
  };
  for (const change of changes) {
    const at = instantIn(history, change.at);
    const before = latest.get(change.group);
    if (before !== undefined) count(before, -1, at);
    count(change, 1, at);
    latest.set(change.group, change);
    const { led, none, lost } = counts;
    const without = none + lost;
    const type = without > 0 ? "leaderless" : led > 0 ? "leader" : undefined;
    const texts = without > 0 ? text.none(without, lost === 0) : text.led(led, latest.size);
    if (texts[0] !== band.at(-1)?.texts[0]) band.push({ at, type, texts });
  }

  return {
    label: noun.many.length > LABEL_LETTERS ? text.label : noun.many,
    barsOf: (uuid, x, range) =>
      barsOf(uuid === undefined ? band : (lanes.get(uuid) ?? []), x, range),
    leadersAt(at) {
      const step = band[firstIndexWhere(0, band.length, (each) => (band[each]?.at ?? 0) > at) - 1];
      return step === undefined ? text.noneYet(noun.one) : `${noun.many}: ${step.texts[0]}`;
    },
  };
}

/**
 * Returns a test of whether a group without a known leader has really lost it: a server complains
 * about the group, or its leader has failed. Otherwise the group may have been deleted, or its
 * leader may be in a missing log.
 */
function lossTest({ members }: LogHistory, { problems }: AllGroups): (of: GroupChange) => boolean {
  const isWhole = members.every(({ files }) => files.length > 0);
  const failures = isWhole ? problems.filter(({ members: own }) => own.length > 0) : [];
  return ({ state, at, former, complaint }) =>
    state === "unknown" &&
    (complaint !== undefined ||
      failures.some(
        ({ members: own, from, until = Infinity }) =>
          own.includes(former?.name ?? "") && at >= from - NOTICED_MS && at <= until,
      ));
}

function barsOf(
  steps: readonly CountStep[],
  x: (at: number) => number,
  { x0: left, x1: right }: Pick<BandBar, "x0" | "x1">,
): readonly BandBar[] {
  const bars: BandBar[] = [];
  const placeOf = (index: number): number => {
    const at = steps[index]?.at;
    return at === undefined ? right : Math.min(right, Math.floor(x(at)));
  };

  let isDense = false;
  const first = firstIndexWhere(0, steps.length, (index) => placeOf(index) > left);
  for (let index = Math.max(0, first - 1); placeOf(index) < right; index += 1) {
    const { type, texts = [] } = steps[index] ?? {};
    const x0 = Math.max(left, placeOf(index), bars.at(-1)?.x1 ?? left);
    const x1 = placeOf(index + 1);
    if (type === undefined) continue;

    // A time without a leader is at least two pixels wide, so that it is always visible.
    const end = type === "leader" ? x1 : Math.min(right, Math.max(x1, placeOf(index) + 2));
    if (end <= x0) continue;

    const last = bars.at(-1);
    const isShared = isDense && end - x0 < LEAST_PX && last?.type === type && last.x1 === x0;
    isDense = end - x0 < LEAST_PX;

    if (isShared) {
      bars[bars.length - 1] = { ...last, x1: end, texts: [] };
    } else {
      bars.push({ type, x0, x1: end, texts });
    }
  }

  return bars;
}
