/** Examples of the rules that say how a leader was lost, what only seemed so, and where an episode ends. */
import type {
  Incident,
  LeaderLoss,
  Leadership,
} from "#workbench/core/history/detect/incidents/index.ts";
import {
  type Account,
  type AccountSources,
  accountOf,
} from "#workbench/core/history/explain/account.ts";
import { HistoryBuilder } from "#workbench/core/history/detect/tracks/history-builder.ts";
import { lossRule } from "#workbench/core/history/explain/index.ts";
import { EMPTY_CLUSTER, apply, openDraft } from "#viewer/core/cluster/index.ts";
import type { Rules } from "#workbench/core/history/explain/rules/table.ts";
import {
  type Example,
  type Examples,
  STEPPED_DOWN,
  away,
  foundLate,
  leaderless,
  memberEvent,
  missing,
  second,
  span,
  split,
  twoLeaders,
  unanswered,
} from "./example.ts";

const A_LEADS: Leadership = { uuid: "a", term: 1, ...span(0, 20), beganUnseen: true };
const B_LEADS: Leadership = { uuid: "b", term: 2, ...span(25, 40) };
const A_LEADS_ON = { leaderships: [{ ...A_LEADS, end: second(35) }, B_LEADS] };
const B_WINS = leaderless(20, 25, { lost: STEPPED_DOWN, winner: "b" });

function account(
  rules: Rules,
  observed: readonly Incident[],
  more: Partial<AccountSources> = {},
): Account {
  const empty = {
    absences: [],
    problems: [],
    staged: [],
    snapshots: [],
    explanations: [],
    violations: [],
  };

  const leaderships = [A_LEADS, B_LEADS];
  return accountOf({ ...empty, origin: undefined, from: 0, leaderships, observed, ...more }, rules);
}

/** a was lost in this way, at this time. */
function lost(
  how: LeaderLoss["how"],
  at: number,
  observed: readonly Incident[],
  more?: Partial<AccountSources>,
): Example {
  return {
    resultWith: (rules) =>
      account(rules, observed, more).elections.map((each) => [
        each.lost?.uuid,
        each.lost?.how,
        each.lost?.at,
      ]),
    expected: [["a", how, second(at)]],
  };
}

/** The incidents form episodes that begin at these times. */
function episodes(times: readonly number[], observed: readonly Incident[]): Example {
  return {
    resultWith: (rules) => account(rules, observed).episodes.map(({ begin }) => begin),
    expected: times.map(second),
  };
}

/** The incidents that are detected if a, b and c have these states, one list each second. */
function detected(rules: Rules, ...lists: readonly (readonly string[])[]): readonly Incident[] {
  const builder = new HistoryBuilder(lossRule(rules));
  const cluster = openDraft(EMPTY_CLUSTER);
  for (const [time, states] of lists.entries()) {
    const nodes = states.map((state, index) => ({ uuid: "abc".charAt(index), state }));
    const message = { type: "state", nodes, origin: { exporters: [] } } as const;
    apply(cluster, message, second(time), (change) => builder.change(time, change));
  }
  builder.advance(second(lists.length));
  return builder.incidents;
}

