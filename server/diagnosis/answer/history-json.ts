/** The members, leaders and elections that `history --json` prints: see docs/reference/json.md. */
import { extended } from "#viewer/core/base/index.ts";
import {
  type RecordingHistory,
  type Report,
  leadershipsIn,
  placeJson,
  timeFields,
} from "#diagnosis/core/answer/index.ts";
import { type LogHistory, type ReadLogs, placesOf } from "#diagnosis/core/logs/index.ts";

export function logsJson(
  report: Report,
  history: LogHistory,
  { unreadCount, assumed, skipped = [], machines }: ReadLogs,
): object {
  const time = report.clock.iso;
  const { members, clocks, clockJumps, events, group, otherGroups, unusedFiles } = history;
  const leaders = report.leaderships ?? history.leaders;
  const hosts = new Map<string, string>();
  for (const { owner, source } of history.facts) {
    const machine = machines.get(source);
    if (machine !== undefined) hosts.set(owner.name, machine.name);
  }

  return {
    members: members.map((member) => {
      const { offsetMs, errorMs } = clocks.get(member) ?? {};
      const jumps = clockJumps
        .filter((jump) => jump.member === member)
        .map(({ at, byMs }) => ({ at: time(at), backMs: Math.round(byMs) }));

      return {
        name: member.name,
        host: hosts.get(member.name),
        files: member.files,
        // Absent for members without a log of their own. JSON leaves out what is undefined.
        clockOffsetMs: offsetMs,
        clockErrorMs: errorMs,
        clockJumps: unlessEmpty(jumps),
      };
    }),
    leaders: new MappedList(
      leaders,
      ({ leader, term, from, until, end, isAlone, isHearsay, isEndNoticed }) => ({
        name: leader.name,
        term,
        from: time(from),
        firstSeen: isHearsay || undefined,
        until: until === undefined ? undefined : time(until),
        endedUnseen: isEndNoticed || undefined,
        untilLatest:
          end && end.latest !== until && end.latest < Infinity ? time(end.latest) : undefined,
        mayHaveLedOn: end?.latest === Infinity || undefined,
        alone: isAlone,
      }),
    ),
    elections: new MappedList(report.elections, (election) =>
      extended(election, {
        at: time(election.at),
        causedAt: undefined,
        isCauseOlder: undefined,
        loggedAt: undefined,
        evidence: election.evidence.map(placeJson),
      }),
    ),
    events: events.map(({ type, member, at, until, evidence }) => ({
      type,
      member: member.name,
      at: time(at),
      until: until === undefined ? undefined : time(until),
      evidence: placesOf(evidence, history).map(placeJson),
    })),
    group,
    otherGroups: unlessEmpty(otherGroups),
    unusedFiles: unlessEmpty(unusedFiles),
    mixedFiles: unlessEmpty(history.mixedFiles),
    unread: unreadCount,
    assumed: unlessEmpty(assumed),
    skipped: unlessEmpty(skipped),
  };
}

export function recordingJson(report: Report, recording: RecordingHistory): object {
  const { nameOf, history, isOfLogs, unread } = recording;
  const time = timeFields(report.clock);

  return {
    members: [...history.builder.tracks.nodes.values()].map(({ name }) => ({ name })),
    leaders: leadershipsIn(recording).map(
      ({ uuid, term, begin, end, beganUnseen, cutOff, wentDown }) => ({
        name: nameOf(uuid),
        term,
        ...time("from", begin),
        ...time("until", end),
        firstSeen: beganUnseen,
        // In logs, a crash is dated by the last line before it, so the leader may have led for
        // longer.
        lastSeen: cutOff ?? (isOfLogs ? wentDown : undefined),
      }),
    ),
    elections: report.elections.map(({ at, ...election }) => ({
      ...time("at", at),
      ...election,
      causedAt: undefined,
      isCauseOlder: undefined,
      rounds: undefined,
      tries: undefined,
      candidates: unlessEmpty(election.candidates),
      votes: unlessEmpty(election.votes),
      evidence: unlessEmpty(election.evidence.map(placeJson)),
    })),
    unread,
  };
}

function unlessEmpty<T>(list: readonly T[]): readonly T[] | undefined {
  return list.length > 0 ? list : undefined;
}

/** How many items of a list are turned into JSON at once. */
const ITEMS_AT_ONCE = 100;

/** A list whose items are converted to JSON only as they are written, to save memory. */
export class MappedList<Item> {
  readonly #items: readonly Item[];
  readonly #jsonOf: (item: Item) => object;

  constructor(items: readonly Item[], jsonOf: (item: Item) => object) {
    this.#items = items;
    this.#jsonOf = jsonOf;
  }

  *parts(): Generator<string> {
    yield "[";
    for (let from = 0; from < this.#items.length; from += ITEMS_AT_ONCE) {
      const some = this.#items.slice(from, from + ITEMS_AT_ONCE).map(this.#jsonOf);
      yield `${from === 0 ? "" : ","}${JSON.stringify(some).slice(1, -1)}`;
    }
    yield "]";
  }
}

/**
 * Yields a large object's JSON in parts, so that the whole text is never in memory. Its top-level
 * fields may be `MappedList`s.
 */
export function* jsonParts(object: object): Generator<string> {
  const fields = Object.entries(object).filter(([, value]) => value !== undefined);
  yield "{";

  for (const [index, [key, value]] of fields.entries()) {
    yield `${index === 0 ? "" : ","}${JSON.stringify(key)}:`;
    if (value instanceof MappedList) {
      yield* value.parts();
    } else {
      yield JSON.stringify(value);
    }
  }

  yield "}";
}
