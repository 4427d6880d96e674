/** `raftglass doctor`: tests an exporter step by step, and says what it found and what to do. */
import { baseUrlOf } from "../exporter/connection-problem.ts";
import { pageOriginOf } from "../exporter/exporter-client.ts";
import { openProbe } from "../exporter/exporter-probe.ts";
import { EXIT, type ExitCode, type Io, untilStopped } from "../shared/io.ts";
import { checkFields } from "./doctor-fields.ts";
import { checkCertificate, checkName, checkPort, probeTargetOf } from "./doctor-network.ts";
import { checkPage } from "./doctor-page.ts";
import { type DoctorStep, formatStep } from "./doctor-step.ts";
import {
  checkDialect,
  checkFirstFrame,
  checkPing,
  checkSecondClient,
  checkWithoutOrigin,
  collectFrames,
} from "./doctor-stream.ts";

export interface DoctorFlags {
  /** The Origin header to send. By default, that of a page on the exporter's own host. */
  readonly origin?: string;
  /** How many seconds each step waits for a frame. */
  readonly wait: number;
  readonly secondClient?: boolean;
  readonly json?: boolean;
}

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
    if (flags.json !== true) for (const line of formatStep(next.value)) io.out(line);
  }

  // Ending the generator closes its open connection. A step that is running ends by itself.
  void all.return(undefined);
  const isStopped = io.stop.aborted;
  const isBad = steps.some(({ verdict }) => verdict === "bad");
  const good = !isStopped && !isBad;
  if (flags.json === true) {
    io.out(JSON.stringify({ url: place, good, steps }));
  } else if (isStopped) {
    io.out("Stopped before all checks were done.");
  } else {
    io.out(isBad ? "Something is wrong: see above." : conclusion(steps));
  }

  if (isStopped) return EXIT.failed;
  return isBad ? EXIT.wrong : EXIT.done;
}

/**
 * The last line if no step failed. It promises a picture only if messages came and were understood,
 * and the page is admitted.
 */
function conclusion(steps: readonly DoctorStep[]): string {
  if (!steps.some(({ step, verdict }) => step === "dialect" && verdict === "good")) {
    return "No step failed, but it has sent nothing that Raftglass could show.";
  }
  return steps.some(({ step }) => step === "page")
    ? "Its messages are fine, but a page doesn't get them directly: see the step “page”."
    : "Raftglass can show it.";
}

async function* examine(
  url: string,
  flags: DoctorFlags,
  stop: AbortSignal,
): AsyncGenerator<DoctorStep, undefined> {
  const target = probeTargetOf(url, baseUrlOf(url));
  const network = [checkName, checkPort, ...(target.secure ? [checkCertificate] : [])];
  for (const check of network) {
    const step = await check(target);
    yield step.step === "port" && step.verdict === "bad" ? withLogAdvice(step, target.host) : step;
    if (step.verdict === "bad") return undefined;
  }

  const origin = flags.origin ?? pageOriginOf(url);
  const opened = await openProbe(url, origin, stop);
  if ("problem" in opened) {
    const { found, advice, mayBeExporter, isRedirect } = opened.problem;
    const step: DoctorStep = { step: "handshake", verdict: "bad", found, advice };
    yield mayBeExporter || isRedirect ? step : withLogAdvice(step, target.host);
    // Retry without an Origin header. Report only a success, which shows that the header was the
    // cause.
    const without = await checkWithoutOrigin(url, stop);
    if (without.verdict === "good") yield without;
    return undefined;
  }

  const { probe } = opened;
  let isOpen: boolean;
  let isSound: boolean;
  try {
    const took = Math.round(probe.openedAfterMs);
    const found = `Connected in ${took} ms, with Origin ${origin}.`;
    yield { step: "handshake", verdict: "good", found };
    const first = await checkFirstFrame(probe, flags.wait * 1_000);
    isSound = first.verdict !== "bad";
    const isExplained =
      probe.frameCount > 0 || probe.hasInvalidText || probe.tooLong || probe.closedWith?.words;
    yield isExplained ? first : withLogAdvice(first, target.host);

    if (probe.frameCount > 0) {
      await collectFrames(probe, flags.wait * 1_000);
      const dialect = checkDialect(probe);
      // "noted" means here that the exporter has sent nothing but states without nodes.
      yield dialect.verdict === "noted" ? withLogAdvice(dialect, target.host) : dialect;
      yield* checkFields(probe);
    }

    isOpen = probe.closedWith === undefined;
    if (isOpen) yield await checkPing(probe);

    if (isOpen && flags.secondClient === true) {
      yield await checkSecondClient(probe, await openProbe(url, origin, stop), flags.wait * 1_000);
    }
  } finally {
    probe.close();
  }

  const page = isSound ? await checkPage(url, stop, flags.origin) : undefined;
  if (page !== undefined) yield page;
  if (isOpen) yield await checkWithoutOrigin(url, stop);
  return undefined;
}

const PFSD_LOG = "~/.pfs/filesystems/NAME/meta/logs/pfsd.log";

/** Adds a pointer to pfsd's log, for a step that found its exporter absent or silent. */
export function withLogAdvice(step: DoctorStep, host: string): DoctorStep {
  const command = `raftglass --follow ${targetOn(host)}`;
  const advice = `An unmodified pfsd has no exporter, but its log shows the elections: ${command}`;
  return { ...step, advice: step.advice === undefined ? advice : `${step.advice} ${advice}` };
}

/**
 * `HOST:PATH` of pfsd's log, safe to paste into a shell. A URL's host may hold `$`, `;` and quotes.
 */
function targetOn(host: string): string {
  if (/^[\da-f]*:[\da-f:.]+$/.test(host)) return `'[${host}]:${PFSD_LOG}'`;
  return `${/^\w[\w.-]*$/.test(host) ? host : "HOST"}:${PFSD_LOG}`;
}
