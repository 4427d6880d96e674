export { LEADER_KINDS, RaftRules } from "./raft-rules.ts";
export { RaftFields } from "./raft-fields.ts";
