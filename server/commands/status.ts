/** `raftglass status`: the answer of `history` in a few lines, also for a running cluster. */
import {
  type Answer,
  answerJson,
  needsBothLines,
  placeJson,
  placeText,
  withoutFolders,
  withoutFoldersOf,
} from "#diagnosis/core/answer/index.ts";
import { capital, countOf, displayText, listOf } from "#viewer/core/base/index.ts";
import { withoutAddLog } from "#workbench/core/problems/index.ts";
import type { Evidence, NextStep, Problem } from "#viewer/core/protocol/index.ts";
import { withoutQuotes } from "#workbench/core/stream/sharing/index.ts";
import {
  type HistoryFlags,
  type HistoryUse,
  answerFor,
  omitsQuotes,
  warningsFor,
  withHistory,
} from "./history.ts";
import { EXPORT_PORT, addressesAmong, portIn } from "../http/address.ts";
import { EXIT, type ExitCode, type Io } from "../shared/io.ts";
import type { ClusterFlags } from "../diagnosis/sources/ask-cluster.ts";
import { LISTEN_S, doubtOf, unconfirmed } from "../diagnosis/answer/doubts.ts";
import { type Part, fittedLines } from "../diagnosis/answer/fitted-lines.ts";
import { earlierText } from "../diagnosis/answer/earlier-problems.ts";
import { leftOutNotes } from "../diagnosis/answer/left-out.ts";
import { addressesOfIds, nameShortener } from "../diagnosis/answer/short-names.ts";

export type StatusFlags = Omit<HistoryFlags, "for"> & ClusterFlags;

export const CODES = { healthy: EXIT.done, wrong: EXIT.wrong, unknown: EXIT.unknown } as const;
const HTTP = /^https?:\/\//i;

export async function status(
  targets: readonly string[],
  flags: StatusFlags,
  io: Io,
): Promise<ExitCode> {
  // Notes about the input. `history` prints them to stderr, but here they are part of the answer.
  let notes: string[] = [];
  const show = (answer: ShortAnswer, json: object, files: readonly string[] = []): ExitCode => {
    const limits = [...new Set([...answer.limits, ...notes])];
    // A note or a failure may quote what a file or a server said.
    const whole = omitsQuotes(flags)
      ? { ...answer, headline: withoutQuotes(answer.headline), limits: limits.map(withoutQuotes) }
      : { ...answer, limits };
    print(flags.markdown === true ? forSharing(whole, files) : whole, json, flags, io);
    return CODES[answer.verdict];
  };

  return withHistory(targets, { ...flags, for: flags.for ?? LISTEN_S }, io, {
    ...(await clusterAmong(targets, flags, io)),
    onNote: (note) => void notes.push(note),
    refuse({ sentence, logs }) {
      const headline = `Can't tell: ${displayText(sentence, 2_000)}`;
      return show(
        { verdict: "unknown", headline, ...leadIn(logs && warningsFor(logs, flags)), limits: [] },
        { status: { state: "unknown", leaders: [], sentence: headline }, problems: [] },
        logs?.files ?? (addressesAmong(targets) ? [] : targets),
      );
    },
    print(found, isLive) {
      const read = answerFor(found.report, flags);
      const doubt = doubtOf(found, Date.now());
      const answer = unconfirmed(read, found.report, doubt);
      const short = shortAnswerOf(answer, isLive && !found.report.isOfLogs);
      const caveat = answer !== read || doubt === undefined ? "" : `${capital(doubt)}.`;
      const limits = [caveat, ...short.limits];
      const { logs, situation, uncheckedParts } = found.report;

      // Notes about files get lines of their own, so that other caveats can't crowd them out.
      const skipped = logs ? notes.filter((note) => answer.notes.includes(note)) : [];
      const files = [...answer.files, ...(logs?.unusedFiles ?? [])];
      const shorten = flags.markdown === true ? withoutFolders(files) : shortPath;
      const leftOut = [...(logs ? leftOutNotes(logs, shorten) : []), ...skipped];
      notes = notes.filter((note) => !skipped.includes(note));

      const names = [
        ...answer.members.map(({ name }) => name),
        ...answer.problems.flatMap(({ members }) => members),
      ];

      const addresses = addressesOfIds(logs?.members ?? [], answer.problems);
      const isCalm = situation.state === "healthy" && doubt === undefined;
      const json = { ...answerJson(answer), unchecked: isCalm ? uncheckedParts : undefined };
      return show({ ...short, limits, leftOut, names, addresses }, json, files);
    },
  });
}

