/**
 * Holds where and when a line was logged. There may be millions, so a record shares what it can
 * with its neighbours, and its fields are getters: a spread does not copy them.
 */
import type { LoggedFact } from "../log-fact.ts";
import type { LogTime } from "../log-time.ts";
import { sharedName } from "./shared-names.ts";

type LoggedLine = Omit<LoggedFact, "fact" | "term" | "system"> & {
  readonly system?: string;
};

/** The line numbers and times of many records. Typed arrays save a heap object for each time. */
export class Page {
  readonly lines: Uint32Array<ArrayBuffer>;
  readonly written: Float64Array<ArrayBuffer>;
  /** The times after clock alignment. This is the same array as `written` until one differs. */
  aligned: Float64Array;
  groups: (string | undefined)[] | undefined;
  rows = 0;

  /** Creates an empty page, or takes over the arrays of a page `sent` from another thread. */
  constructor(sent?: Page) {
    this.lines = sent?.lines ?? new Uint32Array(PAGE_ROWS);
    this.written = sent?.written ?? new Float64Array(PAGE_ROWS);
    this.aligned = this.written;
    this.groups = sent?.groups?.map(sharedName);
  }
}

const PAGE_ROWS = 1_024;
let openPage: Page | undefined;

/** What many lines have in common: where they are from, and the form of their times. */
export interface LineOrigin extends Omit<LoggedLine, "line" | "time" | "group"> {
  readonly system: string;
  readonly form: Omit<LogTime, "at" | "lacks"> & { readonly lacks?: LogTime["lacks"] };
  readonly page: Page;
  /** The member that wrote the lines, once that is known. */
  readonly writer: unknown;
}

/** Where a record's line is stored. */
export interface StoredLine {
  readonly origin: LineOrigin;
  readonly row: number;
}

export function storeLine(logged: LoggedLine, writer: unknown): StoredLine {
  const { time, group } = logged;
  // A page that was transferred to another thread has length 0, so it counts as full too.
  if (openPage === undefined || openPage.rows >= openPage.lines.length) openPage = new Page();
  const page = openPage;
  const row = page.rows;
  page.rows += 1;
  page.lines[row] = logged.line;
  page.aligned[row] = time.at;
  page.written[row] = time.at;

  if (group !== undefined) {
    page.groups ??= Array.from({ length: PAGE_ROWS });
    page.groups[row] = group;
  }

  return { origin: originOf(logged, time, page, writer), row };
}

function timeOf({ precisionMs, hasZone, lacks }: LineOrigin["form"], at: number): LogTime {
  return lacks === undefined ? { at, precisionMs, hasZone } : { at, precisionMs, hasZone, lacks };
}

export class LineRecord implements StoredLine {
  // Without `declare`, each field would be set twice.
  declare origin: LineOrigin;
  declare readonly row: number;

  constructor({ origin, row }: StoredLine) {
    this.origin = origin;
    this.row = row;
  }

  protected get writer(): unknown {
    return this.origin.writer;
  }

  protected set writer(writer: unknown) {
    const { origin } = this;
    if (rewritten.from !== origin || rewritten.to?.writer !== writer) {
      rewritten = { from: origin, to: originOf(origin, origin.form, origin.page, writer) };
    }
    this.origin = rewritten.to as LineOrigin;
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

  set source(source: string) {
    const { form, page, writer } = this.origin;
    this.origin = originOf({ ...this.origin, source }, form, page, writer);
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

  /** The line's time on the aligned clock. Before alignment, it is the time as written. */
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

/** The number of origins cached for reuse, and so of writers that can alternate and still share. */
const ORIGINS_LIMIT = 16;
/** The cached origins, newest first. */
const origins: LineOrigin[] = [];
/** Caches the last change of an origin's writer, because the next record usually needs the same. */
let rewritten: { readonly from?: LineOrigin; readonly to?: LineOrigin } = {};

export function originOf(
  logged: Omit<LoggedLine, "line" | "time">,
  form: LineOrigin["form"],
  page: Page,
  writer: unknown,
): LineOrigin {
  const { file, source, system = "", program, pid, member } = logged;
  for (const known of origins) {
    if (known.page !== page || known.writer !== writer) continue;
    const isSameWriter = known.member === member && known.program === program && known.pid === pid;
    const isSameLog = known.source === source && known.file === file && known.system === system;
    if (isSameWriter && isSameLog && isSameForm(known.form, form)) return known;
  }

  // Copy the fields into an object of one fixed shape, which engines access faster.
  const own = { precisionMs: form.precisionMs, hasZone: form.hasZone, lacks: form.lacks };
  const origin = { file, source, system, program, pid, member, form: own, page, writer };
  if (origins.unshift(origin) > ORIGINS_LIMIT) origins.pop();
  return origin;
}

function isSameForm(a: LineOrigin["form"], b: LineOrigin["form"]): boolean {
  return a.precisionMs === b.precisionMs && a.hasZone === b.hasZone && a.lacks === b.lacks;
}
