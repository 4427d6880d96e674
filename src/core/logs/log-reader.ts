/** Reads what log files say about Raft, line by line, and remembers where each fact stands. */
import { ClockWatch, type TimeJump } from "./clocks/clock-watch.ts";
import { FileTimes } from "./file-times.ts";
import { LineCutter } from "./log-lines.ts";
import type { LogFact, LogSystem, OwnedFact } from "./log-fact.ts";
import type { LogTime } from "./log-time.ts";
import { SYSTEMS } from "./systems/index.ts";
import type { UnwrappedLine } from "./unwrap.ts";

/** Where a line stands, from 1 on. */
export interface LinePlace {
  readonly file: string;
  readonly line: number;
}

export interface LoggedFact extends LinePlace {
  readonly fact: LogFact;
  readonly time: LogTime;
  /** The file and the host that the line came from, with a line end between them. */
  readonly source: string;
  readonly system: string;
  /** In a log of a whole machine. */
  readonly program?: string;
  /** Who wrote it, where the line says so. */
  readonly member?: string;
  readonly group?: string;
}

export interface ReadLogs {
  /** File by file, in the order of their lines. */
  readonly facts: readonly LoggedFact[];
  readonly systems: readonly string[];
  /** The time of each file's first line, as it stands there. */
  readonly begins: ReadonlyMap<string, number>;
  /** The time of each file's last line, as it stands there. */
  readonly ends: ReadonlyMap<string, number>;
  /** Where the times of a file go back. */
  readonly timeJumps: ReadonlyMap<string, readonly TimeJump[]>;
  readonly lines: number;
  /** Lines that look like Raft's and match no pattern, which a new version may have brought. */
  readonly unread: readonly (LinePlace & { readonly text: string })[];
  readonly unreadCount: number;
  /** Files in which JSON objects follow each other without line ends, and count as lines. */
  readonly objectFiles: ReadonlySet<string>;
}

const UNREAD_LISTED = 20;
/** The first and the last line may have no time, as in a stack trace, but one near has. */
const EDGE_LETTERS = 32_000;
/** journald's first line, and a message that it wrote as an array of bytes. */
const JOURNAL_WORDS = ["Logs begin", "Journal begins", String.raw`MESSAGE"[^\[]{0,3}\[`];
/** Most lines have none of these: they are passed over before anything of them is parsed. */
const WORDS = [...new Set([...JOURNAL_WORDS, ...SYSTEMS.flatMap(({ words }) => words)])].join("|");

export class LogReader {
  readonly #year: number;
  readonly #facts: Writable<LoggedFact>[] = [];
  readonly #systems = new Set<string>();
  readonly #begins = new Map<string, number>();
  readonly #ends = new Map<string, number>();
  readonly #watches = new Map<string, ClockWatch>();
  readonly #objectFiles = new Set<string>();
  readonly #unread: (LinePlace & { readonly text: string })[] = [];
  #lastSource = { file: "", host: "", source: "" };
  /** All systems, the last one that was found first. */
  #likely = SYSTEMS;
  #unreadCount = 0;
  #lines = 0;

  /** `year`: for times without one, unless the file tells it. */
  constructor(year: number) {
    this.#year = year;
  }

