/** The doctor's steps over a WebSocket: the first frame, the dialect, pings and other clients. */
import { countOf, displayText, duration, formatDuration } from "#viewer/core/base/index.ts";
import { type Message, decode } from "#viewer/core/protocol/index.ts";
import { closeAdvice } from "#viewer/core/relay/index.ts";
import { closeProblem } from "../exporter/connection-problem.ts";
import { type ExporterProbe, type ProbeResult, openProbe } from "../exporter/exporter-probe.ts";
import type { DoctorStep } from "./doctor-step.ts";

const INVALID_TEXT = {
  found: "A text frame is not valid UTF-8, so browsers close the connection.",
  advice: "Encode names and details in UTF-8.",
};

export async function checkFirstFrame(probe: ExporterProbe, waitMs: number): Promise<DoctorStep> {
  const began = performance.now();
  await probe.waitUntil(() => probe.frameCount > 0, waitMs);
  const [first] = probe.frames;
  if (first === undefined) return nothingCame(probe, waitMs);

  const after = formatDuration(duration(performance.now() - began));
  if (typeof first === "number") {
    return bad(`Received a binary frame of ${first} bytes.`, "Messages must be JSON in UTF-8.");
  }

  const [decoded] = decode(first);
  if (decoded === undefined) return bad("Received an empty batch.", "Send a state first.");

  if (!decoded.ok) {
    const { sentence } = decoded.error;
    return bad(sentence, "docs/reference/export-api.md describes the messages.");
  }

  const { value } = decoded;
  if (isEmptyState(value)) {
    return {
      step: "first frame",
      verdict: "noted",
      found: `A state without nodes, after ${after}.`,
      advice: "Nodes will appear as later messages mention them.",
    };
  }

  if (value.type === "state") {
    const nodes = countOf(value.nodes.length, "node");
    const found = `A state with ${nodes}, after ${after}.`;
    return { step: "first frame", verdict: "good", found };
  }

  const what = value.type === "event" ? "an event" : "a nodechange";
  return {
    step: "first frame",
    verdict: "noted",
    found: `The first message is ${what}, not a state.`,
    advice: "Nodes appear as messages mention them. raftglass relay sends new viewers a state.",
  };
}

function isEmptyState(message: Message): boolean {
  return message.type === "state" && message.nodes.length === 0;
}

function nothingCame(
  { closedWith, hasInvalidText, tooLong }: ExporterProbe,
  waitMs: number,
): DoctorStep {
  if (tooLong) return bad(tooLong.found, tooLong.advice);
  if (hasInvalidText) return bad(INVALID_TEXT.found, INVALID_TEXT.advice);
  if (closedWith !== undefined) {
    const { code, words } = closedWith;
    const { found } = closeProblem(code, words, "It");
    return bad(`${found} It had sent nothing.`, closeAdvice(code) ?? "Check the exporter's log.");
  }

  return {
    step: "first frame",
    verdict: "noted",
    found: `Received nothing in ${formatDuration(duration(waitMs))}.`,
    advice:
      "The cluster may be idle: try a longer --wait. If a viewer has stopped reading, it " +
      "blocks pfsd: close that viewer.",
  };
}

function bad(found: string, advice: string): DoctorStep {
  return { step: "first frame", verdict: "bad", found, advice };
}

/** The longest time to listen after the first event. */
const SAMPLE_MS = 5_000;

/**
 * Waits for an event, and then listens on, each for at most `waitMs`. The first event is usually a
 * heartbeat, which has few fields to get wrong.
 */
export async function collectFrames(probe: ExporterProbe, waitMs: number): Promise<void> {
  let searched = 0;
  let hasEvent = false;
  await probe.waitUntil(() => {
    const fresh = probe.frames.slice(searched);
    searched = probe.frames.length;
    hasEvent = fresh.some((frame) => /"type"\s*:\s*"event"/.test(String(frame)));
    return hasEvent || probe.isFull;
  }, waitMs);
  if (hasEvent) await probe.waitUntil(() => probe.isFull, Math.min(waitMs, SAMPLE_MS));
}

/** Describes the format of the frames that have come. */
export function checkDialect({ frames, hasInvalidText, tooLong }: ExporterProbe): DoctorStep {
  if (tooLong) return { step: "dialect", verdict: "bad", ...tooLong };
  if (hasInvalidText) return { step: "dialect", verdict: "bad", ...INVALID_TEXT };
  const texts = frames.filter((frame) => typeof frame === "string");
  const decoded = texts.flatMap((text) => decode(text));
  const messages = decoded.flatMap((item) => (item.ok ? [item.value] : []));
  const binary = frames.length - texts.length;
  const total = decoded.length + binary;
  const refused = total - messages.length;
  const words = [styleOf(texts), ...extrasOf(messages)].join(", ");
  const count = countOf(messages.length, "message");
  if (refused > 0) {
    const understood = messages.length > 0 ? `${words}; ` : "";
    const found = `${understood}${refused} of ${total} messages can't be understood.`;
    const advice = "raftglass check lists them, with the reasons.";
    return { step: "dialect", verdict: "bad", found, advice };
  }

  if (messages.every(isEmptyState)) {
    const advice = "The cluster may be idle: try a longer --wait.";
    return {
      step: "dialect",
      verdict: "noted",
      found: `No node is mentioned in ${count}.`,
      advice,
    };
  }

  return { step: "dialect", verdict: "good", found: `${words}, in ${count}.` };
}

function styleOf(texts: readonly string[]): string {
  const siblings = texts.some((text) => /"(node|event)":\{"(uuid|source)":""/.test(text));
  const nested = texts.some((text) => /"event":\{"source":"[^"]/.test(text));
  if (nested || siblings) return "The Go exporter's (events nested, empty siblings)";
  return "As specified (events flat)";
}

function extrasOf(messages: readonly Message[]): readonly string[] {
  const origin = messages.flatMap((one) => (one.type === "state" ? (one.origin ?? []) : []))[0];
  return [
    ...(messages.some(({ ts }) => ts !== undefined) ? ["with timestamps"] : []),
    ...(messages.some(({ seq }) => seq !== undefined) ? ["with sequence numbers"] : []),
    ...(origin?.kind === undefined ? [] : [`from ${displayText(origin.kind, 40)}`]),
  ];
}

const PING_MS = 2_000;

export async function checkPing(probe: ExporterProbe): Promise<DoctorStep> {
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
export async function checkSecondClient(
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

export async function checkWithoutOrigin(url: string, stop: AbortSignal): Promise<DoctorStep> {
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
