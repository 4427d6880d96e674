import { expect, it } from "vitest";
import { asksForRecording, readAddress, withSource } from "./page-address.ts";
import { addressOfLecture, runInLink, withRun } from "./run-links.ts";

const PAGE = "http://127.0.0.1:10101/";
const OTHER = "ws://raft.example:10100/";

it.each([
  [
    "names an exporter of the viewer's choice",
    PAGE,
    OTHER,
    `?exporter=${encodeURIComponent(OTHER)}`,
  ],
  ["leaves out the one that the server shows", PAGE, "ws://127.0.0.1:10100/", ""],
  ["takes another out when that one is chosen", `${PAGE}?exporter=x`, "ws://127.0.0.1:10100/", ""],
  ["takes it out when nothing is open", `${PAGE}?exporter=x`, undefined, ""],
])("the address %s", (_, page, exporter, query) => {
  expect(withSource(page, exporter, "127.0.0.1:10100")).toBe(`${PAGE}${query}`);
});

it("the address shows no token, and leaves out an exporter that is served", () => {
  const guarded = `${OTHER}?token=secret`;
  const expected = `${PAGE}?exporter=${encodeURIComponent(OTHER)}`;
  expect(withSource(`${PAGE}?exporter=${guarded}`, guarded, undefined)).toBe(expected);
  expect(withSource(PAGE, guarded, OTHER)).toBe(PAGE);
});

it("the address keeps its other parts", () => {
  expect(withSource(`${PAGE}?a=1&exporter=x#b`, undefined, undefined)).toBe(`${PAGE}?a=1#b`);
});

it.each([
  ["?recording=a.ndjson", true],
  ["?exporter=x&recording=a", true],
  ["?exporter=x#recording=AAAA", true],
  ["?recording=", false],
  ["#run=recording", false],
])("the address asks for a recording by %s: %s", (rest, asks) => {
  expect(asksForRecording(readAddress(`${PAGE}${rest}`))).toBe(asks);
  // It stands there only while that is open.
  const left = withSource(`${PAGE}${rest}`, undefined, undefined);
  expect(asksForRecording(readAddress(left))).toBe(false);
});

it("the address names a step of a lesson", () => {
  expect(readAddress(`${PAGE}#lesson=old-terms/c`).lesson).toEqual({ id: "old-terms", step: "c" });
  expect(readAddress(`${PAGE}#lesson=election`).lesson).toEqual({ id: "election", step: "" });
  expect(readAddress(`${PAGE}#run=x`)).toMatchObject({ lesson: undefined, run: "x" });
});

it("a lecture has each step once", () => {
  const { lecture } = readAddress(`${PAGE}?lecture=election/votes,,reads/leader,election/votes`);
  expect(lecture).toEqual([
    { id: "election", step: "votes" },
    { id: "reads", step: "leader" },
  ]);
});

it("a lecture has runs between its steps", () => {
  const runs = ["!2,('seed':42),!*,5000000e", "!1,%25,e"];
  const [first = "", second = ""] = runs;
  const items = ["election/votes", { run: first }, "reads/leader", { run: second }];
  const address = addressOfLecture(`${PAGE}?exporter=x#run=y`, items);
  expect(address).toContain("?lecture=election/votes,run/1,reads/leader,run/2&run=");
  const { lecture, lectureRuns } = readAddress(address);
  expect(lecture[1]).toEqual({ id: "run", step: "1" });
  expect(lectureRuns).toEqual(runs);
});

it("finds the run in a link", () => {
  expect(runInLink(` ${PAGE}#run=!2,e `)).toBe("!2,e");
  expect(runInLink(`${PAGE}#exercise=lose-the-leader/!2,e`)).toBe("!2,e");
  expect(runInLink(`${PAGE}#lesson=election/votes`)).toBeUndefined();
});

it("a link to a run ends in a letter or a digit: Markdown cuts off anything else", () => {
  expect(withRun(PAGE, "!2,('seed':42),!*,5000000*")).toMatch(/5000000[a-z]$/);
});
