/** Lists the optional fields that an exporter has not sent, and what each would enable. */
import type { Message, NodeReport, RaftFacts } from "#viewer/core/protocol/index.ts";
import type { FieldRemark } from "./field-check.ts";

const NODE_GAINS: readonly (readonly [keyof NodeReport, string])[] = [
  ["state", "show who leads"],
  ["commonName", "show names instead of uuids"],
  ["addr", "get advice that names the address"],
];
const RAFT_GAINS: readonly (readonly [keyof RaftFacts, string])[] = [
  ["term", "tell an old leader from a new one"],
  ["commitIndex", "see whether writes are committed"],
  ["lastLogIndex", "draw the members' logs"],
];

export function absentFields(messages: readonly Message[]): readonly FieldRemark[] {
  // A replayed past leaves out fields that the live stream may have.
  if (messages.some((each) => each.type === "state" && each.origin?.abridged)) return [];
  const nodes = messages.flatMap((message): readonly NodeReport[] => {
    if (message.type === "event") return [];
    return message.type === "state" ? message.nodes : [message.node];
  });

  const events = messages.filter((message) => message.type === "event");
  const remarks: FieldRemark[] = [];

  const note = (owner: string, name: string, values: readonly unknown[], gain: string): void => {
    if (values.length > 0 && values.every((value) => value === undefined)) {
      remarks.push({ found: `No ${owner} has \`${name}\`.`, advice: `Add it to ${gain}.` });
    }
  };
  for (const [name, gain] of NODE_GAINS) {
    const values = nodes.map((node) => node[name]);
    note("node", name, values, gain);
  }

  for (const [name, gain] of RAFT_GAINS) {
    const values = nodes.map(({ raft }) => raft?.[name]);
    note("node", `raft.${name}`, values, gain);
  }

  const payloads = events.map(({ payload }) => payload);
  note("event", "payload", payloads, "check the rules of Raft");
  return remarks;
}
