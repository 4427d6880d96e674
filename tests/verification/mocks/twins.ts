/**
 * *Twins* are streams of one exporter that differ only in which followers stop replying. A seed
 * draws the exporter's habits: its names, pace and delays, which replies it reports, and what else
 * its followers send.
 */
import { seededRandom } from "../../support/core/seeded-random.ts";
import { hashOf } from "../faults/views/habits.ts";
import { Mock } from "./mock.ts";

/** A heartbeat and its reply, then a write's call and its reply. */
const NAMES = {
  documented: [
    ["heartbeat", "heartbeat-reply", "append-entries", "append-entries-reply"],
    ["append-entries", "append-entries-reply", "append-entries", "append-entries-reply"],
    ["Heartbeat", "HeartbeatResponse", "AppendEntriesRequest", "AppendEntriesResponse"],
    ["ping", "ping-reply", "replicate", "replicate-reply"],
  ],
  own: [
    ["heartbeat", "ack", "append-entries", "ack"],
    ["ping", "pong", "copy", "stored"],
    ["MsgHeartbeat", "MsgHeartbeatResp", "MsgApp", "MsgAppResp"],
    ["op1", "op2", "op3", "op4"],
  ],
} as const;

/** The share of the replies that is reported, to heartbeats and to writes. */
const REPORTED = {
  all: [1, 1],
  half: [0.5, 0.5],
  fifth: [0.2, 0.2],
  writes: [0, 1],
  none: [0, 0],
} as const;

export const FAULTS = ["all reply", "some stop", "all stop", "some never reply"] as const;

type Fault = (typeof FAULTS)[number];

export interface Twin {
  readonly recording: string;
  readonly habits: Habits;
  readonly voters: number;
  /** The followers that reply to no call from `silentFrom` on. */
  readonly silent: readonly string[];
  readonly silentFrom: number;
}

type Habits = ReturnType<typeof habitsOf>;

function habitsOf(seed: number) {
  const random = seededRandom(hashOf(`twin ${seed}`));
  const naming = random.oneOf(["documented", "own"] as const);

  return {
    naming,
    names: random.oneOf<readonly [string, string, string, string]>(NAMES[naming]),
    periodMs: random.oneOf([50, 150, 300, 500, 1_000, 2_000, 5_000]),
    /** The longest delay of a reply, in periods, and by which share it may be shorter. */
    delay: random.oneOf([0, 0.05, 0.2, 0.5, 0.8]),
    jitter: random.oneOf([0, 0.2, 0.9]),
    reports: random.oneOf(["all", "all", "all", "all", "half", "fifth", "writes", "none"] as const),
    hasWrites: random.oneOf([false, true]),
    /** Who forwards clients' requests, under which name, and once in how many periods. */
    forwarders: random.oneOf(["none", "one", "all"] as const),
    request: random.oneOf(["write-request", "write", "put", "read-index"]),
    requestEvery: random.oneOf([0.4, 0.9, 1.15, 2.3, 5.1]),
    areRequestsRegular: random.oneOf([false, true]),
    /** Whose clients leave at the time of the fault, in the sound twin too. */
    leaving: random.oneOf(["none", "one", "all"] as const),
    /** A follower that stops replying goes on forwarding. */
    isDeaf: random.oneOf([false, false, true]),
  };
}

/** No random draw depends on the fault, so twins are alike in all else. */
export function twinOf(seed: number, fault: Fault): Twin {
  const habits = habitsOf(seed);
  const { names, periodMs, reports, leaving } = habits;
  const mock = new Mock(seed);
  const { followers, random } = mock;
  mock.current = random.oneOf([0, 0, -1]);
  const fraction = (): number => random.below(1e6) / 1e6;
  const turn = Math.max(36 * periodMs, 6_000) + 0.9 * periodMs;
  const end = turn + Math.max(18 * periodMs, 10_000);
  const some = followers.slice(0, 1 + random.below(followers.length - 1));

  const silent = {
    "all reply": [],
    "some stop": some,
    "all stop": followers,
    "some never reply": some,
  }[fault];

  const silentFrom = fault === "some never reply" ? 0 : turn;
  const isSilent = (member: number, at: number): boolean =>
    member <= silent.length && at >= silentFrom;

  const callAll = (at: number, call: string, reply: string, share: number): void => {
    for (const member of followers) {
      const delayMs = 1 + habits.delay * periodMs * (1 - habits.jitter * fraction());
      mock.event(Math.round(at), 0, member, call);
      if (fraction() < share && !isSilent(member, at)) {
        mock.event(Math.round(at + delayMs), member, 0, reply);
      }
    }
  };

  const [ofHeartbeats, ofWrites] = REPORTED[reports];
  mock.every(periodMs, (at) => callAll(at, names[0], names[1], ofHeartbeats), end);
  const clientsEnd = leaving === "all" ? turn : end;
  if (habits.hasWrites || reports === "writes") {
    for (let at = 1.3 * periodMs; at < clientsEnd; at += periodMs * (0.5 + 3 * fraction())) {
      callAll(at, names[2], names[3], ofWrites);
    }
  }

  const pause = (): number =>
    habits.requestEvery * periodMs * (habits.areRequestsRegular ? 1 : -Math.log(1 - fraction()));
  for (const member of { none: [], one: [1], all: followers }[habits.forwarders]) {
    const until = leaving === "one" && member === 1 ? turn : clientsEnd;
    for (let at = 1 + fraction() * pause(); at < until; at += pause()) {
      if (habits.isDeaf || !isSilent(member, at)) {
        mock.event(Math.round(at), member, 0, habits.request);
      }
    }
  }

  return {
    recording: mock.recording,
    habits,
    voters: mock.all.length,
    silent: silent.map((member) => `n${member}`),
    silentFrom,
  };
}
