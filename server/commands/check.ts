/** `raftglass check`: finds problems in a recording, or in what an exporter sends now. */
import {
  type Result,
  countOf,
  displayText,
  fail,
  instant,
  listOf,
  ok,
} from "#viewer/core/base/index.ts";
import {
  type CheckReport,
  type CheckedTest,
  StreamCheck,
  findingLines,
  proofLines,
} from "#classroom/core/check/index.ts";
import { RAFT_PAPER } from "#workbench/core/history/detect/violation.ts";
import type { Frame } from "#viewer/core/protocol/index.ts";
import type { RecordingEntry } from "#workbench/core/stream/recording/index.ts";
import { NORMAL_CLOSURE } from "../exporter/close-codes.ts";
import { baseUrlOf } from "../exporter/connection-problem.ts";
import { connectToExporter } from "../exporter/exporter-client.ts";
import { addressesAmong, exporterUrls, hideSecrets, isBareName } from "../http/address.ts";
import { STDIN, recordingName } from "../recording/log-files.ts";
import type { OpenFailure } from "../recording/input-files.ts";
import { readEntries } from "../recording/recording-reader.ts";
import { systemClock } from "../shared/clock.ts";
import { EXIT, type ExitCode, type Io, exitWith, untilStopped } from "../shared/io.ts";
import { checkCluster } from "./check-cluster.ts";
import { FieldFindings } from "./check-fields.ts";
import { openBytes } from "./open-files.ts";

export interface CheckFlags {
  /** How many seconds to watch a live exporter. */
  readonly for: number;
  readonly json?: boolean;
}

/** `targets` are the paths of recordings, `-` for stdin, or the exporters of one cluster. */
export async function check(
  targets: readonly string[],
  flags: CheckFlags,
  io: Io,
): Promise<ExitCode> {
  const addresses = addressesAmong(targets) ?? [];
  if (!addresses.every(isBareName)) return checkExporters(addresses, flags, io);
  if (targets.length > 1) return checkFiles(targets, flags, io);
  const [path = ""] = targets;
  return printReport(recordingName(path), await checkFile(path, io), flags, io);
}

async function checkExporters(
  addresses: readonly string[],
  flags: CheckFlags,
  io: Io,
): Promise<ExitCode> {
  const urls = exporterUrls(addresses);
  if (!urls.ok) return exitWith(io, urls.error, EXIT.usage);
  const source = urls.value.map(baseUrlOf).join(", ");
  io.err(`Listening to ${source} for ${flags.for} s. Ctrl-C ends it earlier.`);
  const [first = "", second] = urls.value;
  const checked = await (second === undefined
    ? checkLive(first, flags.for, io)
    : checkCluster(urls.value, flags.for, io));
  return printReport(source, checked, flags, io);
}

function printReport(
  source: string,
  checked: Result<CheckReport, OpenFailure>,
  flags: CheckFlags,
  io: Io,
): ExitCode {
  if (!checked.ok) return exitWith(io, checked.error.sentence);
  if (flags.json === true) {
    io.out(checkJson(source, checked.value));
  } else {
    for (const line of checkReportLines(source, checked.value)) io.out(line);
  }
  return checked.value.wrong > 0 ? EXIT.wrong : EXIT.done;
}

async function checkFile(path: string, io: Io): Promise<Result<CheckReport, OpenFailure>> {
  if (path === STDIN) io.err("Reading the recording from stdin until it ends.");
  const opened = await openBytes(path, io);
  if (!opened.ok) return opened;

  for (const note of opened.value.notes) io.err(note);
  const check = new RecordingCheck();
  const fields = new FieldFindings();

  const read = await readEntries(path, opened.value.recording, io.stop, (entry) => {
    check.add(entry);
    if (entry.type === "gap") {
      fields.begin(entry.at);
    } else if (entry.type === "frame") {
      fields.add({ at: entry.at, wire: entry.text });
    }
  });

  opened.value.recording.close();
  if (!read.ok) return fail({ sentence: read.error });

  const { notes } = opened.value;
  return ok({ ...fields.addedTo(check.finish()), ...(notes.length > 0 && { notes }) });
}

/** Checks the entries of a recording in their order. */
export class RecordingCheck {
  readonly #check = new StreamCheck();
  #lastAt = instant(0);

  add(entry: RecordingEntry): void {
    if (entry.type === "frame" || entry.type === "gap") this.#lastAt = entry.at;
    if (entry.type === "frame") {
      this.#check.addFrame({ at: entry.at, wire: entry.text });
    } else if (entry.type === "gap") {
      if (entry.text === "lost") {
        this.#check.onConnectionLost(entry.at);
      } else {
        this.#check.onConnectionOpen(entry.at);
      }
    } else if (entry.type === "complaint" || entry.type === "end") {
      this.#check.addUnreadableLine(entry.sentence);
    }
  }

  finish(): CheckReport {
    return this.#check.finish(this.#lastAt);
  }
}

