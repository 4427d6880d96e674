/** Parses and checks requests of the embedding page; docs/reference/embedding.md describes them. */
import * as v from "valibot";
import {
  type JsonObject,
  type Result,
  displayText,
  fail,
  isObject,
  ok,
} from "#viewer/core/base/index.ts";

export const PROTOCOL = 1;
export const TEXT_LIMIT = 64_000_000;
const SHORT_LIMIT = 2_048;
const RUN_LIMIT = 1_000_000;
const ID_LIMIT = 64;
/**
 * The largest instant that `seek` accepts. Much larger numbers are not exact to the millisecond.
 */
const AT_LIMIT = 1e15;

function between(least: number, most: number) {
  return v.pipe(v.number(), v.minValue(least), v.maxValue(most));
}

function optionalInteger(name: string, least: number, most: number) {
  const sentence = `${name} is a whole number from ${least} to ${most}.`;
  return v.optional(v.message(v.pipe(between(least, most), v.integer()), sentence));
}

function textTarget<const Type extends string>(type: Type, limit: number) {
  const length = v.maxLength<string, number, string>(
    limit,
    `${type} has at most ${limit} characters.`,
  );
  return v.object({ type: v.literal(type), value: v.pipe(v.string(`${type} is a text.`), length) });
}

const ID = v.union([v.pipe(v.number(), v.finite()), v.pipe(v.string(), v.maxLength(ID_LIMIT))]);
const SPEED = v.union([between(0.001, 1_000), between(-1_000, -0.001)]);

const CONTROL = v.variant(
  "type",
  [
    v.object({ type: v.picklist(["ping", "play", "pause", "next", "previous"]) }),
    v.message(
      v.object({ type: v.literal("seek"), at: between(-AT_LIMIT, AT_LIMIT) }),
      "at is the instant to show, in milliseconds.",
    ),
    v.message(
      v.object({ type: v.literal("speed"), speed: SPEED }),
      "speed is a number from 0.001 to 1000; negative plays backwards.",
    ),
  ],
  "The types that are understood: ping, load, play, pause, seek, speed, next, previous.",
);

const TITLE = v.pipe(
  v.fallback(v.pipe(v.string(), v.nonEmpty()), "a recording"),
  v.transform((title) => displayText(title, 80)),
);
/**
 * The options of a simulation to load. Anything but an object, such as `true`, means the defaults.
 */
const SIMULATION = v.pipe(
  v.unknown(),
  v.transform((options) => (isObject(options) ? options : {})),
  v.object({
    voters: optionalInteger("voters", 1, 15),
    seed: optionalInteger("seed", 0, 4_294_967_295),
  }),
);

/**
 * What a `load` request can open. `type` is the name of the request's field, such as "lesson", and
 * `value` is that field's value.
 */
const LOAD = v.variant("type", [
  v.object({ ...textTarget("recording", TEXT_LIMIT).entries, title: TITLE }),
  v.object({ type: v.literal("sample") }),
  textTarget("run", RUN_LIMIT),
  textTarget("lesson", SHORT_LIMIT),
  v.object({ type: v.literal("simulation"), value: SIMULATION }),
  textTarget("exporter", SHORT_LIMIT),
]);
const LOAD_TARGETS = LOAD.options.map(({ entries }) => entries.type.literal);

export type LoadTarget = v.InferOutput<typeof LOAD>;
export type EmbedRequest =
  | v.InferOutput<typeof CONTROL>
  | { readonly type: "load"; readonly load: LoadTarget };

/** The sender's id of a request. The response repeats it, so that the sender can match the two. */
export type RequestId = string | number | undefined;

interface ReceivedRequest {
  readonly id: RequestId;
  /** The request's `type` as it was sent, for the response; "" if it is not a string. */
  readonly about: string;
  readonly request: Result<EmbedRequest, string>;
}

/**
 * Parses a posted message as a request. Undefined if it has no `raftglass` field, which means that
 * it is for some other script.
 */
export function readRequest(data: unknown): ReceivedRequest | undefined {
  if (typeof data !== "object" || data === null || !Object.hasOwn(data, "raftglass")) {
    return undefined;
  }

  const message = data as JsonObject;
  const { id, type } = message;

  return {
    id: v.is(ID, id) ? id : undefined,
    about: typeof type === "string" ? displayText(type, 40) : "",
    request: parseRequest(message),
  };
}

function parseRequest(message: JsonObject): Result<EmbedRequest, string> {
  if (message["raftglass"] !== PROTOCOL) {
    return fail(`This page speaks version ${PROTOCOL} of its messages: write raftglass: 1.`);
  }

  if (message["type"] !== "load") return validate(CONTROL, message);
  const [type, another] = LOAD_TARGETS.filter((name) => message[name] !== undefined);
  if (type === undefined || another !== undefined) {
    return fail(`load names one of: ${LOAD_TARGETS.join(", ")}.`);
  }

  const load = validate(LOAD, { type, value: message[type], title: message["title"] });
  return load.ok ? ok({ type: "load", load: load.value }) : load;
}

/** Checks `input` against a schema. The error is the message of the first violation. */
function validate<T>(schema: v.GenericSchema<unknown, T>, input: unknown): Result<T, string> {
  const result = v.safeParse(schema, input, { abortEarly: true });
  return result.success ? ok(result.output) : fail(result.issues[0].message);
}
