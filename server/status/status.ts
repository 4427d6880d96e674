/** `raftglass status`: the answer of `history` in a few lines, also for a running cluster. */
import { existsSync } from "node:fs";
import { answerJson, answerOf, placeJson, warningsOf } from "../../src/core/answer/index.ts";
import { displayText, fail } from "../../src/core/base/index.ts";
import { type HistoryFlags, type HistoryUse, withHistory } from "../commands/history.ts";
import { exporterAmong } from "../history/listen.ts";
import { EXPORT_PORT } from "../http/address.ts";
import { EXIT, type ExitCode, type Io } from "../shared/io.ts";
import type { ClusterFlags } from "./ask-cluster.ts";
import { fittedLines } from "./fitted-lines.ts";
import { type ShortAnswer, leadIn, partsOf, shortAnswerOf } from "./short-answer.ts";

export type StatusFlags = Omit<HistoryFlags, "for"> & ClusterFlags;

/** Enough for some of pfsd's heartbeats, and to see a split. */
const LISTEN_S = 5;
const CODES = { healthy: EXIT.done, wrong: EXIT.wrong, unknown: EXIT.unknown } as const;
const HTTP = /^https?:\/\//i;

export async function status(
  targets: readonly string[],
  flags: StatusFlags,
  io: Io,
): Promise<ExitCode> {
  // What `history` says on stderr belongs to the twelve lines here.
  const notes: string[] = [];
  const show = (answer: ShortAnswer, json: object): ExitCode => {
    print({ ...answer, limits: [...new Set([...answer.limits, ...notes])] }, json, flags, io);
    return CODES[answer.verdict];
  };
  return withHistory(targets, { ...flags, for: flags.for ?? LISTEN_S }, io, {
    ask: await clusterAmong(targets, flags, io),
    onNote: (note) => void notes.push(note),
    refuse({ sentence, logs }) {
      const headline = `Can't tell: ${displayText(sentence, 2_000)}`;
      return show(
        { verdict: "unknown", headline, ...leadIn(logs && warningsOf(logs)), limits: [] },
        { status: { state: "unknown", leaders: [], sentence: headline }, problems: [] },
      );
    },
    print({ report }, isLive) {
      const answer = answerOf(report);
      return show(shortAnswerOf(answer, isLive), answerJson(answer));
    },
  });
}

/** How to ask the cluster that the words name; undefined for files and exporters. */
async function clusterAmong(
  targets: readonly string[],
  flags: StatusFlags,
  io: Io,
): Promise<HistoryUse["ask"]> {
  const isHost = (word: string): boolean =>
    !word.includes("://") && exporterAmong([word])?.ok === true;
  const hasPort = (word: string): boolean =>
    /:\d+$/.test(word) && !word.endsWith(`:${EXPORT_PORT}`);
  const isNamed = (flags.bridge ?? flags.queue ?? flags.stream) !== undefined;
  const isAddress = (word: string): boolean =>
    HTTP.test(word) ? !existsSync(word) : isHost(word) && (hasPort(word) || isNamed);
  if (targets.length === 0 || !targets.every(isAddress)) return undefined;
  io.progress?.("Asking the cluster");
  const { askCluster, kindAt } = await import("./ask-cluster.ts");
  const kind = await kindAt(targets, flags);
  if (kind.ok) return () => askCluster(kind.value, targets, flags, io);
  const mayBeExporter = targets.length === 1 && targets.every(isHost);
  return mayBeExporter ? undefined : () => Promise.resolve(fail({ sentence: kind.error }));
}

function print(answer: ShortAnswer, json: object, flags: StatusFlags, io: Io): void {
  const { verdict, evidence, next, limits } = answer;
  if (flags.json === true) {
    const line = evidence && { ...placeJson(evidence), text: evidence.text };
    const notes = limits.filter(Boolean).map((note) => displayText(note, 2_000));
    io.out(JSON.stringify({ verdict, ...json, evidence: line, next, notes }));
    return;
  }
  for (const [index, lines] of fittedLines(partsOf(answer), io.columns).entries())
    for (const line of lines)
      if (flags.markdown === true) io.out(`    ${line}`);
      else io.out(line, { isBold: index === 0 && io.isTerminal === true });
}
