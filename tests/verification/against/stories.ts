/** What happens in the written streams: the scripts of the mocks, and more that depend on names. */
import { END_MS, type Mock, TURN_MS } from "../mocks/mock.ts";
import { FAULTY, SOUND, type Scripts } from "../mocks/scripts.ts";
import {
  OF_CALLS,
  OF_COMPLAINTS,
  OF_FAILED_CALLS,
  OF_OWN_ROLE,
  OF_REPORTS,
  OF_VOTES,
  OF_WORDY_REPLIES,
  type Wordings,
} from "./wordings.ts";

export interface Story {
  readonly name: string;
  readonly script: (mock: Mock) => void;
  /** The members that have failed by the end. */
  readonly failed: (mock: Mock) => readonly number[];
  /** The story is told once in each of these. */
  readonly wordings: Wordings;
  /** Its election has a term. That is an extension, but without it `history` lists no votes. */
  readonly hasTerm?: boolean;
  /** Its answer depends on every part of its wordings, so the share has it in each of them. */
  readonly isAlwaysShared?: boolean;
}

const NO_LEADER = -1;
/** The stories of elections begin shortly before the turn, which saves time. */
const LATE_START_MS = TURN_MS - 20_000;

const nobody = (): boolean => false;
const everybody = (): boolean => true;
const untilTurn = (_: number, at: number): boolean => at < TURN_MS;

const {
  // Its failed calls have an `outcome`, which is an extension.
  "calls are refused": _extended,
  "all stop": allStop,
  "all stop during writes": allStopDuringWrites,
  ...ONE_STOPS
} = FAULTY;

const MORE_OF_ONE: Scripts = {
  "a deaf one forwards requests"(m) {
    m.beats((member, at) => member !== 2 || at < TURN_MS);
    m.requests(END_MS, () => 2);
  },
};

const ALL_STOP: Scripts = {
  "all stop": allStop!,
  "all stop during writes": allStopDuringWrites!,
  "all stop answering writes"(m) {
    m.beats(nobody);
    m.writes(untilTurn);
  },
};

function loseLeader(m: Mock): void {
  m.beats(everybody, TURN_MS - 200, LATE_START_MS);
  m.update(TURN_MS, 0, "inactive");
  m.leader = NO_LEADER;
}

/** The candidate asks all others. The old leader, member 0, never answers. */
function askForVotes(m: Mock, at: number, candidate: number, grants: (voter: number) => boolean) {
  for (const voter of m.all.filter((member) => member !== candidate)) {
    m.event(at + 10, candidate, voter, "request-vote");
    if (voter !== 0) {
      m.event(at + 20 + voter, voter, candidate, grants(voter) ? "vote-granted" : "vote-refused");
    }
  }
}

function win(m: Mock, at: number, member: number): void {
  m.update(at, member, "leader");
  m.leader = member;
  m.beats((follower) => follower !== 0, END_MS, at);
}

const ONE_ROUND: Scripts = {
  "a successor wins"(m) {
    loseLeader(m);
    m.update(TURN_MS + 1_000, 1, "candidate");
    // Those refuse whom the majority can spare.
    askForVotes(m, TURN_MS + 1_000, 1, (voter) => voter <= (m.all.length + 1) / 2);
    win(m, TURN_MS + 1_100, 1);
  },
  "an unreported candidate wins"(m) {
    loseLeader(m);
    askForVotes(m, TURN_MS + 1_000, 1, everybody);
    win(m, TURN_MS + 1_100, 1);
  },
  "a candidate is refused"(m) {
    loseLeader(m);
    m.update(TURN_MS + 1_000, 1, "candidate");
    askForVotes(m, TURN_MS + 1_000, 1, nobody);
    m.every(1_000, (at) => m.update(at, 2, "follower"), TURN_MS + 12_000, TURN_MS);
  },
};

const ELECTIONS: Scripts = {
  ...ONE_ROUND,
  "the second candidate wins"(m) {
    loseLeader(m);
    m.update(TURN_MS + 1_000, 2, "candidate");
    askForVotes(m, TURN_MS + 1_000, 2, nobody);
    m.update(TURN_MS + 1_400, 2, "follower");
    m.update(TURN_MS + 1_500, 1, "candidate");
    askForVotes(m, TURN_MS + 1_500, 1, everybody);
    win(m, TURN_MS + 1_600, 1);
  },
};

const COMPLAINTS: Scripts = {
  "complaints about a dead leader"(m) {
    loseLeader(m);
    m.every(1_000, (at) => m.event(at, 1, 0, "complaint"), END_MS, TURN_MS);
  },
  "complaints to a follower"(m) {
    loseLeader(m);
    m.every(1_000, (at) => m.event(at, 1, 2, "complaint"), END_MS, TURN_MS);
  },
};

const FAILED_CALLS: Scripts = {
  "all calls fail"(m) {
    m.beats(everybody, TURN_MS, LATE_START_MS);
    for (const to of m.followers) {
      m.every(m.beatMs, (at) => m.event(at, 0, to, "failed-call"), END_MS, TURN_MS);
    }
  },
};

const WORDY_REPLIES: Scripts = {
  "replies gain words"(m) {
    m.beats(everybody, TURN_MS, LATE_START_MS);
    const callAll = (at: number): void => {
      m.callAll(at, "beat", nobody);
      for (const from of m.followers) m.event(at + 9, from, 0, "wordy-reply");
    };
    m.every(m.beatMs, callAll, END_MS, TURN_MS);
  },
};

const LEADER_STAYS: Scripts = {
  "all reply": (m) => m.beats(everybody),
  "no replies": SOUND["no replies"]!,
};

const OF_ALL_REPORTS: Wordings = { ...OF_REPORTS, ...OF_OWN_ROLE };

function stories(scripts: Scripts, failed: Story["failed"], wordings: Wordings): readonly Story[] {
  return Object.entries(scripts).map(([name, script]) => ({
    name,
    script,
    failed,
    wordings,
  }));
}

export const STORIES: readonly Story[] = [
  ...stories(SOUND, () => [], OF_CALLS),
  ...stories({ ...ONE_STOPS, ...MORE_OF_ONE }, () => [2], OF_CALLS),
  ...stories(ALL_STOP, (m) => m.followers, OF_CALLS),
  ...stories(ELECTIONS, () => [0], OF_VOTES),
  ...stories(ONE_ROUND, () => [0], OF_VOTES).map((story) => ({
    ...story,
    name: `${story.name}, with a term`,
    hasTerm: true,
    isAlwaysShared: story.name === "an unreported candidate wins",
  })),
  ...stories(LEADER_STAYS, () => [], OF_ALL_REPORTS),
  ...stories({ "one stops": ONE_STOPS["one stops"]! }, () => [2], OF_ALL_REPORTS),
  ...stories({ "all stop": allStop! }, (m) => m.followers, OF_ALL_REPORTS),
  ...stories({ "a handover": SOUND["a handover"]! }, () => [], OF_REPORTS),
  ...stories(ELECTIONS, () => [0], OF_REPORTS).map((story) => ({
    ...story,
    isAlwaysShared: story.name === "a successor wins",
  })),
  ...stories(COMPLAINTS, () => [0], OF_COMPLAINTS),
  ...stories(FAILED_CALLS, (m) => m.followers, OF_FAILED_CALLS),
  ...stories(WORDY_REPLIES, () => [], OF_WORDY_REPLIES),
];