function checkLive(
  url: string,
  seconds: number,
  io: Io,
): Promise<Result<CheckReport, OpenFailure>> {
  return new Promise((resolve) => {
    const check = new StreamCheck();
    const fields = new FieldFindings();
    let opened = false;
    const now = (): Frame["at"] => instant(systemClock.now());

    const end = (): void => {
      cancelTimer();
      hangUp();
      resolve(
        opened
          ? ok(fields.addedTo(check.finish(now())))
          : fail({ sentence: "Stopped before it connected." }),
      );
    };

    const hangUp = connectToExporter(url, {
      onOpen: () => {
        opened = true;
        check.onConnectionOpen(now());
        fields.begin(now());
      },
      onText: (wire) => {
        const frame: Frame = { at: now(), wire };
        check.addFrame(frame);
        fields.add(frame);
      },
      onBinary: ({ length }) => check.addBinaryFrame(now(), length),
      onTooLong: (limit) => check.addTooLongFrame(now(), limit),
      onClose: ({ code, problem }) => {
        if (!opened) {
          cancelTimer();
          resolve(fail({ sentence: `${problem.found} ${problem.advice}` }));
          return;
        }
        if (code !== NORMAL_CLOSURE) check.onConnectionLost(now());
        end();
      },
    });

    const cancelTimer = systemClock.after(seconds * 1_000, end);
    void untilStopped(io.stop).then(end);
  });
}

// `raftglass check` of several files: a line for each, such as the submissions of a course.

const WIDTH_LIMIT = 60;

/** Checks several files, and prints a line for each. */
async function checkFiles(
  targets: readonly string[],
  flags: CheckFlags,
  io: Io,
): Promise<ExitCode> {
  const width = Math.min(WIDTH_LIMIT, Math.max(...targets.map(({ length }) => length)));
  // Suppress the notes on how each file was read, which would interrupt the table.
  const quiet = { ...io, err: (): void => {} };
  let code: ExitCode = EXIT.done;
  const errors: string[] = [];
  for (const target of targets) {
    if (io.stop.aborted) return EXIT.failed;
    const checked = await checkFile(target, quiet);
    const name = displayText(hideSecrets(target), 200).padEnd(width);
    if (!checked.ok) {
      const { sentence: error, reason } = checked.error;
      if (flags.json === true) {
        io.out(JSON.stringify({ source: hideSecrets(target), error }));
      } else {
        io.out(`${name}  not checked: ${reason === undefined ? error : firstSentence(reason)}`);
      }
      errors.push(error);
      code = EXIT.failed;
      continue;
    }

    if (checked.value.wrong > 0 && code === EXIT.done) code = EXIT.wrong;
    if (flags.json === true) {
      io.out(checkJson(target, checked.value));
    } else {
      io.out(`${name}  ${checkSummary(checked.value)}`);
    }
  }

  for (const error of errors) io.err(error);
  return code;
}

/** Shortens an error to its first sentence, because a table row has no room for advice. */
function firstSentence(text: string): string {
  return /^.*?\.(?= |$)/.exec(text)?.[0] ?? text;
}

// What `raftglass check` prints: the whole report, its JSON, or one line among several files.

function checkReportLines(source: string, checked: CheckReport): readonly string[] {
  const { frames, lastAt, nodes, leaders, wrong, noted, findings, tests } = checked;
  const parts = [
    countOf(frames, "frame"),
    `${(lastAt / 1_000).toFixed(1)} s`,
    countOf(nodes, "node"),
    countOf(leaders, "leader"),
  ];

  const unlisted = wrong + noted - findings.length;
  const hasSections = findings.some(({ section }) => section !== undefined);

  return [
    `${source}: ${parts.join(", ")}`,
    ...findings.flatMap((finding, n) => {
      const isFirst = finding.test !== undefined && finding.test !== findings[n - 1]?.test;
      return [...(isFirst ? [`In ${finding.test}:`] : []), ...findingLines(finding, checked.names)];
    }),
    ...(unlisted > 0 ? [`… and ${unlisted} more like these.`] : []),
    ...(hasSections ? [`The Raft paper: ${RAFT_PAPER}`] : []),
    ...(hasSections && checked.isRenumbered
      ? ["The findings count entries from 1. The quoted lines keep the program's own numbers."]
      : []),
    ...(checked.hasLaggingTerms
      ? [
          "This program's replies carry the term from before their requests, so only `call` tells for sure which term a vote belongs to.",
        ]
      : []),
    ...coverageLines(checked),
    ...tests.flatMap((test) => failureLines(test, checked.names)),
    wrong === 0 ? noViolationText(checked) : `${countOf(wrong, "thing is", "things are")} wrong.`,
  ];
}

function noViolationText({ findings, isOwnRaft, rules }: CheckReport): string {
  const hasNotes = findings.some(
    ({ kind, section }) => section !== undefined || ["no-leader", "field", "gap"].includes(kind),
  );
  if (!isOwnRaft) {
    return hasNotes ? "Nothing is proved wrong, but see the notes." : "Nothing is wrong.";
  }
  if (!rules.some(({ isChecked }) => isChecked)) return "No rule of Raft could be checked.";
  return `No checked rule was broken${hasNotes ? ", but see the notes" : ""}.`;
}