/**
 * Detects a running cluster at the targets, and returns how to query it. Empty for files and
 * exporters.
 */
async function clusterAmong(
  targets: readonly string[],
  flags: StatusFlags,
  io: Io,
): Promise<Pick<HistoryUse, "ask" | "notFound">> {
  const addresses = addressesAmong(targets) ?? [];
  const isNamed = (flags.bridge ?? flags.queue ?? flags.stream) !== undefined;
  const mayBeCluster = (each: string): boolean =>
    isNamed || HTTP.test(each) || (portIn(each) ?? EXPORT_PORT) !== EXPORT_PORT;
  const hasOtherScheme = addresses.some((each) => each.includes("://") && !HTTP.test(each));
  if (hasOtherScheme || !addresses.some(mayBeCluster)) return {};

  io.progress?.("Asking the cluster");
  const { askCluster, kindAt } = await import("../diagnosis/sources/ask-cluster.ts");
  const found = await kindAt(addresses, flags);
  if (found.ok) return { ask: () => askCluster(found.value, addresses, flags, io) };

  const isExporter = (each: string): boolean => portIn(each) === EXPORT_PORT || each.includes("?");
  return addresses.every(isExporter) ? {} : { notFound: found.error };
}

/** Names files without their folders, as the report of `history` does. */
function forSharing(answer: ShortAnswer, logs: readonly string[]): ShortAnswer {
  const { headline, cause = "", evidence, next, limits, leftOut = [] } = answer;
  const files = [...new Set([...logs, ...(evidence?.file ? [evidence.file] : [])])];
  const short = withoutFolders(files);
  const shared = (line?: Evidence) => (line?.file ? { ...line, file: short(line.file) } : line);

  return {
    ...answer,
    headline: short(headline),
    cause: short(cause),
    evidence: shared(evidence),
    second: shared(answer.second),
    next: next && { ...next, check: short(next.check) },
    limits: limits.map(short).map(withoutFoldersOf(files)),
    leftOut: leftOut.map(short).map(withoutFoldersOf(files)),
  };
}

function print(answer: ShortAnswer, json: object, flags: StatusFlags, io: Io): void {
  const { verdict, evidence, next, limits, leftOut = [] } = answer;
  if (flags.json === true) {
    const line = evidence && { ...placeJson(evidence), text: evidence.text };
    const notes = [...limits, ...leftOut].filter(Boolean).map((note) => displayText(note, 2_000));
    io.out(JSON.stringify({ verdict, ...json, evidence: line, next, notes }));
    return;
  }

  for (const [index, lines] of fittedLines(partsOf(answer), io.columns).entries()) {
    for (const line of lines) {
      if (flags.markdown === true) {
        io.out(`    ${line}`);
      } else {
        io.out(line, { isBold: index === 0 && io.isTerminal === true });
      }
    }
  }
}

// Shortens an answer to what is wrong, the log line that shows it, one next step, and what is
// unknown.

type StatusVerdict = "healthy" | "wrong" | "unknown";

interface ShortAnswer {
  readonly verdict: StatusVerdict;
  readonly headline: string;
  /** The main problem's sentence, unless the headline already contains it. */
  readonly cause?: string | undefined;
  readonly evidence?: Evidence | undefined;
  /** A second line, if the first means nothing without it. */
  readonly second?: Evidence | undefined;
  readonly next?: NextStep | undefined;
  /** The other problems, in a sentence. */
  readonly others?: string;
  /** Caveats about what the input doesn't show. */
  readonly limits: readonly string[];
  /** Notes on the files that were skipped or not used. */
  readonly leftOut?: readonly string[];
  /** The members that the sentences may name. */
  readonly names?: readonly string[];
  /** The addresses to print in place of UUIDs. */
  readonly addresses?: ReadonlyMap<string, string>;
}

