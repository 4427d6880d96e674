/** The doctor's steps over an open connection: the first frame and the dialect. */
import { formatDuration } from "../../src/core/stream/analysis/index.ts";
import { countOf, displayText, duration } from "../../src/core/base/index.ts";
import { type Message, decode } from "../../src/core/stream/protocol/index.ts";
import type { ExporterProbe } from "./exporter-probe.ts";
import type { DoctorStep } from "./doctor-step.ts";

export async function checkFirstFrame(probe: ExporterProbe, waitMs: number): Promise<DoctorStep> {
  const began = performance.now();
  await probe.waitUntil(() => probe.frameCount > 0, waitMs);
  const [first] = probe.frames;
  if (first === undefined) return nothingCame(probe, waitMs);
  const after = formatDuration(duration(performance.now() - began));
  if (typeof first === "number") {
    return bad(
      `Received a binary frame of ${first} bytes.`,
      "Messages must be sent in text frames.",
    );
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

function nothingCame({ closedWith }: ExporterProbe, waitMs: number): DoctorStep {
  if (closedWith !== undefined) {
    const found = `It closed the connection with ${closedWith} before sending anything.`;
    return bad(found, "Check the exporter's log.");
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

/** Waits for an event, at most `waitMs`, and describes the exporter's format. */
export async function checkDialect(probe: ExporterProbe, waitMs: number): Promise<DoctorStep> {
  const texts = (): readonly string[] => probe.frames.filter((text) => typeof text === "string");
  await probe.waitUntil(() => texts().some((text) => /"type"\s*:\s*"event"/.test(text)), waitMs);
  const decoded = texts().flatMap((text) => decode(text));
  const messages = decoded.flatMap((item) => (item.ok ? [item.value] : []));
  const refused = decoded.length - messages.length;
  const words = [styleOf(texts()), ...extrasOf(messages)].join(", ");
  const count = countOf(messages.length, "message");
  if (refused > 0) {
    const found = `${words}; ${refused} of ${decoded.length} messages can't be understood.`;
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
    ...(origin === undefined ? [] : [`from ${displayText(origin.kind, 40)}`]),
  ];
}
