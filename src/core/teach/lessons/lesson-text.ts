/** Finds out when each paragraph of a step appears, and when its question is asked. */

import { assert } from "../../base/index.ts";
import type { Microseconds, World } from "../simulation/index.ts";
import { isMet } from "./condition.ts";
import type { LessonStep } from "./lesson.ts";

export interface Paragraph {
  readonly at: Microseconds;
  readonly text: string;
}

export class TextSchedule {
  readonly paragraphs: Paragraph[] = [];
  #askedAt: Microseconds | undefined;
  readonly #step: LessonStep;

  constructor(step: LessonStep) {
    this.#step = step;
  }

  /** Called again and again as time goes by; `since` is the instant of the last action. */
  follow(world: World, time: { readonly since: Microseconds; readonly now: Microseconds }): void {
    const { text, prediction } = this.#step;
    while (this.paragraphs.length < text.length) {
      const next = text[this.paragraphs.length] ?? "";
      if (typeof next !== "string" && !isMet(next.when, world, time)) return;
      this.paragraphs.push({ at: time.now, text: typeof next === "string" ? next : next.text });
    }
    if (prediction === undefined || this.#askedAt !== undefined) return;
    const { asked } = prediction;
    if (asked === undefined || isMet(asked, world, time)) this.#askedAt = time.now;
  }

  /** When the question is asked; without one, when the step ends. */
  pauseOf(name: string, endsAt: Microseconds): Microseconds {
    const { text, prediction } = this.#step;
    const missing = text[this.paragraphs.length];
    assert(missing === undefined, `${name}: the step ends before its text: ${textOf(missing)}`);
    assert(prediction === undefined || this.#askedAt !== undefined, `${name}: never asks`);
    return this.#askedAt ?? endsAt;
  }
}

function textOf(paragraph: LessonStep["text"][number] | undefined): string {
  return typeof paragraph === "object" ? paragraph.text : (paragraph ?? "");
}
