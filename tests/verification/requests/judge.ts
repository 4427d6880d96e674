/** Reads what the page says of write requests, and holds it against the simulator's messages. */
import { lineWithCause } from "#workbench/app/incidents/alarms/use-explained-line.ts";
import { requestReplayOf } from "#workbench/app/slow-motion/index.ts";
import { SentenceTeller } from "#workbench/app/summary/sentence-teller.ts";
import { wordsOf } from "#workbench/app/summary/wordings.ts";
import { connectionOf } from "#workbench/app/ui/status/index.ts";
import { inWords, instant } from "#viewer/core/base/index.ts";
import type { ReplayStep } from "#workbench/core/history/tell/election-replay/index.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import { STEP_MS, nameOf } from "../faults/simulated-cluster.ts";
import { endOf } from "../laws/stream.ts";
import type { Trial, TrueMessage } from "./trial.ts";

/** A request, and what the leader sent and got in the second after it. */
interface Truth {
  readonly trial: Trial;
  readonly request: TrueMessage;
  /** The first call to each follower. */
  readonly calls: readonly TrueMessage[];
  /** The followers that answered after that call. */
  readonly answerers: readonly string[];
}

type Words = Readonly<Record<string, string | undefined>>;

interface Claim {
  readonly words: RegExp;
  holds(truth: Truth, words: Words): boolean;
}

const READ_EVERY_MS = 500;
const WHO = String.raw`(?<who>\w+ followers|n\d(?: and n\d)?)`;

/** Whether these words name or count exactly these members. */
function isExactly(members: readonly string[], who = ""): boolean {
  const counted = `${inWords(members.length)} followers`;
  return [counted, members.toSorted().join(" and ")].includes(who.toLowerCase());
}

/** Roles are polled, so one may be a step old. */
function leads({ trial, request: { at, target } }: Truth): boolean {
  return trial.steps
    .filter((step) => Math.abs(step.at - at) <= STEP_MS)
    .some(({ hosts }) =>
      hosts.some(({ id, raft }) => nameOf(id) === target && raft.role === "leader"),
    );
}

const calledIn = ({ calls }: Truth): readonly string[] => calls.map(({ target }) => target);

export const CLAIMS: Readonly<Record<string, Claim>> = {
  request: {
    words: /(?<source>n\d) pass(?:es|ed) a write to (?<target>n\d)/,
    holds: ({ request }, { source, target }) =>
      request.origin === undefined
        ? request.source === source && request.target === target
        : request.origin === source && request.source === target,
  },
  "passed on": {
    words:
      /(?:(?<origin>n\d) passed a write through )?(?<source>n\d)(?: passes it on)? to (?<target>n\d)/,
    holds: ({ request }, { origin = request.origin, source, target }) =>
      origin !== undefined &&
      request.origin === origin &&
      request.source === source &&
      request.target === target,
  },
  leader: { words: /, the leader/, holds: leads },
  entries: {
    words: new RegExp(`sen[dt]s? entries to ${WHO}`),
    holds: (truth, { who }) =>
      isExactly(calledIn(truth), who) &&
      truth.calls.every(({ message }) => "entries" in message && message.entries.length > 0),
  },
  calls: {
    words: new RegExp(`call(?:s|ed) ${WHO} next`),
    holds: (truth, { who }) => isExactly(calledIn(truth), who),
  },
  answers: {
    words: new RegExp(`^${WHO} answers?\\.`),
    holds: ({ answerers }, { who }) => isExactly(answerers, who),
  },
  answered: {
    words: /(?<count>\w+) answered/,
    holds: ({ answerers, calls }, { count = "" }) =>
      ["they", "which"].includes(count)
        ? answerers.length === calls.length
        : inWords(answerers.length) === count,
  },
  majority: {
    words: /that is (?<article>a|no) majority/,
    holds: ({ answerers, trial }, { article }) =>
      2 * (answerers.length + 1) > trial.steps[0]!.hosts.length === (article === "a"),
  },
  "no answers": {
    words: /No answers are reported/,
    holds: ({ answerers }) => answerers.length === 0,
  },
  count: {
    words: /(?<count>\d+) write requests/,
    holds({ trial, request }, { count }) {
      const times = requestsOf(trial, request.at).map(({ at }) => at);
      const first = times.findLastIndex((at, index) => at - (times[index - 1] ?? -3_000) >= 3_000);
      return times.length - Math.max(0, first) === Number(count);
    },
  },
};

