/**
 * Holds where and when a line was logged. There may be millions, so a record shares what it can
 * with its neighbours, and its fields are getters: a spread does not copy them.
 */
import type { LoggedFact } from "../log-fact.ts";
import type { LogTime } from "../log-time.ts";
import { sharedName } from "./shared-names.ts";

export type LoggedLine = Omit<LoggedFact, "fact" | "term" | "system"> & {
  readonly system?: string;
};

/** The numbers of some records. In an object, each time would be one more object. */
class Page {
  readonly lines = new Uint32Array(PAGE_ROWS);
  readonly written = new Float64Array(PAGE_ROWS);
  /** The same array as `written`, until a time differs. */
  aligned = this.written;
  groups: (string | undefined)[] | undefined;
  rows = 0;
}

const PAGE_ROWS = 1_024;
let openPage: Page | undefined;

/** What many lines have in common: where they are from, and the form of their times. */
interface Origin extends Omit<LoggedLine, "line" | "time" | "group"> {
  readonly system: string;
  readonly form: Omit<LogTime, "at" | "lacks"> & { readonly lacks?: LogTime["lacks"] };
  readonly page: Page;
  /** Who has written them, once that is known. */
  readonly writer: unknown;
}

/** Records as they go to another thread: an origin and a row for each. */
export interface PackedLines {
  readonly origins: readonly Origin[];
  readonly rows: Uint16Array;
}

export function lineAt({ origins: all, rows }: PackedLines, index: number): LoggedLine {
  const { file, source, system, program, pid, member, form, page } = all[index] as Origin;
  const row = rows[index] as number;
  const [line, time] = [page.lines[row] as number, timeOf(form, page.written[row] as number)];
  return {
    file,
    source,
    system,
    program,
    pid,
    member,
    line,
    time,
    group: sharedName(page.groups?.[row]),
  };
}

function timeOf({ precisionMs, hasZone, lacks }: Origin["form"], at: number): LogTime {
  return lacks === undefined ? { at, precisionMs, hasZone } : { at, precisionMs, hasZone, lacks };
}

export class LineRecord {
  // Without `declare`, each field would be set twice.
  declare private origin: Origin;
  declare private readonly row: number;

  constructor(logged: LoggedLine, writer: unknown) {
    const { time, group } = logged;
    if (openPage === undefined || openPage.rows === PAGE_ROWS) openPage = new Page();
    const page = openPage;
    const row = page.rows++;
    this.origin = originOf(logged, time, page, writer);
    this.row = row;
    page.lines[row] = logged.line;
    page.written[row] = page.aligned[row] = time.at;
    if (group !== undefined) (page.groups ??= Array.from({ length: PAGE_ROWS }))[row] = group;
  }

  static pack(records: readonly LineRecord[]): PackedLines {
    const rows = new Uint16Array(records.map(({ row }) => row));
    return { origins: records.map(({ origin }) => origin), rows };
  }

  protected get writer(): unknown {
    return this.origin.writer;
  }

  protected set writer(writer: unknown) {
    const { origin } = this;
    if (rewritten.from !== origin || rewritten.to?.writer !== writer)
      rewritten = { from: origin, to: originOf(origin, origin.form, origin.page, writer) };
    this.origin = rewritten.to as Origin;
  }

  get line(): number {
    return this.origin.page.lines[this.row] as number;
  }

  get group(): string | undefined {
    return this.origin.page.groups?.[this.row];
  }

  get file(): string {
    return this.origin.file;
  }

  get source(): string {
    return this.origin.source;
  }

  get system(): string {
    return this.origin.system;
  }

  get program(): string | undefined {
    return this.origin.program;
  }

  set program(program: string | undefined) {
    const { form, page, writer } = this.origin;
    this.origin = originOf({ ...this.origin, program }, form, page, writer);
  }

  get pid(): number | undefined {
    return this.origin.pid;
  }

  get member(): string | undefined {
    return this.origin.member;
  }

  get time(): LogTime {
    return timeOf(this.origin.form, this.origin.page.written[this.row] as number);
  }

  set time(time: LogTime) {
    const { row, origin } = this;
    const { written, aligned } = origin.page;
    this.origin = originOf(origin, time, origin.page, origin.writer);
    if (aligned[row] === written[row]) aligned[row] = time.at;
    written[row] = time.at;
  }

  /** Its time as written, until the clocks are aligned. */
  get at(): number {
    return this.origin.page.aligned[this.row] as number;
  }

  set at(at: number) {
    if (at === this.at) return;
    const { page } = this.origin;
    if (page.aligned === page.written) page.aligned = page.written.slice();
    page.aligned[this.row] = at;
  }
}

/** So many writers may take turns in a log and still share. */
const ORIGINS_LIMIT = 16;
/** The newest first. */
const origins: Origin[] = [];
/** The last change of a writer. The next record mostly makes the same. */
let rewritten: { readonly from?: Origin; readonly to?: Origin } = {};

function originOf(
  logged: Omit<LoggedLine, "line" | "time">,
  form: Origin["form"],
  page: Page,
  writer: unknown,
): Origin {
  const { file, source, system = "", program, pid, member } = logged;
  for (const known of origins) {
    if (known.page !== page || known.writer !== writer) continue;
    const isSameWriter = known.member === member && known.program === program && known.pid === pid;
    const isSameLog = known.source === source && known.file === file && known.system === system;
    if (isSameWriter && isSameLog && isSameForm(known.form, form)) return known;
  }
  // Times come in many shapes, which would be slow to read.
  const own = { precisionMs: form.precisionMs, hasZone: form.hasZone, lacks: form.lacks };
  const origin = { file, source, system, program, pid, member, form: own, page, writer };
  if (origins.unshift(origin) > ORIGINS_LIMIT) origins.pop();
  return origin;
}

function isSameForm(a: Origin["form"], b: Origin["form"]): boolean {
  return a.precisionMs === b.precisionMs && a.hasZone === b.hasZone && a.lacks === b.lacks;
}
