/** Real writes whose fate is decided under later leaders. */
import { expect, test } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { linkedReplays } from "#tests/support/app/linked-replays.ts";
import { toldStep } from "#tests/support/core/wins.ts";
import { writeReplayOf } from "./writes.ts";

const RECORDINGS = new URL("../../../../tests/fixtures/recordings/", import.meta.url);

test("a copy from the next leader comes after its election, and commits nothing", () => {
  const replay = writeReplayOf(watchRun(new URL("pfsd-late-copy.ndjson.gz", RECORDINGS)).live, {
    index: 26,
    term: 61,
  });

  const told = replay?.steps.map(
    ({ offset, headline, explanation }) =>
      `${Math.round(offset / 1_000)} s: ${headline} ${explanation}`,
  );

  expect(told).toMatchInlineSnapshot(`
    [
      "0 s: host-3 appends write P as entry 26. It is not committed yet.",
      "1 s: host-5 does not answer. ",
      "2 s: It reaches host-2: two of five. That is not a majority.",
      "22 s: host-5 is back. ",
      "28 s: host-3 is refused, and must step down. host-5 is in a newer term.",
      "43 s: ${toldStep("host-2", { term: 67 })} with it. A leader keeps all of its entries.",
      "46 s: It reaches three of five. Copies alone don't commit an earlier term’s entry.",
      "46 s: pfsd gives a copy its holder's term. It is the same write.",
      "46 s: Still on three of five. Copies alone don't commit an earlier term’s entry.",
    ]
  `);
});

test("an overwriting entry is named after its author, not its sender", () => {
  const replays = linkedReplays(
    watchRun(new URL("etcd-passed-on-no-op.ndjson.gz", RECORDINGS)).live,
    "",
  );
  const repair = replays.flatMap(({ steps }) => steps).findLast(({ write }) => write?.rival);
  expect(repair?.explanation).toContain("etcd-3’s no-op overwrites it.");
});
