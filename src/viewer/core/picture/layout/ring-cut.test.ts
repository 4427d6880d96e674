import { expect, it } from "vitest";
import { instant } from "../../base/index.ts";
import { EMPTY_CLUSTER, reduce } from "../../cluster/index.ts";
import { Planner } from "./plan.ts";
import { offsetAlong } from "./ring-cut.ts";

const PROJECTOR = { width: 810, height: 570 };
const UUIDS = ["1", "2", "3", "4", "5"];

function planOf(sides: readonly string[], size = PROJECTOR) {
  const nodes = UUIDS.map((uuid) => ({ uuid, commonName: uuid, addr: uuid, state: "follower" }));
  const planner = new Planner();
  planner.update(
    reduce(EMPTY_CLUSTER, { type: "state", nodes }, instant(0)).nodes,
    sides.map((side) => ({ members: side.split("") })),
  );
  return planner.planIn(size);
}

const centres = ({ places }: ReturnType<typeof planOf>) =>
  [...places.values()].map(({ x, y }) => [x, y]);

it.each(["1 2345", "2 1345", "3 1245", "12 345", "34 125", "15 234", "1 345", "12 34"])(
  "the sides %s keep their places, with the cut between them",
  (text) => {
    const sides = text.split(" ");
    const plan = planOf(sides);
    expect(centres(plan)).toEqual(centres(planOf([])));

    const { normal, offset } = plan.cut!;
    const beyond = (uuid: string) => offsetAlong(normal, plan.places.get(uuid)!) > offset;
    expect(sides.map((side) => [...new Set(side.split("").map(beyond))])).toEqual([
      [false],
      [true],
    ]);
  },
);

it.each([
  ["13 245", PROJECTOR],
  ["1 23 45", PROJECTOR],
  ["1 2345", { width: 390, height: 300 }],
])("the sides %s stand in columns on a stage of %j, where no cut fits", (text, size) => {
  const { cut, dividers } = planOf(text.split(" "), size);
  expect([cut, dividers.length]).toEqual([undefined, text.split(" ").length - 1]);
});

it("a pinned node stays on its side of the cut", () => {
  const plan = planOf(["2", "1345"]);
  const { normal, offset } = plan.cut!;
  const places = plan.placesWith(new Map([["2", { x: -300, y: 0 }]]), []);
  expect(offsetAlong(normal, places.get("2")!)).toBeLessThan(offset);
});
