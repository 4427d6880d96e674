export { LEADER_KINDS, RaftRules } from "./raft-rules.ts";
export { type Evidence, RAFT_PAPER, type RuleKind, type Violation } from "./violation.ts";
export { evidenceText } from "./evidence-text.ts";
export { RaftFields } from "./raft-fields.ts";
