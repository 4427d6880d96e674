export { readExchange } from "./read-exchange.ts";
export { replayRequest } from "./replay-request.ts";
export { describeBurst, describeExchange } from "./request-text.ts";
export { findLastBurst, findRequestsAmong, findWriteAt } from "./write-requests.ts";
