/**
 * Finds the mistakes in an exporter's fields that the decoder forgives: misspelt, misplaced and
 * missing fields, and values that it ignores.
 */
import { type JsonObject, displayText, isObject } from "#viewer/core/base/index.ts";
import {
  FRAME_LIMIT,
  frameParts,
  isPlausibleTime,
  originTraits,
  parseNodeState,
  readOrigin,
} from "#viewer/core/protocol/index.ts";
import { specifiedForm } from "./go-dialect.ts";
import { SHAPES, type ObjectShape, expectationFor, fieldOf, resolved } from "./shapes.ts";
import { meantName } from "./spelling.ts";

/** What is wrong with one field, and what to do about it. */
export interface FieldRemark {
  readonly found: string;
  readonly advice: string;
}

/**
 * A JSON object within a message. `path` is a prefix such as `node.`, and empty for the message
 * itself.
 */
interface Place {
  readonly json: JsonObject;
  readonly shape: ObjectShape;
  readonly path: string;
  readonly parent?: Place | undefined;
}

export const REMARKS_LIMIT = 20;
const MESSAGES: ReadonlyMap<unknown, ObjectShape> = new Map([
  ["state", SHAPES.StateMessage],
  ["nodechange", SHAPES.NodeChangeMessage],
  ["event", SHAPES.EventMessage],
]);
const STATE_WORDS = ["current", "leader", "candidate", "follower", "inactive", "learner"];
const SEE_REFERENCE = "docs/reference/export-api.md and export-extensions.md list the fields.";

export class FieldCheck {
  /** False for Raftglass's own sources, such as logs, whose fields no user can change. */
  isExporter = true;
  readonly #said = new Set<string>();
  #fresh: FieldRemark[] = [];

  /** Returns the remarks on this frame that no earlier frame has caused. */
  add(wire: string): readonly FieldRemark[] {
    if (wire.length > FRAME_LIMIT) return [];
    if (!this.isExporter && !wire.includes('"origin"')) return [];
    this.#fresh = [];
    for (const message of frameParts(wire).flatMap(({ json }) => json)) {
      if (isObject(message)) this.#checkMessage(message);
    }
    return this.#fresh;
  }

  #checkMessage(message: JsonObject): void {
    const { type, data, ts } = message;
    if (type === "state" && isObject(data)) {
      const origin = readOrigin(data["origin"] ?? message["origin"]);
      if (origin !== undefined) this.isExporter = originTraits(origin).showsRealCalls;
    }

    const shape = MESSAGES.get(type);
    // Unknown types need no remark here, because the decoder reports them.
    if (shape === undefined || !this.isExporter) return;

    this.#checkObject({ json: specifiedForm(message), shape, path: "" });
    if (typeof ts === "number" && !isPlausibleTime(ts)) {
      this.#say("`ts` is no time in milliseconds.", "Send Unix time in milliseconds.");
    }
  }

  #checkObject(place: Place): void {
    const { json, shape, path } = place;
    const required = [...(shape.required ?? [])];
    const misspelt = new Set<string | undefined>();
    for (const [name, value] of Object.entries(json)) {
      if (this.#said.size > REMARKS_LIMIT) return;
      const field = fieldOf(shape, name);
      if (field === undefined) {
        misspelt.add(this.#checkUnknown(name, place));
      } else if (value !== null) {
        required.push(...(shape.dependentRequired?.[name] ?? []));
        this.#checkValue(value, resolved(field), path + name, place);
      }
    }

    for (const name of required) {
      if (json[name] === undefined && !misspelt.has(path + name)) {
        this.#say(`\`${path}${name}\` is missing.`, "Add it.");
      }
    }

    if (shape === SHAPES.RaftNode) this.#checkStateWords(json["state"]);
  }

  #checkValue(value: unknown, shape: ObjectShape, path: string, parent: Place): void {
    const expected = expectationFor(value, shape);
    if (expected !== undefined) {
      this.#say(`\`${path}\` has an invalid value.`, `It must be ${expected}.`);
    } else if (typeof value === "number" && value < (shape.minimum ?? -Infinity)) {
      const found = `\`${path}\` is below ${shape.minimum}, so it counts as unknown.`;
      this.#say(found, "Leave out what is unknown.");
    } else if (Array.isArray(value) && shape.items !== undefined) {
      const items = resolved(shape.items);
      // Use the path `node` in both `state` and `nodechange`, so that each mistake is reported
      // once.
      const itemPath = items === SHAPES.RaftNode ? "node" : `${path}[]`;
      for (const item of value) if (item !== null) this.#checkValue(item, items, itemPath, parent);
    } else if (isObject(value) && shape.properties !== undefined) {
      const prefix = shape === SHAPES.RaftNode ? "node." : `${path}.`;
      this.#checkObject({ json: value, shape, path: prefix, parent });
    }
  }

  /** Reports an unknown field, and returns the path of the field that was probably meant. */
  #checkUnknown(name: string, place: Place): string | undefined {
    // A payload may have any field, so only near misses are worth a remark there.
    const isOpen = place.shape.additionalProperties === true;
    const meant = meantIn(place, name) ?? (isOpen ? undefined : meantNear(place, name));
    if (meant === undefined && isOpen) return undefined;
    const found = `\`${place.path}${displayText(name, 48)}\` is not a known field.`;
    this.#say(found, meant === undefined ? SEE_REFERENCE : `Did you mean \`${meant}\`?`);
    return meant;
  }

  #checkStateWords(state: unknown): void {
    if (typeof state !== "string") return;
    for (const word of parseNodeState(state).otherWords) {
      const meant = meantName(word, STATE_WORDS);
      if (meant === undefined) continue;
      const found = `\`node.state\` has the unknown word \`${displayText(word, 48)}\`.`;
      this.#say(found, `Did you mean \`${meant}\`?`);
    }
  }

  #say(found: string, advice: string): void {
    if (this.#said.has(found) || this.#said.size > REMARKS_LIMIT) return;
    this.#said.add(found);
    if (this.#said.size <= REMARKS_LIMIT) {
      this.#fresh.push({ found, advice });
    } else {
      this.#fresh.push({ found: "More fields have mistakes.", advice: "Correct these first." });
    }
  }
}

/** The path of a field that resembles `name`, and that the object doesn't have yet. */
function meantIn({ json, shape, path }: Place, name: string): string | undefined {
  const meant = meantName(name, Object.keys(shape.properties ?? {}));
  return meant === undefined || meant in json ? undefined : path + meant;
}

/**
 * Finds a misplaced field one level down or up. For example, `term` beside `state` belongs in
 * `raft`.
 */
function meantNear({ json, shape, path, parent }: Place, name: string): string | undefined {
  for (const [key, field] of Object.entries(shape.properties ?? {})) {
    const inner = isObject(json[key]) ? json[key] : {};
    const meant = meantIn({ json: inner, shape: resolved(field), path: `${path}${key}.` }, name);
    if (meant !== undefined) return meant;
  }
  return parent && meantIn(parent, name);
}
