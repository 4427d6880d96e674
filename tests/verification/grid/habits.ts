/** The habits that an exporter's author may have who knows only the specification, and their grid. */
import { randomOf } from "./random.ts";

/** Every combination of these is tried. n0 leads at first, and n1 wins or is the first to die. */
const MAJOR = {
  story: [
    "nothing happens",
    "leader dies",
    "leader freezes",
    "follower dies",
    "most followers die",
    "leader and most die",
  ],
  /**
   * Whose heartbeats are reported. `guide` is `own` without the replies that the node sends, as the
   * guide advises. With `none`, only the messages of elections are reported.
   */
  traffic: ["all", "own", "guide", "none"],
  current: ["n0", "n1", "n2", "nobody"],
  /** One that is `inside` stops with its member. One `beside` it goes on, as a mock's does. */
  exporter: ["beside", "inside"],
  /** How a member's end is listed. */
  end: [
    "inactive at once",
    "inactive at timeout",
    "inactive late",
    "follower at timeout",
    "blank before win",
    "follower after win",
    "never",
  ],
  viewer: ["before", "during", "after"],
} as const;

/** A seed draws these. */
export const MINOR = {
  candidate: ["listed", "unlisted"],
  votes: ["reported", "omitted"],
  replies: ["none", "-reply", "Response", "ack"],
  spelling: ["kebab", "Camel", "snake", "plain"],
  beat: [50, 500, 2_000],
  size: [3, 5],
  /** The election timeout is 3 to 5 heartbeats, or long enough for a human to see. */
  timeout: ["short", "long"],
  /** A leader that wakes may send one more round before it learns of its successor. */
  wakes: ["quietly", "calling"],
  noise: ["none"],
};

/** Other rates, sizes and names, and habits that make a stream untidy. */
export const OTHER_MINOR = {
  ...MINOR,
  replies: ["none", "-reply", "Resp", "ok"],
  spelling: ["etcd", "ping", "upper", "dotted"],
  beat: [150, 1_000, 5_000],
  size: [4, 7],
  noise: ["writes", "lists resent", "skips inactive", "loses a tenth"],
};

/** Sizes that are even or large, and names in words or of another protocol. */
const THIRD_MINOR = {
  ...MINOR,
  replies: ["none", "-reply", "Reply", "_response"],
  spelling: ["words", "camel", "Request", "keepalive"],
  beat: [100, 300, 750, 1_500],
  size: [3, 5, 6, 9],
  noise: ["none", "writes", "lists resent", "skips inactive"],
};

export const SETS: readonly (typeof MINOR)[] = [MINOR, OTHER_MINOR, THIRD_MINOR];

/** A heartbeat, a request for a vote, and a vote if it isn't named as a reply. */
export const NAMES: Readonly<Record<string, readonly [string, string, string?]>> = {
  kebab: ["heartbeat", "request-vote"],
  Camel: ["AppendEntries", "RequestVote"],
  snake: ["append_entries", "request_vote"],
  plain: ["heartbeat", "request-vote", "vote"],
  etcd: ["MsgHeartbeat", "MsgVote"],
  ping: ["ping", "vote-request", "vote-granted"],
  upper: ["HEARTBEAT", "REQUEST_VOTE"],
  dotted: ["raft.append", "raft.vote"],
  words: ["append entries", "request vote"],
  camel: ["appendEntries", "requestVote"],
  Request: ["AppendEntriesRequest", "RequestVoteRequest"],
  keepalive: ["keepalive", "request-vote"],
};

type OneOfEach<Lists> = {
  [Key in keyof Lists]: Lists[Key] extends readonly (infer One)[] ? One : never;
};
export type Habits = OneOfEach<typeof MAJOR> & OneOfEach<typeof MINOR>;

export const hasElection = ({ story }: Pick<Habits, "story">): boolean =>
  story === "leader dies" || story === "leader freezes";
export const losesLeader = ({ story }: Pick<Habits, "story">): boolean =>
  story.startsWith("leader");
export const isOwn = ({ traffic }: Habits): boolean => traffic === "own" || traffic === "guide";

/** What is left out, and why. */
const LEFT_OUT: Readonly<Record<string, (habits: Habits) => boolean>> = {
  "own traffic needs a `current` node": (h) => isOwn(h) && h.current === "nobody",
  "a dead daemon's own exporter sends nothing, and a running one's is as if beside it": (h) =>
    h.exporter === "inside" && (h.story !== "leader freezes" || h.current !== "n0"),
  "a frozen exporter greets nobody, and can demote itself only when it wakes": (h) =>
    h.exporter === "inside" &&
    (h.viewer === "during" || !["blank before win", "follower after win"].includes(h.end)),
  "only a leader is demoted": (h) => !losesLeader(h) && /^(?:follower|blank)/.test(h.end),
  "nobody wins": (h) => !hasElection(h) && h.end.endsWith("win"),
  "without heartbeats, two listed leaders are also what a real split looks like": (h) =>
    h.traffic === "none" && hasElection(h) && h.end === "never",
  "the stream just ends, and `status` on a recording speaks of its last message": (h) =>
    h.story === "leader and most die" && h.end === "never" && h.votes === "omitted",
  "the same stream as another scene": (h) =>
    (h.story === "nothing happens" && (h.end !== "never" || h.viewer !== "before")) ||
    (h.story !== "leader freezes" && h.wakes === "calling") ||
    (!losesLeader(h) && (h.candidate === "unlisted" || h.votes === "omitted")),
};

export function nameOf(habits: Habits): string {
  return Object.entries(habits)
    .map(([key, value]) => `${key}=${value}`)
    .join(",");
}

function productOf<Lists extends object>(lists: Lists): readonly OneOfEach<Lists>[] {
  const [first, ...others] = Object.entries(lists) as [string, unknown[]][];
  if (first === undefined) return [{} as OneOfEach<Lists>];
  const [key, values] = first;
  const rest: readonly object[] = productOf(Object.fromEntries(others));
  return values.flatMap((value) =>
    rest.map((each) => ({ [key]: value, ...each }) as OneOfEach<Lists>),
  );
}

interface Draw {
  readonly drawn: readonly Habits[];
  readonly possible: number;
}

/** Each combination of the major habits, with `draws` of the possible minor ones. */
export function drawHabits(minor: typeof MINOR, draws: number, seed: number): Draw {
  const minors = productOf(minor);
  const rules = Object.values(LEFT_OUT);
  let possible = 0;

  const drawn = productOf(MAJOR).flatMap((major) => {
    const random = randomOf(`${seed} ${JSON.stringify(major)}`);
    const fitting = minors
      .map((each) => ({ ...major, ...each }))
      .filter((habits) => !rules.some((isLeftOut) => isLeftOut(habits)));
    possible += fitting.length;
    // A sound cluster has few major habits, so it gets more draws.
    const count = major.story === "nothing happens" ? 4 * draws : draws;
    const shuffled = fitting.map((habits) => ({ habits, place: random() }));
    return shuffled
      .toSorted((a, b) => a.place - b.place)
      .slice(0, count)
      .map(({ habits }) => habits);
  });

  return { drawn, possible };
}
