/** Messages and entries in words, with the names of Figures 2 and 13 of the Raft paper. */
import { rpcName } from "#classroom/core/figure-2/index.ts";
import type {
  LogEntry,
  MembershipChange,
  NodeChange,
  NodeId,
  RaftMessage,
} from "#classroom/core/raft/index.ts";
import { parseCommand } from "#classroom/core/simulation/index.ts";

export type NameOf = (node: NodeId) => string;
type Field = readonly [name: string, ...lines: string[]];

/** A title for a message, such as “S3's vote for S4”. */
export function messageTitle(message: RaftMessage, name: NameOf): string {
  return `${name(message.from)}'s ${purposeOf(message)} ${name(message.to)}`;
}

function purposeOf(message: RaftMessage): string {
  const { type } = message;
  if ("granted" in message) {
    const vote = type === "pre-vote-reply" ? "pre-vote" : "vote";
    return message.granted ? `${vote} for` : `refusal to ${vote} for`;
  }
  return `${type.startsWith("heartbeat") ? type.replace("-", " ") : rpcName(type)} to`;
}

/** The paper's name for the argument that identifies the sender, in the RPCs that have one. */
const SENDERS: Partial<Record<RaftMessage["type"], string>> = {
  "request-vote": "candidateId",
  "pre-vote": "candidateId",
  "append-entries": "leaderId",
  heartbeat: "leaderId",
  "install-snapshot": "leaderId",
};

/** Lists a message's fields under the paper's names. Fields that the paper lacks keep their own. */
export function messageFields(message: RaftMessage, name: NameOf): readonly Field[] {
  const { type, from, to: _, term, ...rest } = message;
  const sender = SENDERS[type];

  const fields = Object.entries(rest).flatMap(([key, value]: [string, unknown]): Field[] => {
    if (key === "entries" && "entries" in message) {
      const lines = message.entries.map(
        (entry) => `index ${entry.index}, term ${entry.term}: ${entryDataText(entry.data, name)}`,
      );
      return [["entries[]", ...lines]];
    }

    if (key === "snapshot" && "snapshot" in message) {
      return [
        ["lastIncludedIndex", `${message.snapshot.index}`],
        ["lastIncludedTerm", `${message.snapshot.term}`],
      ];
    }

    if (key === "data" && "data" in message) {
      return [["command", entryDataText(message.data, name)]];
    }

    if (isUnused(message, key, value)) return [];
    const text = typeof value === "string" ? value : JSON.stringify(value);
    return [[key === "granted" ? "voteGranted" : key, text]];
  });
  if (sender !== undefined) fields.unshift([sender, name(from)]);

  return [["term", `${term}`], ...fields];
}

/**
 * Whether a field holds only a placeholder. Fields that extend the paper do so when they don't
 * apply.
 */
function isUnused(message: RaftMessage, key: string, value: unknown): boolean {
  if (key === "lastLogIndex") return "success" in message && message.success;
  return value === undefined || value === "" || (key === "transfer" && value === false);
}

const CHANGE_WORDS: Readonly<Record<NodeChange["type"], string>> = {
  "add-voter": "add",
  "add-learner": "add learner",
  remove: "remove",
  update: "update",
};

/** The longest name that fits a cell of the log beside a sign. A longer one gives way to its id. */
const NAME_IN_CELL = 3;

/** A change of members in a few characters: "+S6", "−S5", or the half of a joint change. */
export function changeSign({ changes }: MembershipChange, name: NameOf): string {
  const [first] = changes;
  if (first === undefined) return "new";
  if (changes.length > 1) return "joint";
  const sign = { "add-voter": "+", "add-learner": "+", remove: "−", update: "" }[first.type];
  return `${sign}${name(first.node).length > NAME_IN_CELL ? first.node : name(first.node)}`;
}

/** "x=3", "no-op", or a description of the membership change. */
export function entryDataText(data: LogEntry["data"], name: NameOf): string {
  if (data.type === "no-op") return "no-op";
  if (data.type === "change-members") {
    const { changes } = data.change;
    if (changes.length === 0) return "leave joint";
    return changes.map(({ type, node }) => `${CHANGE_WORDS[type]} ${name(node)}`).join(", ");
  }
  const command = parseCommand(data.value);
  return command === undefined ? data.value : `${command.key}=${command.value}`;
}
