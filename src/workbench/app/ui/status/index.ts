export { connectionOf, describeConnection } from "./connection.ts";
export { type DescribedHealth, describeHealth, leadershipSentence } from "./health.ts";
export { type StatusLine, explainsItself, idleText, buildStatusLine } from "./status-line.ts";
