import { expect, onTestFinished, test, vi } from "vitest";
import { noticeInView } from "./projector.ts";

test.each([
  ["?projector=wait", "Don’t reload", undefined],
  ["?projector=wait", "Link copied", "Link copied"],
  ["", "Don’t reload", "Don’t reload"],
])("at “%s”, the notice “%s” shows as %s", (search, notice, shown) => {
  vi.stubGlobal("window", { location: { href: `http://a:10100/${search}` } });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(noticeInView({ notice, advice: "Don’t reload" })).toBe(shown);
});
