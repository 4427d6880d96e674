import { afterEach, expect, it, vi } from "vitest";
import { hasProgram } from "./programs.ts";

afterEach(() => void vi.unstubAllEnvs());

it("a missing program is a reason to skip", () => {
  vi.stubEnv("RAFTGLASS_NO_SKIPS", undefined);
  expect(hasProgram("program-of-nobody")).toBe(false);
});

it("in a part of CI, it is a failure", () => {
  vi.stubEnv("RAFTGLASS_NO_SKIPS", "1");
  expect(() => hasProgram("program-of-nobody")).toThrow("program-of-nobody is not installed");
  expect(hasProgram(process.execPath)).toBe(true);
});
