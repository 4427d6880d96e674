import { describe, expect, test } from "vitest";
import { requireValue } from "#viewer/core/base/index.ts";
import { TERM_COLORS } from "#viewer/core/picture/theme/index.ts";
import { commitSentence } from "#workbench/core/stream/replicated-log/index.ts";
import { checkSetup, decodeRun, encodeRun, hostOf, replay } from "../simulation/index.ts";
import { LESSONS } from "./catalogue.ts";
import { reachedTerm, termsOf } from "./condition.ts";
import { FIGURE_7, LOG_REPAIR } from "./log-repair.ts";
import { FIGURE_8, COMMIT_OLD_TERMS } from "./commit-old-terms.ts";
import { type LessonPlan, type PlannedStep, planLesson } from "./plan.ts";
import { eventsOf } from "#tests/support/core/explain/lesson-events.ts";
import { transcriptOf } from "#tests/support/core/transcript-fixture.ts";

const PLANS = new Map(LESSONS.map((lesson) => [lesson.id, planLesson(lesson)]));

function planOf(id: string): LessonPlan {
  return requireValue(PLANS.get(id), `the lesson ${id}`);
}

function stepOf(lesson: string, id: string): PlannedStep {
  return requireValue(
    planOf(lesson).steps.find(({ step }) => step.id === id),
    `the step ${id}`,
  );
}

function logsAfter({ world }: PlannedStep): readonly (readonly number[])[] {
  return world.hosts.map((host) => termsOf(host));
}

function wordsIn(text: string): number {
  return text.split(/\s+/).filter((word) => /\w/.test(word)).length;
}

test("there are eleven lessons, each with its own id", () => {
  expect(LESSONS).toHaveLength(11);
  expect(new Set(LESSONS.map(({ id }) => id)).size).toBe(11);
});

test("no lesson has more terms than colours, since its texts give each term its own", () => {
  const hosts = [...PLANS.values()].flatMap(({ steps }) =>
    steps.flatMap(({ world }) => world.hosts),
  );
  expect(Math.max(...hosts.map(({ raft }) => raft.term))).toBeLessThanOrEqual(TERM_COLORS.length);
});

test.each([
  ["replication", 2],
  ["partition", 1],
  ["old-terms", 2],
])("the lesson %s explains commits in the words of the playground", (id, count) => {
  const rule = /stored it, and it is from S\d’s own term\./g;
  expect(commitSentence(1, { leader: "S1", copies: 3, voters: 5 }).explanation).toMatch(rule);
  expect(JSON.stringify(planOf(id).lesson.steps).match(rule)).toHaveLength(count);
});

describe.each(LESSONS)("the lesson $title", (lesson) => {
  const { id, steps, setup } = lesson;

  // Updated by `npx vitest run src/classroom/core/lessons -u`. Read the changes before you commit them.
  test("matches its transcript", async () => {
    await expect(transcriptOf(planOf(id))).toMatchFileSnapshot(`./transcripts/${id}.txt`);
  });

  test("has steps with ids, few words, and predictions with an answer", () => {
    expect(steps.length).toBeGreaterThanOrEqual(4);
    expect(new Set(steps.map((step) => step.id)).size).toBe(steps.length);

    for (const step of steps) {
      expect(step.id).toMatch(/^[a-z\d-]+$/);
    }

    for (const { step, paragraphs } of planOf(id).steps) {
      const text = paragraphs.map((paragraph) => paragraph.text).join(" ");
      expect(wordsIn(text), step.id).toBeLessThanOrEqual(60);
      const { question = "", because = "" } = step.prediction ?? {};
      for (const sentence of `${text} ${question} ${because}`.split(/[.:?] /)) {
        expect(wordsIn(sentence), sentence).toBeLessThanOrEqual(18);
      }
    }

    const predictions = steps.flatMap(({ prediction }) => prediction ?? []);
    expect(predictions.length).toBeGreaterThanOrEqual(2);

    for (const { choices, answer } of predictions) {
      expect(new Set(choices).size).toBe(choices.length);
      expect(choices[answer]).toBeDefined();
    }
  });

  test("can be opened at each step as the text of a run", () => {
    expect(checkSetup(setup).ok).toBe(true);
    for (const { run, world } of planOf(id).steps) {
      const text = encodeRun(run);
      expect(text.length).toBeLessThan(8_000);
      const read = decodeRun(text);
      expect(read.ok && replay(read.value).world).toEqual(world);
    }
  });

  test("has done nothing at the first instant of a step", () => {
    const { steps: planned } = planOf(id);
    for (const [index, each] of planned.entries()) {
      const { step, run, startsAt } = each;
      const events = eventsOf(each);
      const from =
        planned.find((other) => other.step.id === step.continuesFrom) ?? planned[index - 1];
      const doneBefore = from?.run.actions.length ?? 0;
      expect(run.actions.slice(0, doneBefore)).toEqual(from?.run.actions ?? []);
      expect(startsAt).toBe(from?.endsAt ?? 0);
      for (const { at } of run.actions.slice(doneBefore)) expect(at).toBeGreaterThan(startsAt);
      for (const { at } of events) expect(at).toBeGreaterThanOrEqual(startsAt);
    }
  });
});

