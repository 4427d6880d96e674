/** Parses and checks requests of the embedding page; docs/embedding.md describes them. */
import { type Result, fail, ok, displayText } from "../../core/base/index.ts";

export const PROTOCOL = 1;

export type LoadTarget =
  | { readonly type: "recording"; readonly title: string; readonly text: string }
  | { readonly type: "sample" }
  | { readonly type: "run"; readonly text: string }
  | { readonly type: "lesson"; readonly id: string; readonly step: string }
  | { readonly type: "simulation"; readonly voters?: number; readonly seed?: number }
  | { readonly type: "exporter"; readonly address: string };

export type EmbedRequest =
  | { readonly type: "ping" | "play" | "pause" }
  | { readonly type: "load"; readonly load: LoadTarget }
  /** Milliseconds on the clock of what is open. */
  | { readonly type: "seek"; readonly at: number }
  | { readonly type: "speed"; readonly speed: number };

/** Repeated in the response, so that the sender can match the two. */
export type RequestId = string | number | undefined;

export interface ReceivedRequest {
  readonly id: RequestId;
  /** The type as it was written; "" if it is not a string. */
  readonly about: string;
  readonly request: Result<EmbedRequest, string>;
}

export const TEXT_LIMIT = 64_000_000;
const SHORT_LIMIT = 2_048;
const RUN_LIMIT = 1_000_000;
const ID_LIMIT = 64;
/** Beyond this, numbers are not exact to the millisecond. */
const AT_LIMIT = 1e15;

/** Undefined for messages of other scripts, which are not for this page. */
export function readRequest(data: unknown): ReceivedRequest | undefined {
  if (typeof data !== "object" || data === null || !Object.hasOwn(data, "raftglass")) {
    return undefined;
  }
  const message = data as MessageFields;
  const about = typeof message["type"] === "string" ? displayText(message["type"], 40) : "";
  return { id: idOf(message["id"]), about, request: parseRequest(message) };
}

type MessageFields = Readonly<Record<string, unknown>>;

function idOf(id: unknown): RequestId {
  if (typeof id === "number" && Number.isFinite(id)) return id;
  return typeof id === "string" && id.length <= ID_LIMIT ? id : undefined;
}

function parseRequest(message: MessageFields): Result<EmbedRequest, string> {
  if (message["raftglass"] !== PROTOCOL) {
    return fail(`This page speaks version ${PROTOCOL} of its messages: write raftglass: 1.`);
  }
  const { type } = message;
  if (type === "ping" || type === "play" || type === "pause") return ok({ type });
  if (type === "seek") {
    const at = numberIn(message["at"], -AT_LIMIT, AT_LIMIT);
    return at === undefined
      ? fail("at is the instant to show, in milliseconds.")
      : ok({ type, at });
  }
  if (type === "speed") {
    const speed = numberIn(message["speed"], -1_000, 1_000);
    return speed === undefined || Math.abs(speed) < 0.001
      ? fail("speed is a number from 0.001 to 1000; negative plays backwards.")
      : ok({ type, speed });
  }
  if (type !== "load") {
    return fail("The types that are understood: ping, load, play, pause, seek, speed.");
  }
  const load = parseLoad(message);
  return load.ok ? ok({ type, load: load.value }) : load;
}

const LOAD_TARGETS = ["recording", "sample", "run", "lesson", "simulation", "exporter"] as const;

function parseLoad(message: MessageFields): Result<LoadTarget, string> {
  const named = LOAD_TARGETS.filter((name) => message[name] !== undefined);
  const [type] = named;
  if (type === undefined || named.length > 1) {
    return fail(`load names one of: ${LOAD_TARGETS.join(", ")}.`);
  }
  const value = message[type];
  if (type === "sample") return ok({ type });
  if (type === "simulation") return parseSimulation(value);
  if (typeof value !== "string") return fail(`${type} is a text.`);
  if (type === "recording") {
    if (value.length > TEXT_LIMIT) return fail(`recording has at most ${TEXT_LIMIT} characters.`);
    return ok({ type, title: recordingTitle(message["title"]), text: value });
  }
  const limit = type === "run" ? RUN_LIMIT : SHORT_LIMIT;
  if (value.length > limit) return fail(`${type} has at most ${limit} characters.`);
  if (type === "run") return ok({ type, text: value });
  if (type === "exporter") return ok({ type, address: value });
  const [id = "", step = ""] = value.split("/");
  return ok({ type, id, step });
}

function recordingTitle(title: unknown): string {
  return typeof title === "string" && title !== "" ? displayText(title, 80) : "a recording";
}

function parseSimulation(options: unknown): Result<LoadTarget, string> {
  const { voters, seed } = (
    typeof options === "object" && options !== null ? options : {}
  ) as MessageFields;
  const isWhole = (value: unknown, least: number, most: number): boolean =>
    value === undefined || (Number.isInteger(value) && numberIn(value, least, most) !== undefined);
  if (!isWhole(voters, 1, 15)) return fail("voters is a whole number from 1 to 15.");
  if (!isWhole(seed, 0, 4_294_967_295)) {
    return fail("seed is a whole number from 0 to 4294967295.");
  }
  return ok({
    type: "simulation",
    ...(typeof voters === "number" && { voters }),
    ...(typeof seed === "number" && { seed }),
  });
}

function numberIn(value: unknown, least: number, most: number): number | undefined {
  return typeof value === "number" && value >= least && value <= most ? value : undefined;
}
