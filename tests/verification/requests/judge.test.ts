/** The judge of write requests must notice when the page is shown something else than happened. */
import { expect, it } from "vitest";
import { mapMessages } from "../laws/stream.ts";
import { judge } from "./judge.ts";
import { trialOf } from "./trial.ts";

it("finds the claims that follow from missing events", { tags: "long", timeout: 60_000 }, () => {
  const trial = trialOf(6, true);
  const without = (details: string): string => {
    const stream = mapMessages(trial.stream, (message) =>
      message.type === "event" && message.details === details ? undefined : message,
    );
    return judge(trial, { ...trial, stream }).mistakes.join();
  };

  expect(judge(trial).mistakes).toEqual([]);
  expect(without("append-entries-reply")).toContain('false "no answers"');
  expect(without("append-entries")).toContain("no replay");
});