test("Figure 7: the logs of seven nodes when the leader for term 8 is elected", () => {
  const figure = stepOf(LOG_REPAIR.id, "term-7");
  expect(logsAfter(figure)).toEqual(FIGURE_7);
  const elected = stepOf(LOG_REPAIR.id, "election");
  expect(hostOf(elected.world, 1)?.raft).toMatchObject({ role: "leader", term: 8 });
  for (const log of logsAfter(stepOf(LOG_REPAIR.id, "repair"))) {
    expect(log).toEqual([1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]);
  }
});

test("Figure 8: a majority has the entry in (c), it is lost in (d), and safe in (e)", () => {
  for (const part of ["a", "b", "c", "e"] as const) {
    expect(logsAfter(stepOf(COMMIT_OLD_TERMS.id, part)), part).toEqual(FIGURE_8[part]);
  }

  // S1 has started again, and does not know yet that entry 1 is committed.
  expect(hostOf(stepOf(COMMIT_OLD_TERMS.id, "c").world, 1)?.raft.commitIndex).toBe(0);
  for (const log of logsAfter(stepOf(COMMIT_OLD_TERMS.id, "d"))) {
    expect(log.slice(0, 2)).toEqual([1, 3]);
  }

  expect(hostOf(stepOf(COMMIT_OLD_TERMS.id, "e").world, 1)?.raft.commitIndex).toBe(3);
  expect(hostOf(stepOf(COMMIT_OLD_TERMS.id, "refused").world, 5)?.raft.role).toBe("candidate");
});

test("Figure 8 with old terms counted: two nodes have applied different entries at index 2", () => {
  const { hosts } = stepOf(COMMIT_OLD_TERMS.id, "modified").world;
  const applied = hosts.filter(({ machine }) => machine.applied >= 2);
  expect(new Set(applied.map((host) => termsOf(host)[1]))).toEqual(new Set([2, 3]));
});

test("a read at the old leader is stale only in modified Raft", () => {
  const textOf = (step: string): readonly string[] =>
    eventsOf(stepOf("reads", step)).map(({ text }) => text);
  expect(textOf("no-answer").some((text) => text.includes("answered"))).toBe(false);
  expect(textOf("healed")).toContain("S1 answered the read of x: green.");
  expect(textOf("modified")).toContain("S1 answered the read of x: red.");
});

test("a retry overwrites a later write only without its serial number", () => {
  const valuesAfter = (step: string) =>
    stepOf("clients", step)
      .world.hosts.slice(1)
      .map(({ machine }) => machine.values[0]?.value);

  expect(new Set(valuesAfter("timeout"))).toEqual(new Set(["A"]));
  expect(new Set(valuesAfter("after-all"))).toEqual(new Set(["B"]));
  expect(new Set(valuesAfter("twice"))).toEqual(new Set(["B"]));
  expect(new Set(valuesAfter("once"))).toEqual(new Set(["C"]));
  const answers = stepOf("clients", "once").requests.map(({ answer }) => answer?.request.answer);
  expect(answers).toEqual(["ok", "none", "ok", "ok"]);
  const serials = ["twice", "once"].map((id) => stepOf("clients", id).requests[3]?.request.serial);
  expect(serials).toEqual([4, 2]);
});

