/**
 * Turns the exchange of a write request into the steps of slow motion, for a source that reports no
 * log: the request, the leader's calls, the answers, and what is left unknown.
 */
import type { ReplayStep, RequestReplay } from "../election-replay/index.ts";
import type { TimedMessage } from "./read-exchange.ts";
import {
  type NamedExchange,
  type StepWords,
  wordAnswerStep,
  wordCallStep,
  wordLastStep,
  wordRequestStep,
} from "./request-text.ts";

/** Returns undefined if no calls follow the request. */
export function replayRequest(exchange: NamedExchange): RequestReplay | undefined {
  const { earlier, request, calls, answers, cluster, state } = exchange;
  const [firstCall] = calls;
  if (firstCall === undefined) return undefined;

  const hops = [...earlier, request];
  const began = (earlier[0] ?? request).at;
  const stepOf = (
    { at }: TimedMessage,
    messages: readonly TimedMessage[],
    words: StepWords,
  ): ReplayStep => ({
    kind: "write",
    at,
    offset: at - began,
    cluster,
    changes: [],
    tallies: [],
    messages,
    requests: [],
    ...words,
  });

  const steps = [
    ...hops.map((hop) => {
      const isDrawn = ![hop.target, ""].includes(hop.source);
      return stepOf(hop, isDrawn ? [hop] : [], wordRequestStep(exchange, hop));
    }),
    stepOf(firstCall, calls, wordCallStep(exchange)),
  ];

  const lastAnswer = answers.at(-1);
  const replies = answers.map((answer) => ({ ...answer, text: "answer" }));
  if (lastAnswer !== undefined) steps.push(stepOf(lastAnswer, replies, wordAnswerStep(exchange)));

  // The last step sends nothing, but keeps the answers that it speaks of in the picture.
  const lastWords = wordLastStep(exchange);
  if (lastWords !== undefined) {
    steps.push({ ...stepOf(lastAnswer ?? firstCall, [], lastWords), requests: replies });
  }

  return {
    type: "request",
    at: began,
    title: "A write",
    steps,
    notes: [],
    isComplete: state !== "open",
    isTimedAsReceived: true,
  };
}