const OTHERS_NAMED = 2;
/**
 * The logger's class at the end of a Java log line. It is removed, because a shortened quote keeps
 * the line's end, which should show the error.
 */
const JAVA_LOGGER = / \((?:\w+\.){2,9}[A-Z][\w$]*\)$/;
const PATH_LIMIT = 40;

/** Shortens an answer. If `isLive`, the input ends at the present, so its end is not mentioned. */
export function shortAnswerOf(answer: Answer, isLive: boolean): ShortAnswer {
  const { status, problems, unexplained, members } = answer;
  const ongoing = problems.filter(({ until }) => until === undefined);
  const verdict = verdictOf(answer, ongoing);
  const unlogged = members.flatMap(({ name, files }) => (files?.length === 0 ? name : []));

  const limits = [
    // If the state is unknown, the status sentence already asks for the missing logs.
    status.state === "unknown" ? "" : unloggedText(unlogged),
    ...(isLive ? answer.notes : [...answer.progress, answer.plainEnding]),
  ];

  const open = unexplained?.lasts === true ? (unexplained.sentence ?? "") : "";
  // A member that can't reach most of its peers may itself be cut off. So begin with the missing
  // majority, rather than blame one of the peers.
  const isOwnView = status.state === "unknown" && answer.files.length === 0;

  const first =
    ongoing.find(
      ({ kind, effect, evidence }) =>
        isOwnView && kind === "no-majority" && effect === "risk" && evidence.length === 0,
    ) ??
    ongoing.find((each) => isCause(each) && mentions(status.sentence, each)) ??
    ongoing[0];
  if (first === undefined) {
    const lead = verdict === "healthy" ? {} : leadIn(unexplained);
    const others = open === "" ? `${earlierText(problems)} ${removalText(answer)}`.trim() : "";
    return { verdict, headline: status.sentence, cause: open, ...lead, others, limits };
  }

  const rest = ongoing.filter((each) => each !== first);
  const next = { ...first.next, check: withoutAddLog(first.next.check) };
  const evidence = first.evidence[0] ?? rest.find((each) => !isCause(each))?.evidence[0];
  const second = needsBothLines(first) ? first.evidence[1] : undefined;
  const common = { verdict, evidence, second, next };

  // Also mention a problem that ended just as an ongoing one began, as at a shutdown: it may
  // return.
  const cut = problems.filter(({ until }) => ongoing.some(({ from }) => from === until));
  const besides = (told: string) => `${alsoText(rest, told)} ${earlierText(cut.slice(-1))}`.trim();
  if (status.state === "unknown" && isCause(first)) {
    // The cause becomes the headline. The other sentences of the status say what is unknown, and
    // become caveats.
    const unknown = status.sentence.split(/(?<=\.) /).filter((each) => !mentions(each, first));
    const others = besides(unknown.join(" "));
    // A status with a start time begins with a fact: some members have no leader. It stays in the
    // headline.
    const isKnown = status.since !== undefined && !mentions(status.sentence, first);
    const headline = [first.sentence, ...(isKnown ? unknown.splice(0) : [])].join(" ");
    return { ...common, headline, others, limits: [...unknown, ...limits] };
  }

  return {
    ...common,
    headline: status.sentence,
    cause: status.sentence.includes(first.sentence) ? "" : first.sentence,
    others: besides(status.sentence),
    limits: [open, ...limits],
  };
}

function isCause({ kind }: Problem): boolean {
  return kind !== "no-majority" && kind !== "churn";
}

function mentions(text: string, { brief }: Problem): boolean {
  return text.toLowerCase().includes(brief.toLowerCase());
}

function unloggedText(names: readonly string[]): string {
  if (names.length === 0) return "";
  return `No log from ${names.length > 3 ? `${names.length} members` : listOf(names)}.`;
}

/**
 * Decides the exit code. An ongoing problem means "wrong" even if the leader is unknown, unless
 * Raftglass merely can't reach any member.
 */
