import { expect, it } from "vitest";
import { withLogAdvice } from "./doctor-step.ts";

it.each([
  ["pfsd-1", "--follow pfsd-1:~/"],
  ["::1", "--follow '[::1]:~/"],
  ["a$(b);c", "--follow HOST:~/"],
  ["-v", "--follow HOST:~/"],
])("names %s so that the command can be pasted into a shell", (host, text) => {
  const step = { step: "port", verdict: "bad", found: "Nothing listens." } as const;
  expect(withLogAdvice(step, host).advice).toContain(text);
});