export const ACCOUNTS: Examples = {
  sawOnlyMinority: {
    resultWith: (rules) =>
      detected(
        rules,
        ["leader", "follower", "follower"],
        ["leader", "unreachable", "unreachable"],
        ["follower", "leader", "follower"],
      ).flatMap((each) => (each.type === "leader-change" ? each.lost : [])),
    expected: [{ uuid: "a", how: "lost contact with the majority", at: second(1) }],
  },
  wentDown: lost("went inactive", 20, [], {
    leaderships: [{ ...A_LEADS, wentDown: true }, B_LEADS],
  }),
  cutOffFromMajority: lost("was cut off", 15, [split(15, 30), B_WINS]),
  tooFewAnswers: lost(
    "lost contact with the majority",
    15,
    [unanswered(15, 35), twoLeaders(25, 35)],
    A_LEADS_ON,
  ),
  tooFewVoters: lost("lost contact with the majority", 15, [
    missing(["c", "d", "e"], 15, 22),
    B_WINS,
  ]),
  cutFoundLater: lost(
    "was cut off",
    20,
    [
      leaderless(20, 25, { lost: STEPPED_DOWN, winner: "b", votesAnswered: 1 }),
      foundLate(split(28, 40)),
    ],
    { origin: { witnesses: { own: [], heard: [] } } },
  ),
  onlyListed: lost("fell silent", 17, [B_WINS], {
    leaderships: [{ ...A_LEADS, end: second(17), demotion: "silent" }, B_LEADS],
  }),
  deposedBesideOldLeader: lost(
    "was deposed",
    20,
    [unanswered(20, 35), { ...twoLeaders(25, 35), leaders: ["c", "b"] } as Incident],
    {
      leaderships: [{ ...A_LEADS, deposedBy: { uuid: "b", term: 2, at: second(20) } }, B_LEADS],
    },
  ),

  withoutFlicker: {
    resultWith: (rules) =>
      account(rules, [memberEvent("c", "removed", 5), memberEvent("c", "added", 5.1)]).incidents,
    expected: [],
  },
  withoutBlink: {
    resultWith: (rules) =>
      account(rules, [
        leaderless(10, 19.9, { lost: { uuid: "a", how: "stopped answering" }, winner: "a" }),
        B_WINS,
      ]).incidents,
    expected: [leaderless(10, 25, { lost: { uuid: "a", how: "stopped answering" }, winner: "b" })],
  },
  withLateNews: {
    resultWith: (rules) =>
      account(rules, [memberEvent("d", "added", 12), memberEvent("e", "added", 15.5)], {
        origin: { exporters: [] },
        absences: [away("c", "unreachable", 5, 15)],
      }).incidents.map(({ beganUnseen }) => beganUnseen),
    expected: [undefined, true],
  },
  withSharedPauses: {
    resultWith: (rules) => {
      const outage = leaderless(20, 45, { unwatched: span(21, 44), endedUnseen: true });
      const { incidents } = account(rules, [missing(["a", "c", "d"], 20, 44), outage]);
      return incidents.map(({ endedUnseen }) => endedUnseen);
    },
    expected: [true, true],
  },
  withoutRest: {
    resultWith: (rules) => {
      const outage = leaderless(20, 25, { lost: { uuid: "a", how: "fell silent" }, winner: "b" });
      const leaderships = [{ ...A_LEADS, end: second(25), hadRested: true as const }, B_LEADS];
      return account(rules, [outage], { leaderships }).incidents.map(({ type, begin }) => [
        type,
        begin,
      ]);
    },
    expected: [["leader-change", second(25)]],
  },
  withWinner: {
    resultWith: (rules) => account(rules, [leaderless(20, 25, { lost: STEPPED_DOWN })]).incidents,
    expected: [B_WINS],
  },
  isReunion: {
    resultWith: (rules) => {
      const candidacies = [{ uuid: "c", at: second(24.8) }];
      const moment = leaderless(24.5, 25, { winner: "b", wasOutOfSight: true, candidacies });
      return account(rules, [moment], { leaderships: [A_LEADS, { ...B_LEADS, beganUnseen: true }] })
        .elections;
    },
    expected: [],
  },

  mayExplain: episodes(
    [10, 13, 20],
    [leaderless(10, 13), { type: "gap", ...span(13, 15) }, leaderless(20, 25, { winner: "b" })],
  ),
  isTrifle: episodes([20], [away("c", "unreachable", 1, 1.5), B_WINS]),
  comesAfter: episodes([20, 22], [B_WINS, away("a", "down", 22, 40)]),
  fallsAfterRepair: episodes(
    [20, 40],
    [
      away("a", "cut off", 20, 39),
      B_WINS,
      leaderless(40, 45, {
        lost: { uuid: "b", how: "stepped down" },
        candidacies: [{ uuid: "a", at: second(40) }],
      }),
    ],
  ),
};
