/** A list of dated records for each member, which can be read at any instant. */
import { type Instant, entryOf, firstIndexWhere } from "#viewer/core/base/index.ts";

export interface DatedRecord {
  readonly reportedAt: Instant;
}

/**
 * The most members, and records per member, that are kept. At one heartbeat a second, the records
 * cover at least two hours.
 */
const LIMITS = { members: 32, records: 16_384 };

export class MemberRecords<Dated extends DatedRecord> {
  /** By uuid, and oldest first. */
  readonly byMember = new Map<string, Dated[]>();

  /**
   * Records that come closer than `grainMs` are thinned out. The newest always stays, and so does
   * the last one before a pause.
   */
  add(uuid: string, record: Dated, grainMs = 0): void {
    const records = entryOf(this.byMember, uuid, () => []);
    if (record.reportedAt - (records.at(-2)?.reportedAt ?? -Infinity) < grainMs) records.pop();
    records.push(record);
    if (records.length > LIMITS.records) records.splice(0, LIMITS.records / 2);
    if (this.byMember.size <= LIMITS.members) return;

    const [oldest = ""] = this.byMember.keys();
    this.byMember.delete(oldest);
  }

  /** The member's last record up to the instant. */
  lastAt(uuid: string, at: number): Dated | undefined {
    const records = this.byMember.get(uuid) ?? [];
    const end = firstIndexWhere(0, records.length, (n) => (records[n]?.reportedAt ?? 0) > at);
    return records[end - 1];
  }

  /** Drops all records after the instant. */
  cut(at: Instant): void {
    for (const records of this.byMember.values()) {
      records.length = records.findLastIndex(({ reportedAt }) => reportedAt <= at) + 1;
    }
  }
}
