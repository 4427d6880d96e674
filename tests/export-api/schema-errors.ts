/** Validates a frame against the published schema, with a validator that is not ours. */
import { Ajv2020 } from "ajv/dist/2020.js";
import schema from "../../clients/export-api/schema.json" with { type: "json" };

const validate = new Ajv2020({ strictTypes: true }).compile(schema);

export function schemaErrors(frame: unknown): readonly unknown[] {
  return validate(frame) ? [] : (validate.errors ?? []);
}
