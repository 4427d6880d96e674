/** The judge of write requests must notice when the page is shown something else than happened. */
import { expect, it } from "vitest";
import { mapMessages } from "../laws/stream.ts";
import { judge } from "./judge.ts";
import { LOGGED_CLAIMS, judgeLogged, readLogged } from "./judge-logged.ts";
import { relabellingTrial, simulatedTrial } from "./logged-trials.ts";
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

it(
  "finds each changed number in a sum or a copy's terms",
  { tags: "long", timeout: 60_000 },
  () => {
    const trial = relabellingTrial(3, false);
    const told = readLogged(trial);
    const { read, mistakes } = judgeLogged(trial, told);
    expect(mistakes).toEqual([]);
    expect(new Set(read)).toEqual(new Set(Object.keys(LOGGED_CLAIMS)));

    const spoiled = told.flatMap((each) => {
      const text = each.text.replace(/\d+(?= writes| entries,|:)/, (n) => `${+n + 100}`);
      if (each.text.includes("It is the same")) return { ...each, at: 0 };
      return text !== each.text && /burst|the same/.test(text) ? { ...each, text } : [];
    });
    expect(spoiled.filter((each) => judgeLogged(trial, [each]).mistakes.length === 0)).toEqual([]);
  },
);

it(
  "a burst with an unnamed change of members counts entries",
  { tags: "long", timeout: 60_000 },
  () => {
    const trial = simulatedTrial(510_001, true);
    const told = readLogged(trial);
    expect(told.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^\d+ entries, /));
    expect(judgeLogged(trial, told).mistakes).toEqual([]);

    const asWrites = told.map((each) => ({
      ...each,
      text: each.text.replace("entries,", "writes, entries"),
    }));
    expect(judgeLogged(trial, asWrites).mistakes.join()).toContain("sum of a burst");
  },
);
