import { expect, it } from "vitest";
import { statusText } from "./node-status.ts";

it("only a status that was known can be the last known one", () => {
  expect(statusText("leader", true)).toBe("leader, last known");
  expect(statusText("unknown", true)).toBe("unknown");
});