function coverageLines(report: CheckReport): readonly string[] {
  const { rules, notUnderstood, isOwnRaft, isExporter } = report;
  const namesOf = (isKept: (rule: (typeof rules)[number]) => boolean): readonly string[] =>
    rules.filter(isKept).map(({ name }) => name);

  const checked = [
    ...(isOwnRaft ? [] : ["messages", "gaps", "roles"]),
    ...namesOf(({ isChecked }) => isChecked),
  ];

  const missing = [...new Set(rules.flatMap((rule) => rule.missing ?? []))];
  // Name the missing fields only if the user can add them, which isn't so for a bridge or a log.
  const others =
    isOwnRaft || isExporter
      ? missing.map(
          (need) => `Not checked: ${listOf(namesOf((rule) => rule.missing === need))}. ${need}`,
        )
      : missing.slice(0, 1).map(() => {
          const isNone = rules.every(({ isChecked }) => !isChecked);
          const which = isNone ? "rules of Raft" : "other rules of Raft";
          return `Not checked: the ${which}. The stream lacks the fields that they need.`;
        });

  const remedy = isExporter
    ? "In `details`, use names such as `append-entries` and `request-vote-reply`."
    : "Use the paper's field names.";
  const kinds = listOf(notUnderstood.map((kind) => JSON.stringify(kind.slice(0, 48))));

  return [
    ...(checked.length > 0 ? [`Checked: ${checked.join(", ")}.`] : []),
    ...others,
    ...(notUnderstood.length > 0
      ? [`Not checked: messages of kind ${kinds} are not understood. ${remedy}`]
      : []),
  ];
}

function failureLines(test: CheckedTest, names: CheckReport["names"]): readonly string[] {
  const { name, failure, cause, lastMessages: proof = [] } = test;
  if (failure === undefined && cause === undefined) return [];

  const seconds = (ms: number): string => `${(ms / 1_000).toFixed(3)} s`;
  const why = failure?.text ? `: ${failure.text}` : ".";

  const end =
    failure === undefined
      ? "is not known to have passed."
      : `failed at ${seconds(failure.at)}${why}`;

  const isExplained = cause !== undefined && cause.kind !== "stalled";
  const isListed = proof.every((each) => cause?.proof?.includes(each));
  const last = proofLines({ proof }, names).map(
    ({ atMs, message }) => `    ${seconds(atMs)}  ${message}`,
  );

  return [
    `${name || "The test"} ${end}`,
    ...(cause === undefined ? [] : [`  Look first at ${seconds(cause.at)}: ${cause.sentence}`]),
    ...(cause?.advice ? [`  ${cause.advice}`] : []),
    ...(isExplained || isListed ? [] : ["  The last messages before the failure:", ...last]),
  ];
}

/** The report in one line: the kinds of violation, the notes, and what was not checked. */
function checkSummary(checked: CheckReport): string {
  const { findings, wrong, isOwnRaft, rules, notUnderstood, tests } = checked;
  const kindsOf = (level: string, isRule: boolean): string => {
    const found = findings.filter((each) => each.level === level);
    const named = found.filter(
      ({ kind, section }) => !isRule || section !== undefined || kind === "field",
    );
    return [...new Set(named.map(({ kind }) => kind))].join(", ");
  };

  const unchecked = rules
    .filter(({ isChecked }) => isOwnRaft && !isChecked)
    .map(({ name }) => name);
  let calm = isOwnRaft ? "no checked rule was broken" : "nothing wrong";
  if (unchecked.length === rules.length) calm = "no rule could be checked";
  if (findings.some(({ kind }) => kind === "no-leader")) calm = "no leader was elected";

  const lists = {
    failed: tests
      .flatMap(({ name, passed }) => (passed === false ? name || "a test" : []))
      .join(", "),
    noted: kindsOf("noted", true),
    "not checked": unchecked.length === rules.length ? "" : unchecked.join(", "),
    "not understood": notUnderstood.map((kind) => kind.slice(0, 48)).join(", "),
  };

  return [
    wrong === 0 ? calm : `${wrong} wrong: ${kindsOf("wrong", false)}`,
    ...Object.entries(lists).flatMap(([what, list]) => (list === "" ? [] : `${what}: ${list}`)),
  ].join("; ");
}

function checkJson(source: string, report: CheckReport): string {
  const {
    findings,
    lastAt,
    tests,
    isOwnRaft: _,
    isExporter: _isExporter,
    names: _names,
    ...checked
  } = report;

  return JSON.stringify({
    source,
    ...checked,
    lastAtMs: lastAt,
    findings: findings.map((finding) => {
      const { at, title: _title, proof, ...rest } = finding;
      return { ...rest, ...(proof && { proof: proofLines(finding) }), atMs: at };
    }),
    tests: tests.map(({ name, from, until, passed, failure, cause }) => ({
      name,
      fromMs: from,
      untilMs: until,
      passed,
      failure: failure && { atMs: failure.at, text: failure.text },
      cause: cause && findings.indexOf(cause),
    })),
  });
}