export interface Judgement {
  /** The kind of each claim that was read. */
  readonly read: string[];
  readonly mistakes: string[];
}

/** `shown` is the trial whose stream the page gets, if that isn't the true one. */
export function judge(trial: Trial, shown = trial): Judgement {
  const judgement: Judgement = { read: [], mistakes: [] };
  const viewed = new ViewedPage(shown.stream);
  const teller = new SentenceTeller();

  for (let ms = READ_EVERY_MS; ms <= endOf(trial.stream); ms += READ_EVERY_MS) {
    viewed.show(ms);
    const now = instant(ms);
    const state = viewed.page.store.getState();
    const connection = connectionOf(state, now);
    const sentence = teller.tell(state, now, lineWithCause(state, now, connection), connection);
    const request = requestsOf(trial, ms).at(-1);
    if (request && sentence.isAboutEntry) {
      judgeWords(wordsOf(sentence), truthOf(trial, request, ms), judgement);
    }
  }

  const requests = requestsOf(trial, endOf(trial.stream) - 2_000);
  for (const request of requests.filter(({ at }, index) => at !== requests[index - 1]?.at)) {
    const truth = truthOf(trial, request, Infinity);
    const { steps = [] } = requestReplayOf(viewed.page.live, instant(request.at)) ?? {};
    for (const step of steps) judgeWords(`${step.headline} ${step.explanation}`, truth, judgement);

    const flaw = steps.length === 0 ? findOmission(truth) : findFlaw(steps);
    if (flaw !== undefined) judgement.mistakes.push(`${flaw}, at ${request.at} ms`);
  }

  return judgement;
}

function judgeWords(text: string, truth: Truth, { read, mistakes }: Judgement): void {
  const where = `at ${truth.request.at} ms: ${text}`;
  if (/stored|committed/.test(text)) mistakes.push(`an outcome, ${where}`);

  for (const [kind, claim] of Object.entries(CLAIMS)) {
    const found = claim.words.exec(text);
    if (found === null) continue;
    read.push(kind);
    if (!claim.holds(truth, found.groups ?? {})) mistakes.push(`false "${kind}", ${where}`);
  }
}

/** A request that is alone, and that a lasting leader follows with calls, must have a replay. */
function findOmission({ trial, request, calls }: Truth): string | undefined {
  const near = requestsOf(trial, request.at + 1_000).filter(({ at }) => at >= request.at - 1_000);
  const isLed = trial.steps
    .filter(({ at }) => Math.abs(at - request.at) <= 1_000)
    .every(({ hosts }) => {
      const leaders = hosts.filter(({ raft }) => raft.role === "leader");
      return (
        leaders.map(({ id, status }) => nameOf(id) + status).join() === `${request.target}running`
      );
    });
  return near.length === 1 && isLed && calls.length > 0 ? "no replay" : undefined;
}

function findFlaw(steps: readonly ReplayStep[]): string | undefined {
  for (const [index, { at, headline, explanation, messages }] of steps.entries()) {
    const ends = (["source", "target"] as const).map(
      (end) => new Set(messages.map((message) => message[end])).size,
    );
    if (Math.min(...ends) > 1) return "more than one fan of arrows";
    if (`${headline} ${explanation}`.trim().split(" ").length > 14) return "over 14 words";
    if (at < (steps[index - 1]?.at ?? 0)) return "a step runs backwards";
  }
  return undefined;
}

function requestsOf({ messages }: Trial, until: number): readonly TrueMessage[] {
  return messages.filter(({ at, details }) => details === "write-request" && at <= until);
}

function truthOf(trial: Trial, request: TrueMessage, now: number): Truth {
  const after = trial.messages
    .slice(trial.messages.indexOf(request))
    .filter(({ at }) => at <= Math.min(now, request.at + 1_000));
  const calls = after
    .filter(({ source, details }) => source === request.target && details === "append-entries")
    .filter((call, index, all) => all.findIndex(({ target }) => target === call.target) === index);

  const answered = calls.filter((call) =>
    after
      .slice(after.indexOf(call))
      .some(
        ({ source, target, details }) =>
          source === call.target && target === call.source && details === "append-entries-reply",
      ),
  );
  return { trial, request, calls, answerers: answered.map(({ target }) => target) };
}
