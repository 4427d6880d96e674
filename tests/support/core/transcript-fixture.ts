/** A lesson as readable text: its sentences, what happened, and the state after each step. */

import {
  type Host,
  type Microseconds,
  type World,
  inMilliseconds,
} from "#classroom/core/simulation/index.ts";
import { termsOf } from "#classroom/core/lessons/condition.ts";
import type { LessonPlan, PlannedStep } from "#classroom/core/lessons/plan.ts";
import { eventsOf } from "./explain/lesson-events.ts";

export function transcriptOf({ lesson, steps }: LessonPlan): string {
  const head = [lesson.title, "=".repeat(lesson.title.length), lesson.summary];
  const sections = steps.map((planned, index) => stepLines(planned, index + 1));
  return [head, ...sections].map((lines) => `${lines.join("\n")}\n`).join("\n");
}

function stepLines(planned: PlannedStep, number: number): readonly string[] {
  const { step, startsAt, endsAt, world } = planned;
  const { title, prediction, continuesFrom } = step;
  const heading = `${number}. ${title}  [${step.id}, ${clock(startsAt)} to ${clock(endsAt)}]`;

  return [
    heading,
    "-".repeat(heading.length),
    ...(continuesFrom === undefined ? [] : [`(goes on from the end of "${continuesFrom}")`]),
    ...planned.paragraphs.map(({ at, text }) => `${clock(at)}  ${text}`),
    ...(prediction === undefined
      ? []
      : [
          `${clock(planned.pausesAt)}? ${prediction.question}`,
          ...prediction.choices.map(
            (choice, index) => `  ${index === prediction.answer ? "(x)" : "( )"} ${choice}`,
          ),
        ]),
    ...actLines(planned),
    ...eventsOf(planned).map(({ at, text: happened }) => `  ${clock(at)}  ${happened}`),
    ...(prediction === undefined ? [] : [`! ${prediction.because}`]),
    ...world.hosts.map((host) => hostLine(host, world)),
  ];
}

function actLines({ run, startsAt }: PlannedStep): readonly string[] {
  return run.actions
    .filter(({ at }) => at > startsAt)
    .map(({ at, action }) => {
      const { type, ...fields } = action;
      const values = Object.values(fields).map((value) => JSON.stringify(value));
      return `> ${clock(at)}  ${[type, ...values].join(" ")}`;
    });
}

function hostLine(host: Host, { network }: World): string {
  const { name, status, raft, disk, id } = host;
  const role = status === "running" ? raft.role : status;
  const term = status === "running" ? raft.term : disk.term;
  const first = disk.snapshot.index === 0 ? "" : `…${disk.snapshot.index} `;
  const log = `${first}${termsOf(host).join(" ")}`;
  const state = `term ${term}  log ${log === "" ? "-" : log}  commit ${raft.commitIndex}`;
  const alone = network.isolated.includes(id) ? "  isolated" : "";
  return `  | ${name.padEnd(8)}${role.padEnd(14)}${state}${alone}`;
}

function clock(time: Microseconds): string {
  return `${(inMilliseconds(time) / 1_000).toFixed(2)} s`.padStart(9);
}
