/** `raftglass doctor`: tests an exporter step by step, and says what it found and what to do. */
import { checkName, checkPort, checkCertificate, targetOf } from "../doctor/network-steps.ts";
import { type ProbeResult, type ExporterProbe, openProbe } from "../doctor/exporter-probe.ts";
import { type DoctorStep, withLogAdvice } from "../doctor/doctor-step.ts";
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
  io.err(`Checking ${place}. If it serves only one viewer, that one is cut off.`);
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
  else if (isStopped) io.out("Stopped before all checks were done.");
  else io.out(isBad ? "Something is wrong: see above." : conclusion(steps));
  if (isStopped) return EXIT.failed;
  return isBad ? EXIT.wrong : EXIT.done;
}

/** Only promises that Raftglass can show an exporter if it sent messages that were understood. */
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
    // If that fails too, the Origin header is not the reason.
    const without = await checkWithoutOrigin(url, stop);
    if (without.verdict === "good") yield without;
    return undefined;
  }
  const { probe } = opened;
  try {
    const took = Math.round(probe.openedAfterMs);
    const found = `Connected in ${took} ms, with Origin ${origin}.`;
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
    found: `No reply to a ping in ${PING_MS / 1_000} s (some exporters never reply).`,
    advice: "Raftglass needs no replies. A proxy in front of it must not require them either.",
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
    const advice = "It serves only one viewer: put raftglass relay in front of it.";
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
    return { step, verdict: "good", found: "Both viewers receive the stream." };
  }
  if (second.frameCount > 1) {
    const found = "The second viewer took over the stream: it serves one at a time.";
    return { step, verdict: "noted", found, advice: "Put raftglass relay in front of it." };
  }
  const found = "Inconclusive: neither viewer received anything.";
  return { step, verdict: "noted", found, advice: "Try with a longer --wait." };
}

async function checkWithoutOrigin(url: string, stop: AbortSignal): Promise<DoctorStep> {
  const opened = await openProbe(url, undefined, stop);
  if ("probe" in opened) {
    opened.probe.close();
    return {
      step: "no origin",
      verdict: "good",
      found: "It also accepts clients without an Origin header.",
    };
  }
  return {
    step: "no origin",
    verdict: "noted",
    found: `It requires an Origin header: ${opened.problem.found}`,
    advice: "Raftglass sends one. Other clients must do the same.",
  };
}

/** The length of the longest name of a step. */
const STEP_WIDTH = 13;

function linesOf({ verdict, step, found, advice }: DoctorStep): readonly string[] {
  const line = `${verdict.padEnd(5)}  ${step.padEnd(STEP_WIDTH)}  ${found}`;
  return advice === undefined ? [line] : [line, `${" ".repeat(5 + 2 + STEP_WIDTH)}  → ${advice}`];
}
