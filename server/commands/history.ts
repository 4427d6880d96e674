/** `raftglass history`: what is wrong and who led when, by logs, a recording or an exporter. */
import { createWriteStream, existsSync, lstatSync, openSync, rmSync } from "node:fs";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import {
  type Answer,
  RecordingHistory,
  type Report,
  type Unexplained,
  answerJson,
  answerLines,
  answerMarkdown,
  answerOf,
  answerWithoutQuotes,
  checkLines,
  reportOfLogs,
  reportOfRecording,
  statusToKeep,
  unexplainedWithoutQuotes,
  warningLines,
  warningsMarkdown,
  warningsOf,
} from "#diagnosis/core/answer/index.ts";
import { type Result, displayText, duration, fail, ok } from "#viewer/core/base/index.ts";
import {
  type LogHistory,
  type ReadLogs,
  hasRoles,
  historyOf,
  recordingParts,
  wholeHistoryOf,
} from "#diagnosis/core/logs/index.ts";
import { sourceFreshness } from "#workbench/core/stream/failure-detector/index.ts";
import { CutNames, shareRecording } from "#workbench/core/stream/sharing/index.ts";
import type { HistoryForms } from "../diagnosis/answer/history-forms.ts";
import { withAddresses } from "../diagnosis/answer/short-names.ts";
import { jsonParts, logsJson, recordingJson } from "../diagnosis/answer/history-json.ts";
import { type ListenFailure, listenToExporters } from "../diagnosis/sources/listen.ts";
import { openPods } from "../diagnosis/sources/open-pods.ts";
import type { FilesFailure, OpenedFiles } from "../diagnosis/sources/opened-files.ts";
import { addressesAmong, exporterUrls, isBareName } from "../http/address.ts";
import type { OpenedBytes } from "../recording/input-files.ts";
import { partsOf, readEntries } from "../recording/recording-reader.ts";
import { writeFailureText } from "../recording/recording-writer.ts";
import { OWNER_ONLY, restrictToOwner } from "../recording/owner-only.ts";
import { EXIT, type ExitCode, type Io, exitWith } from "../shared/io.ts";
import type { KubectlFlags } from "../shared/kubectl-options.ts";
import { openFiles } from "./open-files.ts";

export interface HistoryFlags extends KubectlFlags {
  /** How many seconds to listen to an exporter. */
  readonly for: number;
  readonly json?: boolean;
  readonly markdown?: boolean;
  /** The file to which the history is also written, as a recording. */
  readonly output?: string;
  readonly force?: boolean;
  /** The report and the recording keep the texts that Raftglass does not understand. */
  readonly verbatim?: boolean;
  /** The Raft group to show if the logs have several, such as a NATS stream or a RabbitMQ queue. */
  readonly group?: string;
}

const GROUPS_LISTED = 20;
const WRITER = "`raftglass history --markdown`";
const ONLY_LOGS = "Only logs have groups. Leave out --group.";

/** The parts in which `history` and `status` differ. Both run `withHistory`. */
export interface HistoryUse {
  /** Records a running cluster, in place of opening the targets. */
  readonly ask?: (() => Promise<Result<OpenedBytes, FilesFailure>>) | undefined;
  /** The error to print if the addresses have neither a known cluster nor an exporter. */
  readonly notFound?: string;
  /** Receives the notes about the input, which otherwise go to stderr. */
  readonly onNote?: (note: string) => void;
  readonly refuse: (failure: FilesFailure) => ExitCode;
  readonly print: (found: HistoryForms, isLive: boolean) => ExitCode | Promise<ExitCode>;
}

export function history(
  targets: readonly string[],
  flags: HistoryFlags,
  io: Io,
): Promise<ExitCode> {
  return withHistory(targets, flags, io, {
    refuse: (failure) => refuse(failure, flags, io),
    print: (found) => print(found, flags, io),
  });
}

