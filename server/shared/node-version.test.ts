import { expect, test } from "vitest";
import { engines } from "../../package.json";
import { nodeProblem } from "./node-version.ts";

test.each(["26.0.0", "26.15.1", "100.0.0"])("Node %s runs the program", (running) => {
  expect(nodeProblem(running, engines.node)).toBeUndefined();
});

test.each(["25.9.0", "20.20.2", "4.0.0"])("Node %s is refused by name", (running) => {
  expect(nodeProblem(running, engines.node)).toBe(
    `Raftglass needs Node 26 or newer. This is Node ${running}.`,
  );
});
