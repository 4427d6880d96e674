/** Shows a stream to the page, and holds the sentence that stands on it against the truth. */
import { lineWithCause } from "#workbench/app/incidents/alarms/use-explained-line.ts";
import { SentenceTeller } from "#workbench/app/summary/sentence-teller.ts";
import { wordsOf } from "#workbench/app/summary/wordings.ts";
import { connectionOf } from "#workbench/app/ui/status/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import type { Stream } from "../laws/stream.ts";
import { CLAIMS, type Moment } from "./claims.ts";

export interface Trial {
  readonly stream: Stream;
  readonly moments: readonly Moment[];
  /** How long the source may take to show a change. */
  readonly delayMs: number;
}

interface Judgement {
  /** For each kind of claim, how often it was read. */
  readonly read: ReadonlyMap<string, number>;
  /** For each kind of claim, the first sentence in which it was false. */
  readonly mistakes: ReadonlyMap<string, string>;
}

/** The truth of a lecture is noted every 100 ms, and so at each reading. */
const STEP_MS = 200;

export function judge(
  { stream, moments, delayMs }: Trial,
  teller: Pick<SentenceTeller, "tell"> = new SentenceTeller(),
): Judgement {
  const viewed = new ViewedPage(stream);
  const read = new Map<string, number>();
  const mistakes = new Map<string, string>();
  for (let ms = STEP_MS; ms <= moments.at(-1)!.at; ms += STEP_MS) {
    viewed.show(ms);
    const now = instant(ms);
    const state = viewed.page.store.getState();
    const connection = connectionOf(state, now);
    const line = lineWithCause(state, now, connection);

    // The demo calls its members node-1 and so on.
    const sentence = wordsOf(teller.tell(state, now, line, connection)).replaceAll("node-", "n");
    const first = moments.findLastIndex(({ at }) => at <= ms - delayMs);
    const recent = moments.slice(Math.max(0, first)).filter(({ at }) => at <= ms);
    for (const [kind, claim] of Object.entries(CLAIMS)) {
      for (const { groups = {} } of sentence.matchAll(claim.words)) {
        read.set(kind, (read.get(kind) ?? 0) + 1);
        const isTrue = recent.some((moment) => claim.holds(moment, groups));
        if (!isTrue && !mistakes.has(kind)) mistakes.set(kind, `at ${ms / 1_000} s: ${sentence}`);
      }
    }
  }

  return { read, mistakes };
}