/** Opens the input, works out its history, saves that for `--output`, and hands it to `use`. */
export async function withHistory(
  targets: readonly string[],
  flags: HistoryFlags,
  io: Io,
  use: HistoryUse,
): Promise<ExitCode> {
  const { group, output } = flags;
  const refused = refuseBadFlags(targets, flags, io);
  if (refused !== undefined) return refused;

  const addresses = use.ask ? undefined : addressesAmong(targets);
  const urls = addresses && exporterUrls(addresses);
  if (urls?.ok === false) {
    return use.notFound
      ? use.refuse({ sentence: use.notFound })
      : exitWith(io, urls.error, EXIT.usage);
  }

  // A running cluster is recorded first, by listening to its exporters or in the caller's own way.
  const notesIo = use.onNote ? { ...io, err: use.onNote, isMerged: false } : io;
  const ask = urls ? () => listen(urls.value, targets, flags, notesIo, use) : use.ask;
  const isLive = ask !== undefined;
  if (isLive && group !== undefined) return exitWith(io, ONLY_LOGS);

  const opened = await openInput(targets, flags, ask, io, notesIo);
  if (!opened.ok) {
    const { writeFailure } = opened.error;
    if (output === undefined || writeFailure === undefined) return use.refuse(opened.error);
    return exitWith(io, `${output} can't be written, because ${writeFailure}`);
  }

  const input = opened.value;
  printNotes(input, notesIo);
  io.progress?.("Working out the history");

  const finish = async (found: Result<HistoryForms, string>): Promise<ExitCode> => {
    if (!found.ok) return use.refuse({ sentence: found.error });
    const failure = await save(found.value, flags, notesIo);
    return failure === undefined ? use.print(found.value, isLive) : exitWith(io, failure);
  };

  if ("logs" in input) {
    io.stopAtOnce?.();
    io.saveMemory?.();
    return finish(analyseLogs(input.logs, group, input.isPartial));
  }

  try {
    if (group !== undefined) return exitWith(io, ONLY_LOGS);
    // Ctrl-C ends the listening, and the history is still printed.
    const stop = isLive ? undefined : io.stop;
    return await finish(await analyseRecording(targets[0] ?? "", input, stop));
  } finally {
    input.recording.close();
  }
}

/** Prints why the command can't run with these flags, and returns its exit code, or undefined. */
function refuseBadFlags(
  targets: readonly string[],
  { kubectl, json, markdown, output, force = false }: HistoryFlags,
  io: Io,
): ExitCode | undefined {
  if (targets.length === 0 && kubectl === undefined) {
    return exitWith(io, "Name logs, a recording, an exporter, or --kubectl SELECTOR.", EXIT.usage);
  }

  if (json === true && markdown === true) {
    return exitWith(io, "Choose --json or --markdown, not both.", EXIT.usage);
  }

  if (output !== undefined && !force && existsSync(output)) {
    return exitWith(io, `${output} is there already. Add --force to replace it.`);
  }

  return undefined;
}

/** Opens the pods' logs, a recording of the running cluster, or the files, in that preference. */
function openInput(
  targets: readonly string[],
  { kubectl: selector, namespace, context, output }: HistoryFlags,
  ask: HistoryUse["ask"],
  io: Io,
  notesIo: Io,
): Promise<Result<OpenedFiles, FilesFailure>> {
  if (selector !== undefined) return openPods({ selector, namespace, context }, notesIo);
  if (ask !== undefined) return ask();

  // The output may replace the input, which must then be copied first.
  return openFiles(targets, { ...io, readsInPlace: output === undefined || !existsSync(output) });
}

function printNotes(input: OpenedFiles, io: Io): void {
  // The answer repeats these notes, so omit them on stderr if it goes to the same place as stdout.
  const repeated = "logs" in input ? (input.logs.skipped ?? []) : input.notes;
  for (const note of input.notes) {
    if (io.isMerged !== true || !repeated.includes(note)) io.err(note);
  }
}

