/**
 * Describes a client's request in a headline and an explanation. A request's `answer` is what the
 * client was told, and its `outcome` is what really happened in the cluster. `answer` is absent
 * while the client waits, and `none` if it gave up. A *pair* is a key and value.
 */
import { displayText } from "../base/index.ts";
import type { ClientRequest } from "../protocol/index.ts";
import { OBSTACLE_TEXT, pairText, shown } from "./request-text.ts";

export type RequestSentence = readonly [headline: string, explanation: string];

/** `member` is the name of the member that was asked. */
export function requestSentence(request: ClientRequest, member: string): RequestSentence {
  const { kind, answer } = request;
  const why = reasonOf(request, member);
  if (answer === "refused") {
    const what = kind === "write" ? `write ${pairText(request)}` : "read";
    if (request.retryOf !== undefined) {
      return [`The retry of ${pairText(request)} was refused.`, why.trim()];
    }
    return [`The ${what} was refused.`, `${why}The client can safely ask again.`];
  }

  return kind === "write"
    ? writeSentence(request, member, why)
    : readSentence(request, member, why);
}

/** Why a request failed. The member's own words outrank what the source has observed. */
function reasonOf({ error, obstacle }: ClientRequest, member: string): string {
  if (error !== undefined) return `${member} said “${displayText(error)}”. `;
  return obstacle === undefined ? "" : `${member} ${OBSTACLE_TEXT[obstacle]}. `;
}

function writeSentence(request: ClientRequest, member: string, why: string): RequestSentence {
  const { answer, outcome, index, retryOf } = request;
  const pair = pairText(request);
  const asEntry = index === undefined ? "" : ` as entry ${index}`;
  if (outcome === "repeated") return [`${pair} was applied again.`, whyRepeated(request)];

  // Other attempts may have been applied more than once, so this speaks only of its own copy.
  if (outcome === "skipped") {
    return [`This copy of ${pair} was skipped.`, "The members had seen its serial number before."];
  }

  if (outcome === "lost") {
    const told = answer === "ok" ? "Yet its client was told" : "Its client was never told";
    return [`The write ${pair} was lost.`, `${told} that it was saved.`];
  }

  if (answer === "ok") {
    return [
      `${member} told the client that ${pair} is saved.`,
      outcome === "committed" ? `It is committed${asEntry}.` : "",
    ];
  }

  if (answer === undefined) {
    const again = retryOf === undefined ? "" : " again";
    return [`The client asks ${member} to write ${pair}${again}.`, "It waits for an answer."];
  }

  const got = request.error === undefined ? "got no answer" : "got an error";
  if (outcome === "committed") {
    return [`${pair} was committed after all${asEntry}.`, `Its client ${got}, and doesn’t know.`];
  }

  return [`The write ${pair} ${got}.`, `${why}The client can’t tell whether it will commit.`];
}

function whyRepeated({ forgotten, serial }: ClientRequest): string {
  if (forgotten) return "The members had forgotten its serial number.";
  return serial === undefined
    ? "The members took it for a new command."
    : "It had been applied under another serial number, so it looked new.";
}

function readSentence(request: ClientRequest, member: string, why: string): RequestSentence {
  const { kind, key, answer, outcome } = request;
  const rule =
    kind === "read"
      ? "A proper read needs a leader with a majority."
      : "A local read doesn’t ask the majority.";
  if (answer === undefined) return [`The client asks ${member} for ${shown(key)}.`, rule];
  if (answer === "none" && request.error) return ["The read got an error.", why.trim()];
  if (answer === "none") return [`${member} didn’t answer the read.`, why.trim()];

  if (outcome === "stale") {
    return [`${member} answered with an old value.`, kind === "read" ? "" : rule];
  }

  const verdict = outcome === "current" ? "That was up to date." : "";
  return [`${member} answered that ${pairText(request)}.`, kind === "read" ? verdict : rule];
}
