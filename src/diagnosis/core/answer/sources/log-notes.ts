/** What a reader should know about logs: corrected clocks, other groups, unread lines. */
import { countOf, displayText, listOf, plural } from "#viewer/core/base/index.ts";
import {
  type LogHistory,
  type ReadLogs,
  type LogOutline,
  stepsBackNotes,
  unreadSentence,
  isAddress,
  possibleWriters,
  fileName,
} from "../../logs/index.ts";
import type { AnswerClock } from "../answer-clock.ts";

export type UnreadSummary = Pick<ReadLogs, "unread" | "unreadCount" | "assumed" | "skipped">;

const GROUPS_SHOWN = 5;
const FILES_NAMED = 3;

export function notesOn(
  history: LogHistory,
  outline: LogOutline,
  logs: UnreadSummary,
  clock: AnswerClock,
): readonly string[] {
  const { otherGroups, mixedFiles } = history;
  const notes = [...doubleNameNotes(history), ...clockLines(history, clock.exact)];
  notes.push(...stepsBackNotes(history.stepsBack));
  const matters =
    history.allGroups !== undefined || history.leaders.some(({ end }) => end?.isInGap);
  for (const { from, to } of matters ? history.uncovered : []) {
    notes.push(
      `No log covers ${clock.time(from)} to ${clock.time(to)}. Add the lines of that time.`,
    );
  }

  notes.push(...history.mixedNotes);
  for (const file of outline.joinedFiles.filter((each) => !mixedFiles.includes(each))) {
    notes.push(
      `${displayText(fileName(file), 200)} names several writers. Lines that name no ` +
        "writer were given to that of the lines around them, which is a guess.",
    );
  }

  for (const names of outline.sharedNames) {
    notes.push(
      `${listOf(names.map((name) => displayText(name, 100)))} are shown as one member, which may ` +
        "be wrong. If they are different servers, pass a file for each, with the lines of one run.",
    );
  }

  if (history.habits.withoutRaft && outline.hasClients) notes.push(history.habits.withoutRaft);
  if (otherGroups.length > 0) {
    const some = otherGroups.slice(0, GROUPS_SHOWN).join(", ");
    notes.push(`Other groups (${otherGroups.length}): ${some}. Choose one with --group.`);
  }

  if (logs.unread.length > 0) notes.push(unreadSentence(logs) + unreadQuoteOf(logs));
  return notes.concat(unusedFilesNotes(history, outline), logs.skipped ?? [], logs.assumed);
}

/** The end of the note on unread lines, which quotes the first of them. Empty if there is none. */
export function unreadQuoteOf({ unread: [first] }: UnreadSummary): string {
  return first === undefined ? "" : `: ${displayText(first.text, 200)}`;
}

/** Notes on logs in which no line was recognised. They may explain why a member has "no log". */
function unusedFilesNotes(history: LogHistory, { isWhole }: LogOutline): readonly string[] {
  const { members } = history;
  const lacksLog = !history.areAllMembersKnown || members.some(({ files }) => files.length === 0);
  const hosts = lacksLog ? history.unusedHosts : [];
  const noun = hosts.length > 0 ? "other log" : "other file";
  const unused = [...history.unusedFiles, ...hosts.map((host) => `the log of ${host}`)];
  if (members.length === 0 || unused.length === 0) return [];

  const files =
    unused.length > FILES_NAMED
      ? countOf(unused.length, noun)
      : listOf(unused.map((file) => displayText(fileName(file), 200)));
  if (isWhole || unused.length > FILES_NAMED) {
    return [`Raftglass found no event of a member in ${files}.`];
  }

  return [
    `No line of ${files} was used. A member without a log may have written ` +
      `${unused.length === 1 ? "it" : "one of them"}.`,
  ];
}

function clockLines(history: LogHistory, time: (at: number) => string): readonly string[] {
  const { members, clocks } = history;
  const lines: string[] = [];
  const unchecked = [...clocks].flatMap(([{ name }, { offsetMs, errorMs }]) =>
    offsetMs === 0 && errorMs === undefined ? name : [],
  );
  for (const member of members) {
    const { offsetMs = 0, errorMs } = clocks.get(member) ?? {};
    if (offsetMs === 0) continue;

    const side = offsetMs > 0 ? "ahead" : "behind";
    const by = seconds(Math.abs(offsetMs));
    const clock = `The clock on ${member.name}`;

    lines.push(
      errorMs === undefined
        ? `${clock} was ${side}; its timestamps were shifted by ${by}, which is a guess.`
        : `${clock} was ${by} (± ${seconds(errorMs)}) ${side}; its timestamps were corrected.`,
    );
  }

  if (unchecked[0]) lines.push(`Clocks that could not be checked: ${unchecked.join(", ")}.`);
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

/** A note for logs in which two names may belong to the same member. */
function doubleNameNotes(logs: LogHistory): readonly string[] {
  const writers = [...new Set([...possibleWriters(logs).values()].flat())].toSorted();
  if (writers.length > 0) {
    if (!logs.members.some(({ name }) => possibleWriters(logs).has(name))) {
      return twice(`doesn't know the id or address of ${listOf(writers)}`);
    }
    const which = plural(writers.length, "entry", "entries");
    const are = plural(writers.length, "is", "are");
    return twice(`can't tell which ${which} of the member list ${are} ${listOf(writers)}`);
  }

  if (logs.habits.knowsMembersBy !== "addresses") return [];
  const others = logs.members.filter(({ files }) => files.length === 0);
  const hasBoth =
    others.some(({ names }) => names.every(isAddress)) &&
    others.some(({ names }) => !names.some(isAddress));

  return hasBoth ? twice("can't tell which id belongs to which address") : [];
}

const twice = (doubt: string) => [`Raftglass ${doubt}. One member may be shown under two names.`];