/** Records the exporters at `urls`, which the user wrote as `targets`. */
async function listen(
  urls: readonly string[],
  targets: readonly string[],
  flags: HistoryFlags,
  io: Io,
  use: HistoryUse,
): Promise<Result<OpenedBytes, FilesFailure>> {
  // If the caller collects the notes, “Listening to …” must not be one, so show it as progress.
  const announce = use.onNote && ((text: string) => io.progress?.(text));
  const heard = await listenToExporters(urls, flags.for, io, announce);
  return heard.ok ? heard : fail({ sentence: noExporterText(heard.error, targets, use) });
}

function noExporterText(
  { sentence, problems }: ListenFailure,
  targets: readonly string[],
  { notFound }: HistoryUse,
): string {
  if (problems.length === 0 || problems.some(({ mayBeExporter }) => mayBeExporter)) return sentence;
  if (!targets.every(isBareName)) return notFound ?? sentence;

  // A bare name may be a mistyped file name.
  const names = displayText(targets.join(", "), 200);
  return problems.every(({ isUnknownHost }) => isUnknownHost)
    ? `${names}: there is no such file, and no such host name. Check the spelling.`
    : `${sentence} There is no file of that name either.`;
}

/**
 * Prints why there is no history, and the logs' warnings, which help even with an unknown system.
 */
function refuse({ sentence, logs }: FilesFailure, flags: HistoryFlags, io: Io): ExitCode {
  io.err(sentence);
  const found = logs && warningsFor(logs, flags);
  if (found === undefined) return EXIT.failed;

  const lines =
    flags.markdown === true
      ? warningsMarkdown(found)
      : [...warningLines(found), ...checkLines(found)];

  // With --json, stdout has JSON or nothing.
  for (const line of lines) io[flags.json === true ? "err" : "out"](line);
  return EXIT.failed;
}

/** Whether stdout is for others, and so quotes nothing. */
export function omitsQuotes({ markdown, verbatim }: Partial<HistoryFlags>): boolean {
  return markdown === true && verbatim !== true;
}

export function answerFor(report: Report, flags: Partial<HistoryFlags>): Answer {
  return omitsQuotes(flags) ? answerWithoutQuotes(report) : answerOf(report);
}

export function warningsFor(logs: ReadLogs, flags: Partial<HistoryFlags>): Unexplained | undefined {
  const found = warningsOf(logs);
  return found && omitsQuotes(flags) ? unexplainedWithoutQuotes(found) : found;
}

function analyseLogs(
  logs: ReadLogs,
  group: string | undefined,
  isPartial = false,
): Result<HistoryForms, string> {
  const found = group === undefined ? wholeHistoryOf(logs) : historyOf(logs, group);
  const groups = found.groups.map(({ name }) => name);
  if (group !== undefined && !groups.includes(group)) return fail(noSuchGroup(group, groups));

  // Let go of the large list of unsorted facts, unless a single group's history may yet need it.
  return ok(formsOf(found, found.allGroups ? logs : { ...logs, facts: [] }, isPartial));
}

function formsOf(found: LogHistory, logs: ReadLogs, isPartial: boolean): HistoryForms {
  const report = reportOfLogs(found, logs);
  // The history of a single group, for the JSON fields that can't describe several.
  const single = (): LogHistory => (found.allGroups ? historyOf(logs) : found);

  return {
    report,
    input: { isPartial, unreadLines: logs.unreadCount },
    json: () => {
      const one = single();
      return logsJson(one === found ? report : reportOfLogs(one, logs), one, logs);
    },
    recording: () => {
      const told = { status: statusToKeep(report), problems: report.problems, isShared: true };
      return recordingParts(hasRoles(found) ? found : single(), logs, told);
    },
  };
}

function noSuchGroup(wanted: string, groups: readonly string[]): string {
  if (groups.length === 0) return "These logs name no groups. Leave out --group.";
  const quoted = (group: string): string => `"${displayText(group, 200)}"`;
  const listed = groups.slice(0, GROUPS_LISTED).map(quoted).join(", ");
  const more = groups.length - GROUPS_LISTED;
  const rest = more > 0 ? ` and ${more} more, which --json lists` : "";
  return `These logs have no group ${quoted(wanted)}. They have ${listed}${rest}.`;
}