function verdictOf(
  { status, members, files, unexplained }: Answer,
  ongoing: readonly Problem[],
): StatusVerdict {
  if (unexplained?.isStarting) return "unknown";
  if (status.state !== "unknown") return status.state === "healthy" ? "healthy" : "wrong";

  const isBlind = ongoing.some(
    ({ kind, members: lost, evidence }) =>
      kind === "unreachable" &&
      lost.length === members.length &&
      files.length === 0 &&
      evidence.every(({ file }) => file === undefined),
  );

  return ongoing.length > 0 && !isBlind ? "wrong" : "unknown";
}

/** If no problem was recognised, picks the most relevant warning, and advice on what to check. */
function leadIn(found: Answer["unexplained"]): Pick<ShortAnswer, "evidence" | "next"> {
  const { warnings = [], check = "", lasts, isStarting } = found ?? {};
  const warning = warnings.find(({ isOver }) => !isOver && lasts !== false && !isStarting);
  return {
    evidence: warning && { ...warning.place, text: warning.text },
    next: check === "" ? undefined : { check },
  };
}

/**
 * The "Also: …" sentence, for problems that `told` doesn't mention. It omits a lost majority, which
 * the status already reports.
 */
function alsoText(problems: readonly Problem[], told: string): string {
  const untold = problems.filter((each) => each.kind !== "no-majority" && !mentions(told, each));
  const briefs = [...new Set(untold.map(({ brief }) => brief))];
  // The count comes first, since long names may cut off the end.
  const count =
    briefs.length > OTHERS_NAMED ? `${countOf(briefs.length, "more problem")}, such as ` : "";
  const rest = count && " raftglass history lists them.";
  return briefs.length === 0
    ? ""
    : `Also: ${count}${briefs.slice(0, OTHERS_NAMED).join("; ")}.${rest}`;
}

/**
 * Repeats the end of the history if that is a removal. It explains why there are fewer members, and
 * why the last errors about one of them are no problem.
 */
function removalText({ history, members }: Answer): string {
  const last = history.paragraphs.at(-1);
  if (last?.removed === undefined) return "";
  // The history omits additions that may be replays of old ones, so the member may be back.
  const isBack = members.some(({ name }) => name === last.removed);
  return isBack ? "" : `Last in the history: ${last.sentences.join(" ")}`;
}

/**
 * The answer's parts in printing order, each with its least and most lines. The least add up to
 * twelve.
 */
export function partsOf(answer: ShortAnswer): readonly Part[] {
  const { headline, cause = "", evidence, next, others = "", limits, names = [] } = answer;
  const short = nameShortener(names, answer.addresses);
  const leftOut = answer.leftOut?.join(" ") ?? "";
  const quotes = [evidence, answer.second].flatMap((line) => (line ? quoteOf(line) : []));
  const quoteLines = leftOut === "" && quotes.length < 2 ? 2 : 1;

  return [
    { form: "sentences", text: short(headline), lines: [2, 6] },
    { form: "sentences", text: short(cause), lines: [2, 3] },
    ...quotes.map((text): Part => ({ form: "quote", text, lines: [quoteLines, 2] })),
    { form: "sentences", text: next?.check ? `Next: ${short(next.check)}` : "", lines: [2, 2] },
    { form: "command", text: next?.command ?? "", lines: [2, 4] },
    { form: "sentences", text: short(others), lines: [1, 2] },
    { form: "sentences", text: short(limits.filter(Boolean).join(" ")), lines: [1, 3] },
    { form: "sentences", text: leftOut, lines: [1, 3] },
  ];
}

function quoteOf(evidence: Evidence): string {
  const { file, line, note = "", text, quote = text } = evidence;
  if (file === undefined || line === undefined) return `${note}  ${quote}`;
  const place = placeText({ ...evidence, file: shortPath(file), line });
  return `${place}  ${quote.replace(JAVA_LOGGER, "")}`;
}

/** Shortens a long path to its last segments. */
function shortPath(path: string): string {
  if (path.length <= PATH_LIMIT) return path;
  return `…${path.slice(-PATH_LIMIT).replace(/^[^/\\]*(?=[/\\])/, "")}`;
}
