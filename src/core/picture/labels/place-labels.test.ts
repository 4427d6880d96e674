import { expect, it } from "vitest";
import { nameCutter } from "../../stream/cluster/index.ts";
import { type LabelRequest, placeLabels } from "./place-labels.ts";

/** A small node at that distance from the left edge, west of the rings' middle. */
function labelOf(name: string, x: number, more: Partial<LabelRequest> = {}, y = 200) {
  const size = { width: 800, height: 400 };
  const [label] = placeLabels(
    [
      {
        node: 0,
        name,
        detail: "",
        size: 12,
        problem: "",
        isPicked: false,
        isRequired: true,
        ...more,
      },
    ],
    {
      size,
      free: { ...size, tools: [] },
      x: Float32Array.of(x),
      y: Float32Array.of(y),
      reach: Float32Array.of(8),
      count: 1,
      middle: { x: 400, y: 200 },
      hasNamesBeside: true,
      cutName: nameCutter(() => [name]),
    },
  );

  return label;
}

it("puts a name above its node rather than cut it at the edge", () => {
  expect(labelOf("node-23", 200)).toMatchObject({ name: "node-23", anchor: "end" });
  expect(labelOf("node-23", 48)).toMatchObject({ name: "node-23", anchor: "middle" });
});

it("cuts a name rather than put it among the wires", () => {
  expect(labelOf("storage-and-ledger-cluster-23", 48)?.name).toBe("storage-…luster-23");
});

it("keeps the term of a leader that is cut off, where one line is lacking", () => {
  const texts = { problem: "cut off", detail: "leader", term: 7 };
  const leader = { ...texts, leastDetail: "leader", side: "below" } as const;
  expect(labelOf("a", 200, leader, 300)).toMatchObject(texts);
  expect(labelOf("a", 200, leader, 330)).toMatchObject({ problem: "leader, cut off", term: 7 });
});
