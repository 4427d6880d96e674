export { connectionOf, describeConnection } from "./connection.ts";
export { type DescribedHealth, describeHealth } from "./health.ts";
export { leadershipSentence } from "./leadership-sentence.ts";
export { type StatusLine, explainsItself, idleText, buildStatusLine } from "./status-line.ts";