async function analyseRecording(
  name: string,
  {
    recording: stored,
    notes,
    isPartial = false,
    listenedMs,
    stoppedAt,
    isBrokenOff = false,
  }: OpenedBytes,
  stop: AbortSignal | undefined,
): Promise<Result<HistoryForms, string>> {
  const stream = new RecordingHistory();
  const read = await readEntries(name, stored, stop, (entry) => stream.add(entry));
  if (!read.ok) return read;
  if (stream.messages === 0) {
    return fail(`No message can be read. ${stream.limitNote ?? "raftglass check says why."}`);
  }

  const report = reportOfRecording(stream, listenedMs);
  return ok({
    report: { ...report, notes: [...report.notes, ...notes] },
    input: {
      isPartial: isPartial || stream.unread > 0,
      limitNote: stream.limitNote,
      listenedMs,
      isLost: isBrokenOff || hasFallenSilent(stream, stoppedAt),
    },
    json: () => ({ ...recordingJson(report, stream), ...(notes.length > 0 && { notes }) }),
    recording: () => partsOf(stored),
  });
}

function hasFallenSilent(
  { history: { streamState }, end }: RecordingHistory,
  stoppedAt = 0,
): boolean {
  const age = duration(Math.max(0, stoppedAt - end));
  return sourceFreshness(age, streamState.pace.likelyInterval, streamState.cluster) !== "live";
}

/** Writes the recording that `--output` asks for. Returns an error message if that fails. */
async function save(
  found: HistoryForms,
  { output, force = false, verbatim = false }: HistoryFlags,
  io: Io,
): Promise<string | undefined> {
  if (output === undefined) return undefined;

  const cutNames = new CutNames();
  let isCreated = false;
  try {
    const blocks = shareRecording(found.recording(), verbatim, cutNames);
    const isNew = lstatSync(output, { throwIfNoEntry: false }) === undefined;
    const fd = openSync(output, force ? "w" : "wx", verbatim ? OWNER_ONLY : undefined);
    isCreated = isNew;
    if (verbatim) restrictToOwner(fd);
    const file = createWriteStream(output, { fd });
    await (/\.gz$/i.test(output) ? pipeline(blocks, createGzip(), file) : pipeline(blocks, file));
  } catch (error) {
    // Half a recording would pass for a whole one, and stand in the way of the next attempt.
    if (isCreated) rmSync(output, { force: true });
    return writeFailureText(output, error);
  }

  io.err(`Wrote ${output}. Open it in the page, or play it: raftglass play ${output}`);
  const cut = cutNames.describe();
  if (cut !== undefined) io.err(`${cut} To keep all texts, add --verbatim.`);
  return undefined;
}

async function print(found: HistoryForms, flags: HistoryFlags, io: Io): Promise<ExitCode> {
  const { json = false, markdown = false } = flags;
  const read = answerFor(found.report, flags);
  const answer = json ? read : withAddresses(read, found.report.logs?.members ?? []);
  if (json) {
    const parts = jsonParts({ ...answerJson(answer), ...found.json() });
    if (io.outInParts === undefined) {
      io.out([...parts].join(""));
    } else {
      await io.outInParts(parts);
    }
  } else if (markdown) {
    await outAll(answerMarkdown(answer, WRITER), io);
  } else {
    const { headline, lines } = answerLines(answer);
    for (const line of headline) io.out(line, { isBold: io.isTerminal === true });
    await outAll(lines, io);
  }

  return EXIT.done;
}

async function outAll(lines: Iterable<string>, io: Io): Promise<void> {
  if (io.outAll === undefined) {
    for (const line of lines) io.out(line);
  } else {
    await io.outAll(lines);
  }
}
