/** Lists the plain fields of a `NodeReport`, for the code that treats them all alike. */
import type { NodeReport } from "./message.ts";

/** The plain fields of a node, which are stored and passed on without being interpreted. */
export type NodeField = Exclude<
  keyof NodeReport,
  "uuid" | "state" | "raft" | "electionTimer" | "requests"
>;

/** Their values. A report leaves out a field that it lacks, while `copyNode` gives it `undefined`. */
export type NodeFields = { readonly [Name in NodeField]?: NodeReport[Name] | undefined };

/**
 * The type of each plain field. Decoding, the reducer, snapshots and the inspector all follow this
 * table, so none of them needs code for a new field.
 */
export const NODE_FIELD_TYPES: { readonly [Name in NodeField]: FieldType<NodeFields[Name]> } = {
  commonName: "string",
  addr: "string",
};

export const NODE_FIELDS = Object.keys(NODE_FIELD_TYPES) as readonly NodeField[];

type FieldType<Value> =
  | (Value extends string ? "string" : never)
  | (Value extends number ? "number" : never)
  | (Value extends boolean ? "boolean" : never);
