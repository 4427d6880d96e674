export { requestSentence } from "./request-sentence.ts";
export {
  type TonedText,
  askedText,
  happenedText,
  pairText,
  serialText,
  toldText,
  verbOf,
} from "./request-text.ts";
export { type MemberRequest, canRetry, requestsOf, storedValueOf } from "./requests.ts";
export { keptRequests } from "./kept-requests.ts";
export { type SerialMarks, serialMarksOf } from "./serial-marks.ts";
export { shortRequest } from "./short-request.ts";
