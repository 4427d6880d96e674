/**
 * Puts the exchange of a write request into words. None of them says that the write is stored or
 * committed, because the source doesn't.
 */
import { capital, compareNames, inWords, listOf, plural } from "#viewer/core/base/index.ts";
import { type Cluster, isLearner, leadersOf, majorityOf } from "#viewer/core/cluster/index.ts";
import type { NameOfUuid } from "../../detect/incidents/index.ts";
import type { ReplayStep } from "../election-replay/index.ts";
import type { Exchange, TimedMessage } from "./read-exchange.ts";
import type { RequestBurst } from "./write-requests.ts";

export type StepWords = Pick<ReplayStep, "label" | "headline" | "explanation">;

/** An exchange, the members at the time of its request, and their names. */
export interface NamedExchange extends Exchange {
  readonly cluster: Cluster;
  readonly nameOf: NameOfUuid;
}

/** More members than this are counted, not named. */
const NAMED = 2;
const ALIKE = "Heartbeats may look the same.";

/** The sentence above the picture. */
export function describeExchange(exchange: NamedExchange) {
  const { earlier, request, calls, answers, hasEntries } = exchange;
  const { source } = earlier[0] ?? request;
  const through = earlier.map(({ target }) => target).filter((member) => member !== source);
  const lead = wordRequest(exchange, { ...request, source }, "passed a write", "was sent", through);
  if (calls.length === 0) return { lead, rest: "" };

  const called = nameAll(
    exchange,
    calls.map(({ target }) => target),
  );
  const sent = hasEntries ? `sent entries to ${called}` : `called ${called} next`;
  const who = answers.length < calls.length ? inWords(answers.length) : "they";
  const answered = calls.length === 1 ? ", which answered" : `, and ${who} answered`;
  const rest = `It ${sent}${answers.length > 0 ? answered : ""}.`;
  return { lead, rest: hasEntries ? rest : `${rest} ${ALIKE}` };
}

/** Counts requests and not writes, because one may fail or be repeated. */
export function describeBurst({ count }: RequestBurst) {
  return { lead: `${count} write requests were sent.`, rest: "" };
}

export function wordRequestStep(exchange: NamedExchange, hop: TimedMessage): StepWords {
  const isFirst = hop === (exchange.earlier[0] ?? hop);
  const headline = wordRequest(
    exchange,
    hop,
    isFirst ? "passes a write" : "passes it on",
    "is sent",
  );
  return { label: isFirst ? "A write request" : "Passed on", headline, explanation: "" };
}

export function wordCallStep(exchange: NamedExchange): StepWords {
  const { request, calls, hasEntries, nameOf } = exchange;
  const leader = nameOf(request.target);
  const called = nameAll(
    exchange,
    calls.map(({ target }) => target),
  );

  const label = hasEntries ? `${leader} sends entries` : `${leader} calls`;
  return {
    label,
    headline: hasEntries ? `${label} to ${called}.` : `${label} ${called} next.`,
    explanation: hasEntries ? "" : ALIKE,
  };
}

export function wordAnswerStep(exchange: NamedExchange): StepWords {
  const { request, calls, answers, nameOf } = exchange;
  const sources = answers.map(({ source }) => source);
  const who = nameAll(exchange, sources);
  const verb = plural(sources.length, "answers", "answer");
  const label = `${sources.length > NAMED ? capital(who) : who} ${verb}`;

  // If all that were called are too few, the source may report only some of the calls.
  const isMajority = hasMajorityAnswered(exchange);
  const isKnown = isMajority === true || (isMajority === false && answers.length < calls.length);
  const share = `With ${nameOf(request.target)}, that is ${isMajority ? "a" : "no"} majority.`;
  return { label, headline: `${label}.`, explanation: isKnown ? share : "" };
}

/** The last step, which says what is not known. It is undefined while more answers may come. */
export function wordLastStep(exchange: NamedExchange): StepWords | undefined {
  const { answers, hadAnswers, state } = exchange;
  const label = "Outcome not reported";
  const explanation = "This source doesn't say.";
  if (hasMajorityAnswered(exchange) && answers.length > 0) {
    return { label, headline: "Raft commits if they accepted the write.", explanation };
  }

  if (state !== "over") return undefined;
  if (answers.length > 0) {
    return { label, headline: "Raft commits if a majority accepts the write.", explanation };
  }

  const headline = `No answers are reported${hadAnswers ? " within a second" : ""}.`;
  return { label, headline, explanation: "The write's outcome is not known." };
}

/** A source may leave out the sender, or name the leader itself for a write that it takes. */
function wordRequest(
  { cluster, nameOf }: NamedExchange,
  { source, target }: TimedMessage,
  passes: string,
  isSent: string,
  through: readonly string[] = [],
) {
  const [leader, rival] = leadersOf(cluster);
  const role = leader?.uuid === target && rival === undefined ? ", the leader" : "";
  const via = through.length > 0 ? ` through ${listOf(through.map((uuid) => nameOf(uuid)))}` : "";
  const to = target === "" ? via : `${via} to ${nameOf(target)}${role}`;

  return [target, ""].includes(source)
    ? `A write ${isSent}${to}.`
    : `${nameOf(source)} ${passes}${to || (passes.endsWith(" on") ? "" : " on")}.`;
}

/** "b", "b and c" or "four followers". */
function nameAll({ nameOf }: NamedExchange, uuids: readonly string[]): string {
  return uuids.length > NAMED
    ? `${inWords(uuids.length)} followers`
    : listOf(uuids.map((uuid) => nameOf(uuid)).toSorted(compareNames));
}

/** Whether the leader and those that answered are a majority. Undefined if the voters are in doubt. */
function hasMajorityAnswered({ request, answers, cluster }: NamedExchange): boolean | undefined {
  const { nodes, counts } = cluster;
  const members = [request.target, ...answers.map(({ source }) => source)].map((uuid) =>
    nodes.get(uuid),
  );
  if (counts.listed === 0 || members.some((node) => !node?.isDescribed)) return undefined;
  return members.filter((node) => node && !isLearner(node)).length >= majorityOf(counts);
}
