import { expect, test } from "vitest";
import { SELECTED_NODE } from "../../store/index.ts";
import { nodeFromOption, nodeToOption, showFromOption, showToOption } from "./feed-choice.ts";

test("every kind survives the way through its option, hostile ones too", () => {
  for (const kind of ["heartbeat", "", "a", "n", "k", "__proto__", "notes"]) {
    expect(showFromOption(showToOption({ kind }))).toEqual({ kind });
  }
  expect(showFromOption(showToOption("all"))).toBe("all");
  expect(showFromOption(showToOption("notes"))).toBe("notes");
});

test("every node survives the way through its option", () => {
  for (const node of ["0c66", "", "s", "a", "u", undefined, SELECTED_NODE] as const) {
    expect(nodeFromOption(nodeToOption(node))).toBe(node);
  }
});
