import { expect, test } from "vitest";
import { engines } from "../../package.json";
import { nodeProblem } from "./node-version.ts";

test.each(["20.19.0", "20.20.2", "22.0.0", "24.1.0"])("Node %s runs the program", (running) => {
  expect(nodeProblem(running, engines.node)).toBeUndefined();
});

test.each(["18.20.4", "20.9.0", "4.0.0"])("Node %s is refused by name", (running) => {
  expect(nodeProblem(running, engines.node)).toBe(
    `Raftglass needs Node 20.19 or newer. This is Node ${running}.`,
  );
});
