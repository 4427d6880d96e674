/** For tests: the sentences that a page shows above the picture, one after the other. */
import { lineWithCause } from "#workbench/app/incidents/alarms/use-explained-line.ts";
import { votesInView } from "#workbench/app/store/votes-in-view.ts";
import { SentenceTeller } from "#workbench/app/summary/sentence-teller.ts";
import { listWordings, wordsOf } from "#workbench/app/summary/wordings.ts";
import { writtenNames } from "#workbench/app/ui/controls/index.ts";
import { connectionOf } from "#workbench/app/ui/status/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { readRun } from "../server/exporter-runs.ts";
import { fakePage } from "./fake-session.ts";

interface ToldSentence {
  readonly text: string;
  /** The ways to say it when it appeared, from the whole one on. */
  readonly wordings: readonly string[];
  readonly isAboutVotes: boolean;
  readonly from: number;
  until: number;
}

const STEP_MS = 100;

/** A live page that is read ten times a second. A sentence whose clock ticks stays the same one. */
function readPage(isProjected = false) {
  const page = fakePage(undefined, 262_144);
  const teller = new SentenceTeller();
  const told: ToldSentence[] = [];
  let now = instant(0);

  const step = (): void => {
    now = instant(now + STEP_MS);
    page.advance(now);
    const state = page.store.getState();
    const connection = connectionOf(state, now);
    const explained = { ...lineWithCause(state, now, connection), isProjected };
    const sentence = teller.tell(state, now, explained, connection);

    const text = wordsOf(sentence).replaceAll(
      /just now|under a minute ago|(?:\d+ min )?[\d.]+ (?:m?s|min)\b(?: ago)?/g,
      "…",
    );

    const last = told.at(-1);
    if (last) last.until = now;
    if (last?.text === text) return;

    const wordings = listWordings(sentence, explained, writtenNames(state.cluster)).map(wordsOf);
    told.push({ text, wordings, isAboutVotes: !!sentence.votes, from: now, until: now });
  };

  return {
    page,
    told,
    sentence: () => told.at(-1)?.text,
    tallies: () => votesInView(page.store.getState()).tallies.map(({ text }) => text),
    readUntil: (at: number): void => {
      for (let left = at - now; left >= STEP_MS; left -= STEP_MS) step();
    },
  };
}

/** Plays a recording to a live page. */
export function readRecording(name: string | URL, until?: string, isProjected = false) {
  const reader = readPage(isProjected);
  const { page, readUntil } = reader;
  const { entries, start, end } = readRun(name, until);
  for (const { at, type, text } of entries) {
    readUntil(at);
    if (type === "f") {
      page.inbox.onFrame({ at: instant(at), wire: text });
    } else if (text === "lost") {
      page.advance(at, text);
    } else {
      page.inbox.onStatus({ type: "open", at: instant(at) });
    }
  }

  readUntil(end + STEP_MS);
  return { ...reader, start };
}

/** An exporter without extensions. Its nodes are named a, b, c and so on, and have these states. */
export function plainExporter(states: readonly string[], fields: object = {}) {
  const reader = readPage();
  let now = 0;
  const send = (type: string, data: object): void =>
    reader.page.inbox.onFrame({ at: instant(now), wire: JSON.stringify({ type, data }) });
  const event = (source: string, target: string, details: string, more: object = {}): void =>
    send("event", { source: `id-${source}`, target: `id-${target}`, details, ...more });

  /** Lets time pass, with a message at each step, so that the source never counts as silent. */
  const pass = (ms: number): void => {
    for (let left = ms; left > 0; left -= STEP_MS) {
      send("event", { source: "", target: "", details: "write" });
      now += STEP_MS;
      reader.readUntil(now);
    }
  };

  const nodes = states.map((state, index) => nodeOf("abcdefghi".charAt(index), state, fields));
  send("state", { nodes });
  pass(STEP_MS);

  return {
    ...reader,
    send,
    event,
    pass,
    change: (action: string, name: string, state = "follower", more: object = {}): void =>
      send("nodechange", { action, node: nodeOf(name, state, more) }),
    ask: (candidate: string, voters: string, more?: object): void => {
      for (const voter of voters) event(candidate, voter, "request-vote", more);
    },
  };
}

function nodeOf(name: string, state: string, more: object): object {
  return { uuid: `id-${name}`, commonName: name, addr: `${name}:7000`, state, ...more };
}
