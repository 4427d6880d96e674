/**
 * The objects that store signs. Later stages fill in writer and aligned time without copying them.
 */
import { LineRecord, type StoredLine, storeLine } from "./line-record.ts";
import type { LinePlace } from "../log-fact.ts";
import type { LogTime } from "../log-time.ts";
import type { Sign } from "../sign.ts";
import type { Wording } from "./wording.ts";

/** A sign of a problem, with the repeats that closely followed it. Its fields may be getters. */
export interface LoggedSign extends Wording, LinePlace {
  readonly sign: Sign;
  readonly source: string;
  readonly program: string | undefined;
  time: LogTime;
  count: number;
  /** True if some of the repeats have a different message. */
  isMixed: boolean;
  /** The time from the first occurrence to the last repeat. */
  spanMs: number;
}

/**
 * A sign with its time aligned to the first member's clock, and its members resolved to names. Its
 * fields may be getters, so copy it with `plainSign`.
 */
export interface TimedSign extends Omit<LoggedSign, "time" | "spanMs" | "program"> {
  readonly at: number;
  /** The time of the sign's last repeat. */
  readonly lastAt: number;
  readonly by: string;
  /**
   * The name of the member that `sign.peer` refers to, or the raw id or address if none matches.
   */
  readonly peer: string | undefined;
}

export type SignFields = Pick<LoggedSign, "sign" | keyof Wording> & Partial<LoggedSign>;

export class SignRecord extends LineRecord implements LoggedSign, TimedSign {
  readonly sign: Sign;
  readonly model: Wording["model"];
  readonly changes: string;
  count: number;
  isMixed: boolean;
  spanMs: number;
  peer: string | undefined = undefined;

  constructor(line: StoredLine, told: SignFields) {
    super(line);
    this.sign = told.sign;
    this.model = told.model;
    this.changes = told.changes;
    this.count = told.count ?? 1;
    this.isMixed = told.isMixed ?? false;
    this.spanMs = told.spanMs ?? 0;
  }

  /** The name of the member that logged the sign. Empty until `writtenBy` sets it. */
  get by(): string {
    return this.writer as string;
  }

  set by(name: string) {
    this.writer = name;
  }

  get lastAt(): number {
    return this.at + this.spanMs;
  }
}

/** Sets a sign's writer and aligned time: in place the first time, and afterwards in a copy. */
export function writtenBy(logged: LoggedSign, by: string, at: number): SignRecord {
  const record =
    logged instanceof SignRecord && logged.by === ""
      ? logged
      : new SignRecord(storeLine(logged, by), logged);
  record.by = by;
  record.at = at;
  return record;
}

/** A copy without getters, for a spread or for another thread. */
export function plainSign(timed: TimedSign): TimedSign {
  const { sign, file, line, source, model, changes, count, isMixed, at, lastAt, by, peer } = timed;
  return { sign, file, line, source, model, changes, count, isMixed, at, lastAt, by, peer };
}
