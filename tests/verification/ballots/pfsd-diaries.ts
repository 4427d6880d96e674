/** Reads the three forms in which the daemons of pfsd's recordings wrote down their own state. */

/** What a line says. `at` is the time of day in milliseconds, and `member` is empty for a cut. */
export interface Entry {
  readonly at: number;
  readonly member: string;
  readonly process?: "runs" | "frozen" | "down";
  readonly role?: string;
  readonly term?: number;
  readonly vote?: string;
  readonly cuts?: ReadonlySet<string>;
  /** The member, as a candidate, was refused. */
  readonly refusal?: { readonly voter: string; readonly term: number; readonly voterTerm: number };
  /** The member, as a leader, was answered with a newer term. */
  readonly toldBy?: { readonly by: string; readonly newTerm: number };
}

export interface Diary {
  readonly entries: readonly Entry[];
  /** How late a line may have been written. */
  readonly lateMs: number;
  /** Whether a state names the member's vote. */
  readonly hasVotes: boolean;
  /** Whether it has every state and every answer. */
  readonly isComplete: boolean;
}

type Reading = readonly [RegExp, (...parts: string[]) => Omit<Entry, "at"> | Omit<Entry, "at">[]];

/** A poll waits this long for a frozen member, and is written down after that. */
const SILENT_MS = 2_000;

const PROCESSES: Readonly<Record<string, NonNullable<Entry["process"]>>> = {
  start: "runs",
  mounted: "runs",
  thaw: "runs",
  "kill -CONT": "runs",
  freeze: "frozen",
  "kill -STOP": "frozen",
  kill: "down",
  "kill -KILL": "down",
};

const ACTIONS: readonly Reading[] = [
  [
    new RegExp(`^(?:DO|ACT) +(${Object.keys(PROCESSES).join("|")}) (host-\\d)`),
    (action, member) => ({
      member,
      process: PROCESSES[action]!,
      ...(PROCESSES[action] === "down" && { role: "follower" }),
    }),
  ],
  [/^(?:(?:DO|ACT) +)?heal/, () => cut("", "")],
];

/** The state files, polled every 60 ms on a busy machine, and some lines of the logs. */
export function readClass(text: string): Diary {
  const entries = read(text, [
    ...ACTIONS,
    [/^DO +cut hosts 1 5 from/, () => cut("15", "234")],
    [
      /^(\S+) disk term=(\d+) vote=(\S+)/,
      (member, term, vote) => ({
        member,
        term: Number(term),
        ...(vote !== "-" && { vote }),
        // The first leader's log begins before these lines.
        ...(term === "1" && vote === member && { role: "leader" }),
      }),
    ],
    [
      /^(\S+) log +Started leading for term (\d+)/,
      (member, term) => ({ member, role: "leader", term: Number(term) }),
    ],
    // A leader that has “stopped leading” keeps its role until it stands, or follows another.
    [/^(\S+) log +Starting new election/, (member) => ({ member, role: "candidate" })],
  ]);

  return { entries: withRolesLeft(entries), lateMs: 1_000, hasVotes: true, isComplete: false };
}

/** A member that is in a newer term than the one that it won is no leader. */
function withRolesLeft(entries: readonly Entry[]): readonly Entry[] {
  const led = new Map<string, number | undefined>();
  return entries.map((entry) => {
    const { member, role, term } = entry;
    if (role === "leader") led.set(member, term);
    const hasLeft = term !== undefined && term !== led.get(member);
    return hasLeft ? { ...entry, role: "follower" } : entry;
  });
}

/** Each daemon logged every change of its state, and each answer that it got. */
export function readLecture(text: string): Diary {
  const names = new Map(
    [...text.matchAll(/(host-\d) .* me=(\w+)/g)].map(([, name, id]) => [id!, name!]),
  );
  const nameOf = (id: string): string => names.get(id)!;
  const led = new Map<string, string>();

  const entries = read(text, [
    ...ACTIONS,
    [/^ACT cut host-(\d)/, (host) => cut(host, "12345".replace(host, ""))],
    [
      /^(\S+) (leader|follower|candidate) term=(\d+) \S+ vote=(\w*)/,
      (member, role, term, vote) => {
        // A leader whose timer runs out raises its term before it changes its role.
        const isLeftOver = role === "leader" && vote === "" && led.has(member);
        if (role === "leader") led.set(member, term);
        const state = { member, role: isLeftOver ? "candidate" : role, term: Number(term) };
        return vote ? { ...state, vote: nameOf(vote) } : state;
      },
    ],
    [
      /^(\S+) vote-reply for-term=(\d+) from=(\w+) granted=false term=(\d+)/,
      (member, term, voter, voterTerm) => ({
        member,
        refusal: { voter: nameOf(voter), term: Number(term), voterTerm: Number(voterTerm) },
      }),
    ],
    [
      /^(\S+) stops-sending reply-term=(\d+) from=(\w+)/,
      (member, term, by) => ({ member, toldBy: { by: nameOf(by), newTerm: Number(term) } }),
    ],
  ]);

  return { entries, lateMs: 200, hasVotes: true, isComplete: true };
}

/** Each member's role and term, polled three times a second. A candidate has voted for itself. */
export function readPolls(text: string, faults: readonly string[]): Diary {
  const stateOf = (poll: string): Omit<Entry, "at"> => {
    const [, host, role = "", term] = /(\d):(\w+)(?: t(\d+))?/.exec(poll)!;
    const member = `host-${host}`;
    if (role === "silent") return { member, process: "frozen" };
    if (role === "down") return { member, process: "down", role: "follower" };
    return { member, process: "runs", role, term: Number(term) };
  };

  const polls = read([text, ...faults].join("\n"), [
    ...ACTIONS,
    [/^cut (\d+) (\d+)/, cut],
    [/^(\d:.*)/, (line) => line.split("|").map(stateOf)],
  ]);

  // A refused candidate takes the newer term a moment before it follows, so one poll proves nothing.
  const entries = polls.map((entry) => {
    const { member, role, term, at } = entry;
    const next = polls.find((each) => each.member === member && each.at > at);
    const isSure =
      role === "leader" || (role === "candidate" && next?.role === role && next.term === term);
    const hasWaited = polls.some((each) => each.at === at && each.process === "frozen");
    return { ...entry, at: hasWaited ? at - SILENT_MS : at, ...(isSure && { vote: member }) };
  });

  return { entries, lateMs: 1_000, hasVotes: false, isComplete: false };
}

function read(text: string, readings: readonly Reading[]): readonly Entry[] {
  return [...text.matchAll(/^(\d\d:\d\d:\d\d\.\d+) (.*)/gm)].flatMap(([, time, line]) => {
    const at = Date.parse(`1970-01-01T${time}Z`);
    return readings.flatMap(([words, entryOf]) => {
      const parts = words.exec(line!)?.slice(1);
      return parts ? [entryOf(...parts)].flat().map((entry) => ({ ...entry, at })) : [];
    });
  });
}

/** Each side is the digits of its hosts. */
function cut(side: string, other: string): Omit<Entry, "at"> {
  const links = side.split("").flatMap((a) => other.split("").map((b) => `host-${a} host-${b}`));
  return { member: "", cuts: new Set(links) };
}
