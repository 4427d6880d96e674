export { evidenceText } from "./evidence-text.ts";
export {
  type Evidence,
  RAFT_PAPER,
  type Report,
  type RuleKind,
  SECTIONS,
  type Violation,
} from "./violation.ts";
