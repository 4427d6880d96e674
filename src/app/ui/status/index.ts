export { StatusSentence } from "./StatusSentence.tsx";
export { useFailure, useStatusLine } from "./use-status-line.ts";
