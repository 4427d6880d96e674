/** For tests: all that a recording shows in the page and to `check`, for comparing with its shared copy. */
import { StreamCheck } from "#classroom/core/check/index.ts";
import { sessionHistory } from "#workbench/app/store/index.ts";
import { replicatedLogOf } from "#workbench/app/store/replicated-log.ts";
import { START, instant } from "#viewer/core/base/index.ts";
import { readRecording } from "#workbench/core/stream/recording/index.ts";
import { shareRecording } from "#workbench/core/stream/sharing/index.ts";
import { shownIn } from "../support/app/exporter-runs.ts";
import { fakePage } from "../support/app/fake-session.ts";
import { linkedReplays, numberedSteps } from "../support/app/linked-replays.ts";

/** So many instants of the replicated log are compared. */
const LOOKS = 8;

export function sharedCopyOf(recording: string): string {
  return [...shareRecording([recording], false)].join("");
}

/** Quotes are left out: of a line after a colon, and of a message's text in curly quotation marks. */
function withoutQuoted(text: string): string {
  return text.replace(/: ".*"(?=\.)/, "").replaceAll(/“.*?”/g, "“”");
}

export function pictureOf(recording: string) {
  const page = fakePage(undefined, 65_536);
  const check = new StreamCheck();
  const markers: string[] = [];
  let end = START;
  for (const entry of readRecording(recording)) {
    if (entry.type === "complaint") check.addUnreadableLine("");
    if (!("at" in entry)) continue;

    const { at, type, text } = entry;
    end = at;
    if (type === "marker") {
      markers.push(`${at} ${text}`);
    } else if (type === "frame") {
      page.inbox.onFrame({ at, wire: text });
      check.addFrame({ at, wire: text });
    } else if (text === "lost") {
      page.advance(at, text);
      check.onConnectionLost(at);
    } else {
      page.inbox.onStatus({ type: "open", at });
      check.onConnectionOpen(at);
    }
  }

  page.advance(end);
  const { header, cards } = shownIn(page);
  const { findings, tests, rules, leaders, wrong, messages } = check.finish(end);
  const log = replicatedLogOf(page.live);

  return {
    header: withoutQuoted(header),
    nodes: [...page.store.getState().cluster.nodes.values()],
    leaderships: sessionHistory(page.live).leaderships,
    markers,
    cards: cards.map(({ text, steps, votes }) => [withoutQuoted(text), steps.length, votes]),
    logs: Array.from({ length: LOOKS }, (_, look) =>
      cellsOf(log.viewAt(instant((end * (look + 1)) / LOOKS))),
    ),
    replays: linkedReplays(page.live, "").map((replay) => ({
      steps: numberedSteps(replay),
      words: replay.steps.map((step) => withoutQuoted(`${step.headline} ${step.explanation}`)),
    })),
    check: {
      leaders,
      wrong,
      messages,
      tests: tests.map(({ name, passed, failure }) => [name, passed, failure?.text]),
      rules: rules.map(({ name, isChecked }) => [name, isChecked]),
      findings: findings.map(({ level, kind, at, nodes }) => [level, kind, at, nodes]),
    },
  };
}

/** An entry's id is a placeholder in the copy, so ids are numbered in the order of their coming. */
function cellsOf(view: unknown): string {
  const ids = new Map<unknown, number>();
  return JSON.stringify(view, (key, value: unknown) => {
    if (value instanceof Map || value instanceof Set) return [...value] as unknown;
    if (key !== "id" || typeof value !== "number") return value;
    if (!ids.has(value)) ids.set(value, ids.size);
    return ids.get(value);
  });
}
