import { describe, expect, it } from "vitest";
import { FakeHost } from "#tests/support/app/fake-host.ts";
import { listenToKeys } from "./intents.ts";

function stage() {
  const host = new FakeHost();
  const calls: string[] = [];

  const receive =
    (word: string) =>
    (...given: readonly (number | boolean)[]): void =>
      void calls.push([word, ...given].join(" "));

  const close = listenToKeys(host.asElement(), {
    selectTowards: receive("walk"),
    nudge: receive("nudge"),
    pan: receive("pan"),
    zoom: receive("zoom"),
    fit: receive("fit"),
    togglePin: receive("pin"),
    inspect: receive("inspect"),
    deselect: receive("deselect"),
    selectEnd: receive("end"),
  });

  return { host, calls, close };
}

describe("the keys of the stage", () => {
  it.each([
    ["ArrowLeft", {}, "walk -1 0"],
    ["ArrowDown", {}, "walk 0 1"],
    ["ArrowUp", { shiftKey: true }, "nudge 0 -1"],
    ["ArrowRight", { altKey: true }, "pan -48 0"],
    ["+", { shiftKey: true }, "zoom 1.25"],
    ["=", {}, "zoom 1.25"],
    ["-", {}, "zoom 0.8"],
    ["0", {}, "fit"],
    ["f", {}, "fit"],
    ["p", {}, "pin"],
    ["P", { shiftKey: true }, "pin"],
    ["F", {}, "fit"],
    ["Enter", {}, "inspect"],
    [" ", {}, "inspect"],
    ["Home", {}, "end false"],
    ["End", {}, "end true"],
    ["Escape", {}, "deselect"],
  ])("%s with %o", (key, more, word) => {
    const { host, calls } = stage();
    expect(host.press(key, more)).toBe(true);
    expect(calls).toEqual([word]);
  });

  it.each([
    ["x", {}],
    ["Tab", {}],
    ["f", { ctrlKey: true }],
    ["0", { metaKey: true }],
    ["ArrowLeft", { ctrlKey: true }],
    ["f", { altKey: true }],
    ["toString", {}],
    ["__proto__", {}],
  ])("leave %s with %o to the browser", (key, more) => {
    const { host, calls } = stage();
    expect(host.press(key, more)).toBe(false);
    expect(calls).toEqual([]);
  });

  it("do nothing when it is closed", () => {
    const { host, calls, close } = stage();
    close();
    host.press("f");
    expect(calls).toEqual([]);
  });
});
