export { StatusSentence } from "./StatusSentence.tsx";
export { useFailure } from "./use-failure.ts";
export { useStatusLine } from "./use-status-line.ts";
