import { describe, expect, it } from "vitest";
import { nameCutter } from "../../cluster/index.ts";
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

describe("a name whose node has neighbours on all sides", () => {
  /** Places the name of node 0, which is in the middle of 15 × 15 nodes that lie 20 px apart. */
  function placeInCrowd(isRequired: boolean, reach: number, areAllRequired = false) {
    const size = { width: 800, height: 400 };
    const count = 15 * 15;
    const offset = (step: number): number => (((step + 7) % 15) - 7) * 20;
    const texts = { name: "node-12", detail: "", problem: "", size: 12, isPicked: false };
    const requests = Array.from({ length: areAllRequired ? count : 1 }, (_, node) => {
      return { ...texts, node, isRequired };
    });

    const labels = placeLabels(requests, {
      size,
      free: { ...size, tools: [] },
      x: Float32Array.from({ length: count }, (_, n) => 400 + offset(n % 15)),
      y: Float32Array.from({ length: count }, (_, n) => 200 + offset(Math.floor(n / 15))),
      reach: new Float32Array(count).fill(reach),
      count,
      middle: { x: 400, y: 200 },
      hasNamesBeside: true,
      cutName: nameCutter(() => [texts.name]),
    });

    return labels.find(({ node }) => node === 0);
  }

  it("is left out if it is not required", () => {
    expect(placeInCrowd(false, 8)).toBeUndefined();
  });

  it.each([
    ["small", 8],
    ["large", 12],
  ])("covers %s nodes if it is required", (_, reach) => {
    expect(placeInCrowd(true, reach)).toMatchObject({ name: "node-12", anchor: "middle" });
  });

  it("never covers a node whose own name is required", () => {
    expect(placeInCrowd(true, 8, true)).toBeUndefined();
  });
});
