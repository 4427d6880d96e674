/** What a reader should know about logs: corrected clocks, other groups, unread lines. */
import { countOf, displayText, groupBy, listOf } from "../../base/index.ts";
import {
  type LogHistory,
  type ReadLogs,
  mixedLinesNote,
  stepsBackNotes,
  unreadSentence,
} from "../../logs/index.ts";
import type { AnswerClock } from "../answer-clock.ts";
import { fileText } from "../parts/places.ts";

export type UnreadLines = Pick<ReadLogs, "unread" | "unreadCount" | "assumed" | "skipped">;

const GROUPS_SHOWN = 5;
const FILES_NAMED = 3;

export function notesOn(
  history: LogHistory,
  logs: UnreadLines,
  clock: AnswerClock,
): readonly string[] {
  const { otherGroups, mixedFiles } = history;
  const notes = [...clockLines(history, clock.exact), ...stepsBackNotes(history.stepsBack)];
  const matters =
    history.allGroups !== undefined || history.leaders.some(({ end }) => end?.isInGap);
  for (const { from, to } of matters ? history.uncovered : [])
    notes.push(
      `No log covers ${clock.time(from)} to ${clock.time(to)}. Add the lines of that time.`,
    );
  notes.push(
    ...mixedFiles.map(mixedLinesNote),
    ...joinedFilesNotes(history),
    ...sharedIdNotes(history),
  );
  const { withoutRaft } = history.habits;
  if (withoutRaft && history.facts.some(({ fact }) => fact.type === "client"))
    notes.push(withoutRaft);
  if (otherGroups.length > 0) {
    const some = otherGroups.slice(0, GROUPS_SHOWN).join(", ");
    notes.push(`Other groups (${otherGroups.length}): ${some}. Choose one with --group.`);
  }
  const [first] = logs.unread;
  if (first !== undefined) notes.push(`${unreadSentence(logs)}: ${displayText(first.text, 200)}`);
  notes.push(...unusedFilesNotes(history), ...(logs.skipped ?? []), ...logs.assumed);
  return notes;
}

/** Without titles or prefixes, nothing shows where one member's lines end. */
function joinedFilesNotes({ members, facts, mixedFiles }: LogHistory): readonly string[] {
  const firsts = members.flatMap(
    (member) => (member.files.length > 0 && facts.find(({ owner }) => owner === member)) || [],
  );
  return [...groupBy(firsts, ({ source }) => source).values()].flatMap(([{ file }, second]) =>
    second === undefined || mixedFiles.includes(file)
      ? []
      : `${displayText(fileText(file), 200)} has lines of several members. Those that name no ` +
        "writer were given to that of the lines around them, which is a guess.",
  );
}

/** etcd makes an id of the peer address, so servers that take turns on one port share theirs. */
function sharedIdNotes({ facts, habits }: LogHistory): readonly string[] {
  const named = facts.filter(
    ({ fact }) => fact.type === "named" && habits.knowsMembersBy === "ids",
  );
  return [...groupBy(named, ({ owner }) => owner).values()].flatMap((own) => {
    const names = new Set(own.map(({ fact }) => displayText(fact.name ?? "", 100)));
    return names.size < 2
      ? []
      : `${listOf([...names])} are shown as one member, which may be wrong. If they are ` +
          "different servers, pass a file for each, with the lines of one run.";
  });
}

/** A member has "no log" also if its log has no line that Raftglass knows. */
function unusedFilesNotes(history: LogHistory): readonly string[] {
  const { members, signs } = history;
  const lacksLog = !history.areAllMembersKnown || members.some(({ files }) => files.length === 0);
  const hosts = lacksLog ? history.unusedHosts : [];
  const noun = hosts.length > 0 ? "other log" : "other file";
  const unused = [...history.unusedFiles, ...hosts.map((host) => `the log of ${host}`)];
  if (members.length === 0 || unused.length === 0) return [];
  const writers = new Set(members.flatMap(({ name, files }) => (files.length > 0 ? name : [])));
  const hasLog = (name?: string): boolean => name === undefined || writers.has(name);
  const files =
    unused.length > FILES_NAMED
      ? countOf(unused.length, noun)
      : listOf(unused.map((file) => displayText(fileText(file), 200)));
  const isWhole = writers.size === members.length && signs.every(({ peer }) => hasLog(peer));
  if (isWhole || unused.length > FILES_NAMED)
    return [`Raftglass found no event of a member in ${files}.`];
  return [
    `No line of ${files} was used. A member without a log may have written ` +
      `${unused.length === 1 ? "it" : "one of them"}.`,
  ];
}

function clockLines(history: LogHistory, time: (at: number) => string): readonly string[] {
  const { members, clocks } = history;
  const lines: string[] = [];
  const shifted = members.filter((member) => (clocks.get(member)?.offsetMs ?? 0) !== 0);
  for (const member of shifted) {
    const { offsetMs = 0, errorMs } = clocks.get(member) ?? {};
    const side = offsetMs > 0 ? "ahead" : "behind";
    const by = seconds(Math.abs(offsetMs));
    const clock = `The clock on ${member.name}`;
    lines.push(
      errorMs === undefined
        ? `${clock} was ${side}; its timestamps were shifted by ${by}, which is a guess.`
        : `${clock} was ${by} (± ${seconds(errorMs)}) ${side}; its timestamps were corrected.`,
    );
  }
  const unchecked = [...clocks].filter(
    ([, clock]) => clock.offsetMs === 0 && clock.errorMs === undefined,
  );
  if (unchecked.length > 0)
    lines.push(
      `Clocks that could not be checked: ${unchecked.map(([{ name }]) => name).join(", ")}.`,
    );
  for (const { member, at, byMs } of history.clockJumps) {
    const by = `${(Math.abs(byMs) / 1_000).toFixed(1)} s`;
    const jumped = `jumped ${byMs > 0 ? "back" : "forward"} by ${by} at ${time(at)}`;
    lines.push(`The clock on ${member.name} ${jumped}; its timestamps were corrected.`);
  }
  return lines;
}

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(3)} s`;
}
