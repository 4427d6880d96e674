import { expect, it, test, vi } from "vitest";
import { createJobStore, runJob } from "./use-job.ts";

test.each([
  ["with a progress bar", { title: "Saving…" }],
  ["without a progress bar", undefined],
])("no other job starts until one %s is over", async (_name, texts) => {
  const jobs = createJobStore();
  const report = vi.fn<(sentence: string) => void>();
  const first = Promise.withResolvers<string>();
  const second = vi.fn<() => Promise<string>>(() => Promise.resolve("Second"));

  const isOver = runJob(jobs, report, () => first.promise, texts);
  await runJob(jobs, report, second);
  expect(second).not.toHaveBeenCalled();
  expect(jobs.getState().isBusy).toBe(true);
  expect(jobs.getState().running?.title).toBe(texts?.title);

  first.resolve("First");
  await isOver;
  expect(jobs.getState()).toEqual({ isBusy: false, running: undefined, failure: undefined });
  await runJob(jobs, report, second);
  expect(report.mock.calls).toEqual([["First"], ["Second"]]);
});

it("shows why a job failed before its first wait, and lets the next one start", async () => {
  const jobs = createJobStore();
  await runJob(jobs, vi.fn(), () => {
    throw new Error("The disk is full.");
  });
  expect(jobs.getState()).toMatchObject({ isBusy: false, failure: "The disk is full." });
});