test("the lesson's two clients have names, and the first is there for its question", () => {
  const { requests, pausesAt } = stepOf("clients", "find-leader");
  expect(requests[0]?.shownAt).toBeLessThanOrEqual(pausesAt);
  const names = stepOf("clients", "once").requests.map(({ client }) => client);
  expect(names).toEqual(["client 1", "client 1", "client 2", "client 1"]);
});

test("adding two voters in one step gives two leaders in a term, a joint change only one", () => {
  const leadersAfter = (step: string): readonly number[] =>
    stepOf("members", step)
      .world.hosts.filter(({ raft }) => raft.role === "leader" && raft.term === 2)
      .map(({ id }) => id);

  expect(leadersAfter("two-leaders")).toEqual([2, 4]);
  expect(leadersAfter("jointly")).toEqual([2]);

  // The rule is switched off only in those steps.
  const broken = (step: string): readonly string[] => stepOf("members", step).world.setup.broken;
  expect(broken("two-leaders")).toEqual(["many-changes-in-one-step"]);
  for (const step of ["three", "jointly", "learner", "left"]) expect(broken(step)).toEqual([]);
});

test("exactly the steps that switch off a rule say so in their title", () => {
  for (const { lesson, steps } of PLANS.values()) {
    for (const { step, world } of steps) {
      const isModified = world.setup.broken.length > 0;
      expect(step.title.startsWith("Modified Raft"), `${lesson.id}/${step.id}`).toBe(isModified);
    }
  }
});

test("a step that never ends is reported as an error in the lesson", () => {
  const lesson = requireValue(LESSONS[0], "the first lesson");
  const [first] = lesson.steps;
  const never = {
    ...requireValue(first, "a step"),
    until: reachedTerm(1, 999),
  };
  expect(() => planLesson({ ...lesson, steps: [never] })).toThrow("election/waiting");
});

test.each([
  ["replication", "serial number"],
  ["log-repair", "nextIndex"],
  ["log-repair", "Log Matching"],
  ["old-terms", "Leader Completeness"],
  ["members", "joint consensus"],
  ["snapshots", "InstallSnapshot"],
  ["reads", "no-op"],
  ["reads", "linearizability"],
  ["reads", "lease"],
])("the lesson %s names %s, as an exam would", (id, name) => {
  expect(transcriptOf(planOf(id))).toContain(`**${name}**`);
});

test("a lesson that mentions etcd first says what it is", () => {
  for (const plan of PLANS.values()) {
    const text = transcriptOf(plan);
    expect(text.indexOf("etcd"), plan.lesson.id).toBe(text.indexOf("etcd, a database"));
  }
});

test("Figure 8: in (b) S5 reaches S2, which refuses because of its log", () => {
  const events = eventsOf(stepOf(COMMIT_OLD_TERMS.id, "b")).map(({ text }) => text);
  expect(events).toContainEqual(expect.stringMatching(/^S2 refused S5 .* its own log is newer/));
});

test("with CheckQuorum, the last picture shows S1 as a follower that asks for nothing", () => {
  expect(hostOf(stepOf("returner", "check-quorum").world, 1)?.raft.role).toBe("follower");
});

test("no position is the right answer much more often than another", () => {
  const answers = LESSONS.flatMap(({ steps }) =>
    steps.flatMap((step) => step.prediction?.answer ?? []),
  );
  for (const place of [0, 1, 2]) {
    expect(answers.filter((answer) => answer === place).length / answers.length).toBeLessThan(0.4);
  }
});

test("Figure 7: no follower's log is repaired before the question about it", () => {
  const { run, pausesAt } = stepOf(LOG_REPAIR.id, "repair");
  const { hosts } = replay({ ...run, until: pausesAt }).world;
  const logs = hosts.map(({ raft }) => raft.log.entries.map(({ term }) => term));
  expect(logs.slice(1)).toEqual(FIGURE_7.slice(1));
});
