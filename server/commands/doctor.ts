/** `raftglass doctor`: tests an exporter step by step, and says what it found and what to do. */
import { checkName, checkPort, checkCertificate, targetOf } from "../doctor/network-steps.ts";
import { type ProbeResult, type ExporterProbe, openProbe } from "../doctor/exporter-probe.ts";
import type { DoctorStep } from "../doctor/doctor-step.ts";
import { withLogAdvice } from "../doctor/log-advice.ts";
import { checkFirstFrame, checkDialect } from "../doctor/stream-steps.ts";
import { originOf, baseUrlOf } from "../exporter/exporter-client.ts";
import { EXIT, type ExitCode, type Io, untilStopped } from "../shared/io.ts";

export interface DoctorFlags {
  /** The origin to send; without it the exporter's own. */
  readonly origin?: string;
  /** How many seconds each step waits for a frame. */
  readonly wait: number;
  readonly secondClient?: boolean;
  readonly json?: boolean;
}

const PING_MS = 2_000;

export async function doctor(url: string, flags: DoctorFlags, io: Io): Promise<ExitCode> {
  const place = baseUrlOf(url);
  io.err(`Looking at ${place}. A pfsd that has a viewer now loses it to this one.`);
  const steps: DoctorStep[] = [];
  const ended = untilStopped(io.stop).then(() => "stopped" as const);
  const all = examine(url, flags, io.stop);
  for (;;) {
    const next = await Promise.race([all.next(), ended]);
    if (next === "stopped" || next.done === true) break;
    steps.push(next.value);
    if (flags.json !== true) for (const line of linesOf(next.value)) io.out(line);
  }
  // Ending the generator closes its open connection. A step that is running ends by itself.
  void all.return(undefined);
  const isStopped = io.stop.aborted;
  const isBad = steps.some(({ verdict }) => verdict === "bad");
  const good = !isStopped && !isBad;
  if (flags.json === true) io.out(JSON.stringify({ url: place, good, steps }));
  else if (isStopped) io.out("It was stopped before the end.");
  else io.out(isBad ? "Something is wrong: see above." : conclusion(steps));
  if (isStopped) return EXIT.failed;
  return isBad ? EXIT.wrong : EXIT.done;
}

/** Raftglass can show an exporter whose messages were understood; of a silent one nobody knows. */
function conclusion(steps: readonly DoctorStep[]): string {
  return steps.some(({ step, verdict }) => step === "dialect" && verdict === "good")
    ? "Raftglass can show it."
    : "Nothing is wrong, but it has sent nothing that Raftglass could show.";
}

async function* examine(
  url: string,
  flags: DoctorFlags,
  stop: AbortSignal,
): AsyncGenerator<DoctorStep, undefined> {
  const target = targetOf(url, baseUrlOf(url));
  const network = [checkName, checkPort, ...(target.secure ? [checkCertificate] : [])];
  for (const check of network) {
    const step = await check(target);
    yield step.step === "port" && step.verdict === "bad" ? withLogAdvice(step, target.host) : step;
    if (step.verdict === "bad") return undefined;
  }
  const origin = flags.origin ?? originOf(url);
  const opened = await openProbe(url, origin, stop);
  if ("problem" in opened) {
    yield withLogAdvice({ step: "handshake", verdict: "bad", ...opened.problem }, target.host);
    yield await checkWithoutOrigin(url, stop);
    return undefined;
  }
  const { probe } = opened;
  try {
    const took = Math.round(probe.openedAfterMs);
    const found = `It opened after ${took} ms, for a page of ${origin}.`;
    yield { step: "handshake", verdict: "good", found };
    const first = await checkFirstFrame(probe, flags.wait * 1_000);
    yield probe.frameCount > 0 ? first : withLogAdvice(first, target.host);
    if (probe.frameCount > 0) {
      const dialect = await checkDialect(probe, flags.wait * 1_000);
      // It has sent nothing but states without nodes.
      yield dialect.verdict === "noted" ? withLogAdvice(dialect, target.host) : dialect;
    }
    if (probe.closedWith !== undefined) return undefined;
    yield await checkPing(probe);
    if (flags.secondClient === true) {
      yield await checkSecondClient(probe, await openProbe(url, origin, stop), flags.wait * 1_000);
    }
  } finally {
    probe.close();
  }
  yield await checkWithoutOrigin(url, stop);
  return undefined;
}

async function checkPing(probe: ExporterProbe): Promise<DoctorStep> {
  const took = await probe.ping(PING_MS);
  if (took !== undefined) {
    return { step: "ping", verdict: "good", found: `It answered after ${Math.round(took)} ms.` };
  }
  return {
    step: "ping",
    verdict: "noted",
    found: `It answered no ping in ${PING_MS / 1_000} s, as pfsd never does.`,
    advice: "Raftglass asks none of it; a proxy before it must not ask either.",
  };
}

/** Checks whether the first viewer still gets frames when there is a second. */
async function checkSecondClient(
  first: ExporterProbe,
  opened: ProbeResult,
  waitMs: number,
): Promise<DoctorStep> {
  const step = "second client";
  if ("problem" in opened) {
    const advice = "It serves one viewer: put a raftglass relay before it.";
    return { step, verdict: "noted", found: opened.problem.found, advice };
  }
  const second = opened.probe;
  const before = first.frameCount;
  // The second viewer's first frame is a state, which doesn't count.
  await Promise.all([
    first.waitUntil(() => first.frameCount > before, waitMs),
    second.waitUntil(() => second.frameCount > 1, waitMs),
  ]);
  second.close();
  if (first.frameCount > before) {
    return { step, verdict: "good", found: "Both viewers hear the stream." };
  }
  if (second.frameCount > 1) {
    const found = "It took the stream away from the first viewer: one is served at a time.";
    return { step, verdict: "noted", found, advice: "Let many watch with a raftglass relay." };
  }
  const found = "Neither viewer received anything, so nobody can say.";
  return { step, verdict: "noted", found, advice: "Try with a longer --wait." };
}

async function checkWithoutOrigin(url: string, stop: AbortSignal): Promise<DoctorStep> {
  const opened = await openProbe(url, undefined, stop);
  if ("probe" in opened) {
    opened.probe.close();
    return { step: "no origin", verdict: "good", found: "It opens for a program, too." };
  }
  return {
    step: "no origin",
    verdict: "noted",
    found: `It opens for no program that names no Origin: ${opened.problem.found}`,
    advice: "Raftglass names one; other programs must send the header Origin.",
  };
}

/** The length of the longest name of a step. */
const STEP_WIDTH = 13;

function linesOf({ verdict, step, found, advice }: DoctorStep): readonly string[] {
  const line = `${verdict.padEnd(5)}  ${step.padEnd(STEP_WIDTH)}  ${found}`;
  return advice === undefined ? [line] : [line, `${" ".repeat(5 + 2 + STEP_WIDTH)}  → ${advice}`];
}