  /** Takes a file in parts, in their order. */
  open(file: string): { readonly add: (part: string) => void; readonly end: () => void } {
    const cutter = new LineCutter();
    const words = new RegExp(WORDS, "g");
    const watch = new ClockWatch();
    this.#watches.set(file, watch);
    const times = new FileTimes(this.#year);
    const firstFact = this.#facts.length;
    let line = 0;
    let [head, tail] = ["", ""];
    const read = (text: string, earlier: string, later: string): void => {
      const hadZone = times.zoneMs !== undefined;
      const unwrapped = times.read(text, earlier, later);
      if (!hadZone && times.zoneMs !== undefined)
        for (const fact of this.#facts.slice(firstFact)) fact.time = times.inUtc(fact.time);
      if (unwrapped.time !== undefined) this.#take({ file, line }, text, unwrapped, unwrapped.time);
    };
    const readAll = (lines: string): void => {
      const firstLine = line;
      let at = 0;
      const skipTo = (end: number): void => {
        for (; at < end; at = lines.indexOf("\n", at) + 1) line += 1;
      };
      words.lastIndex = 0;
      for (let found = words.exec(lines); found !== null; found = words.exec(lines)) {
        const begin = lines.lastIndexOf("\n", found.index) + 1;
        const end = lines.indexOf("\n", found.index);
        skipTo(end);
        const earlier = begin > 0 ? lines.slice(0, begin) : tail;
        read(copyOf(lines.slice(begin, end)), earlier, lines.slice(end));
        words.lastIndex = end;
      }
      skipTo(lines.length);
      watch.add(lines, firstLine + 1, times.year);
      this.#lines += line - firstLine;
      if (head.length < EDGE_LETTERS) head += copyOf(lines.slice(0, EDGE_LETTERS));
      tail = copyOf(lastLinesOf(lines.length < EDGE_LETTERS ? tail + lines : lines));
      if (cutter.hasObjectLines) this.#objectFiles.add(file);
    };
    return {
      add: (part) => readAll(cutter.add(part)),
      end: () => {
        readAll(cutter.end());
        const [begin = 0, end = 0] = times.edges(head, tail);
        if (begin > 0) this.#begins.set(file, begin);
        if (end > 0) this.#ends.set(file, end);
      },
    };
  }

  get result(): ReadLogs {
    return {
      facts: this.#facts,
      systems: [...this.#systems],
      begins: this.#begins,
      ends: this.#ends,
      timeJumps: new Map([...this.#watches].map(([file, { jumps }]) => [file, jumps])),
      lines: this.#lines,
      unread: this.#unread,
      unreadCount: this.#unreadCount,
      objectFiles: this.#objectFiles,
    };
  }

  #take(place: LinePlace, text: string, unwrapped: UnwrappedLine, time: LogTime): void {
    const found = factsIn(unwrapped, this.#likely);
    if (found === undefined) return;
    // The next line is mostly of the same system.
    if (found.system !== this.#likely[0])
      this.#likely = [found.system, ...SYSTEMS.filter((system) => system !== found.system)];
    if (found.facts === undefined) {
      this.#unreadCount += 1;
      if (this.#unread.length < UNREAD_LISTED) this.#unread.push({ ...place, text });
      return;
    }
    const source = this.#sourceOf(place.file, unwrapped.host);
    const system = found.system.name;
    if (found.facts.length > 0) this.#systems.add(system);
    const { file, line } = place;
    for (const { fact, member, group } of found.facts) {
      const logged: Writable<LoggedFact> = { fact, file, line, time, source, system };
      if (unwrapped.program !== undefined) logged.program = unwrapped.program;
      if (member !== undefined) logged.member = member;
      if (group !== undefined) logged.group = group;
      this.#facts.push(logged);
    }
  }

  /** The same text for all lines of a source. */
  #sourceOf(file: string, host = ""): string {
    const last = this.#lastSource;
    if (last.file === file && last.host === host) return last.source;
    const source = `${file}\n${host}`;
    this.#lastSource = { file, host, source };
    return source;
  }
}

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };

interface Found {
  readonly system: LogSystem;
  /** Absent if it looks like Raft's, and says nothing that we know. */
  readonly facts?: readonly OwnedFact[];
}

/** Undefined if the line is not about Raft. */
function factsIn(
  { message, fields }: UnwrappedLine,
  systems: readonly LogSystem[],
): Found | undefined {
  for (const system of systems) {
    for (const { pattern, read } of system.lines) {
      const found = pattern.exec(message);
      if (found !== null) return { system, facts: read([message, ...found.slice(1)], fields) };
    }
  }
  const system = systems.find(({ looksLikeRaft }) => looksLikeRaft.test(message));
  return system && { system };
}

/** Engines keep a long text in memory as long as any part of it that was cut out. */
function copyOf(part: string): string {
  return ` ${part}`.slice(1);
}

/** The last whole lines, as many as fit. */
function lastLinesOf(lines: string): string {
  const end = lines.slice(-EDGE_LETTERS);
  return end.length < lines.length ? end.slice(end.indexOf("\n") + 1) : end;
}
