import * as fc from "fast-check";
import { expect, it } from "vitest";
import { splitVerbatim } from "./verbatim.ts";

const NAMES = new Set(["ash", "birch", "Rack 2 east", "…east"]);

it.each([
  "[ash] was elected 3 s ago, after [birch] went down.",
  "[birch]’s exporter no longer answers; [ash]'s disk is full.",
  "Two leaders: [Rack 2 east], […east]",
  "[host-2] left a 3-node cluster at 13:47:06, and a follow-up crashed.",
  "No connection to [10.0.0.7:10100]: is pfsd running with [-enable-export]?",
  "Connected to [raft.example:80] ([wss://raft.example/x], [[::1]:80]).",
  "It sent [“pick me”] to [ash], and 1 of 2 is no majority.",
])("marks the words in brackets: %s", (marked) => {
  const text = marked.replaceAll(/\[(\[::1\]:80|[^\]]+)\]/g, "$1");
  const parts = splitVerbatim(text, NAMES);
  const shown = parts.map((part) => (part.type === "verbatim" ? `[${part.text}]` : part.text));
  expect(shown.join("")).toBe(marked);
});

it("loses and adds nothing", async () => {
  const piece = fc.constantFrom(...NAMES, " ", "-", "“", "”", "'s", ".", ":", "1", "(", "\n");
  await fc.assert(
    fc.property(fc.string({ unit: piece, maxLength: 30 }), (text) => {
      const parts = splitVerbatim(text, NAMES);
      expect(parts.map((part) => part.text).join("")).toBe(text);
    }),
    { seed: 1 },
  );
});
