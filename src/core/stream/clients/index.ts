export { requestSentence } from "./request-sentence.ts";
export { type TonedText, askedText, happenedText, pairText, toldText } from "./request-text.ts";
export { type MemberRequest, canRetry, requestsOf, storedValueOf } from "./requests.ts";
