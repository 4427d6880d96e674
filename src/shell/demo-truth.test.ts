/** What the page says of the demo, held against the simulator's world. */
import { expect, it } from "vitest";
import { watchDemo } from "#tests/support/app/demo-fixture.ts";
import { anyWin } from "#tests/support/core/wins.ts";
import { requireValue } from "#viewer/core/base/index.ts";
import { isCut, leaderOf } from "#classroom/core/simulation/index.ts";
import { summarize } from "#workbench/app/summary/summarize.ts";
import { partitionInView } from "#workbench/app/store/index.ts";
import { connectionOf, buildStatusLine } from "#workbench/app/ui/status/index.ts";

const numbersIn = (text = "") => [...text.matchAll(/node-(\d+)/g)].map(([, id]) => Number(id));

it.each([
  [5, 1],
  [3, 2],
  [7, 3],
])("is true for ten minutes with %i nodes and seed %i", { tags: "long" }, (nodes, seed) => {
  const { environment, state, world } = watchDemo(nodes, seed);
  const ids = world().hosts.map(({ id }) => id);
  const sideOf = (id = 0) => ids.filter((other) => !isCut(world().network, id, other));
  const wrong: string[] = [];
  const seen = { splits: 0, elections: 0 };

  // Between the instants at which the demo acts.
  environment.pass(400);
  for (let second = 0; second < 600; second += 0.5) {
    // The view may be a moment behind the world.
    const leaderBefore = leaderOf(world())?.id;
    environment.pass(500);
    const now = requireValue(state().session, "the demo is open").liveTime();
    const connection = connectionOf(state(), now);
    const line = { ...buildStatusLine(state(), now, connection), alarm: undefined };
    const { lead, rest } = summarize(state(), now, line, connection);
    const hold = (isTrue: boolean) => isTrue || wrong.push(`${second} s: ${lead} ${rest}`);
    hold(line.pill === "Live" && !line.isUnconfirmed && !anyWin({ shownBy: "sight" }).test(lead));

    for (const { members } of partitionInView(state())?.sides ?? []) {
      const side = members.flatMap((uuid) =>
        numbersIn(state().cluster.nodes.get(uuid)?.commonName),
      );
      hold(side.toSorted((a, b) => a - b).join() === sideOf(side[0]).join());
    }

    const [, split] = `${lead} ${rest}`.split("has split: ");
    if (split !== undefined) {
      seen.splits += 1;
      const minority = ids.filter((id) => sideOf(id).length < nodes / 2);
      const [apart, commits = ""] = split.split(". ");
      hold(numbersIn(commits).every((id) => minority.includes(id) !== commits.startsWith("Only")));
      hold(
        numbersIn(apart)
          .toSorted((a, b) => a - b)
          .join() === minority.join(),
      );
    }

    // Beside an election, or once both leaders have taken writes, it names only one of them.
    const [, stronger] =
      /(?:took writes, but only|has split\. Only) (\S+) (?:has a majority|can commit)/.exec(rest) ??
      [];
    if (stronger !== undefined) {
      seen.splits += 1;
      const { length } = sideOf(numbersIn(stronger)[0]);
      hold(length > nodes / 2 && length < nodes);
    }

    if (anyWin().test(lead)) {
      seen.elections += 1;
      hold([leaderBefore, leaderOf(world())?.id].includes(numbersIn(lead)[0] ?? 0));
    }
  }

  expect(wrong).toEqual([]);
  expect(Math.min(seen.splits, seen.elections)).toBeGreaterThan(200);
});

it.each([1, 2, 3])("spares the reporting node in the first crash of seed %i", (seed) => {
  const { environment, state } = watchDemo(5, seed);
  environment.pass(5_000);
  const nodes = [...state().cluster.nodes.values()];
  expect(nodes.filter(({ isInactive }) => isInactive)).toMatchObject([{ isExporter: false }]);
  expect(nodes.filter(({ isExporter }) => isExporter)).toHaveLength(1);
});
