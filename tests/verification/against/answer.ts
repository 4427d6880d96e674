/** What a build says of one input: the facts in its JSON, without the sentences. */

export interface Answer {
  /** The exit code of each command, or "crash". */
  readonly exits: Readonly<Record<string, number | "crash">>;
  readonly state: string;
  /** Who leads at the end. */
  readonly leaders: readonly string[];
  readonly leaderships: readonly Leadership[];
  readonly elections: readonly Election[];
  readonly problems: readonly Problem[];
}

/** A time of day, or the milliseconds since the start of a recording that has none. */
type Time = string | number | undefined;

type Leadership = {
  readonly name: string;
  readonly term?: number | undefined;
  readonly from?: Time;
  readonly until?: Time;
};

type Election = {
  readonly winner?: string | undefined;
  readonly term?: number | undefined;
  readonly at?: Time;
  readonly candidates: readonly string[];
  /** Each as `voteText` writes it. */
  readonly votes: readonly string[];
  readonly cause?: string | undefined;
  readonly culprit?: string | undefined;
};

type Problem = {
  readonly kind: string;
  readonly members: readonly string[];
  readonly from?: Time;
  readonly until?: Time;
  readonly count?: number | undefined;
  readonly confidence?: string | undefined;
};

/** What one command did. */
export interface Result {
  readonly code?: number;
  readonly output?: string;
  readonly crash?: string;
}

type Times = Partial<Record<`${"at" | "from" | "until"}${"" | "Ms"}`, string | number>>;

/** The part of docs/reference/json.md that is compared. */
interface Printed {
  readonly status?: { readonly state: string; readonly leaders: readonly string[] };
  readonly leaders?: readonly (Leadership & Times)[];
  readonly problems?: readonly (Problem & Times)[];
  readonly elections?: readonly (Omit<Election, "candidates" | "votes"> &
    Times & {
      readonly candidates?: readonly string[];
      readonly votes?: readonly { from: string; for: string; granted: boolean }[];
    })[];
}

export function voteText(voter: string, candidate: string, isGranted: boolean): string {
  return `${voter} ${isGranted ? "for" : "against"} ${candidate}`;
}

/** `results` has the result of each command, by its name. */
export function answerOf(results: Readonly<Record<string, Result>>): Answer {
  const { status } = printed(results["status"]);
  const { leaders = [], elections = [], problems = [] } = printed(results["history"]);
  const exits = Object.entries(results).map(([name, { code }]) => [name, code ?? "crash"] as const);

  return {
    exits: Object.fromEntries(exits),
    state: status?.state ?? "none",
    leaders: status?.leaders.toSorted() ?? [],
    leaderships: leaders.map((each) => ({
      name: each.name,
      term: each.term,
      from: timeIn(each, "from"),
      until: timeIn(each, "until"),
    })),
    elections: elections.map((each) => ({
      winner: each.winner,
      term: each.term,
      at: timeIn(each, "at"),
      candidates: each.candidates?.toSorted() ?? [],
      votes:
        each.votes?.map((vote) => voteText(vote.from, vote.for, vote.granted)).toSorted() ?? [],
      cause: each.cause,
      culprit: each.culprit,
    })),
    problems: problems.map((each) => ({
      kind: each.kind,
      members: each.members.toSorted(),
      from: timeIn(each, "from"),
      until: timeIn(each, "until"),
      count: each.count,
      confidence: each.confidence,
    })),
  };
}

function printed(result: Result | undefined): Printed {
  return result?.output ? (JSON.parse(result.output) as Printed) : {};
}

/** Leaves out the year: for a log without one it is a guess, which changes as time passes. */
function timeIn(times: Times, name: "at" | "from" | "until"): Time {
  const time = times[name];
  return typeof time === "string" ? time.slice("2000-".length) : times[`${name}Ms`];
}
