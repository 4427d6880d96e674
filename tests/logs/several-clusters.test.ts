/** Rule 11: the worst cluster in the logs answers for all of them. */
import { expect, it } from "vitest";
import { historyOfLines, readLines, terminalTextOf } from "../support/server/log-samples.ts";

const line = (second: number, msg: string): string =>
  JSON.stringify({ level: "info", ts: `2026-01-05T10:00:${second}.000Z`, msg });

/** The logs of so many etcd clusters. In `broken`, the third member loses its leader. */
function clusters(count: number, broken?: number) {
  const logsOf = (index: number) => {
    const ids = ["a", "b", "c"].map((letter) => `${index + 10}`.padStart(16, letter));
    return ids.map((id, place) => {
      const lines = [line(10, `raft.node: ${id} elected leader ${ids[0]} at term 2`)];
      if (place === 0) lines.unshift(line(10, `${id} became leader at term 2`));
      if (place === 2 && index === broken) {
        lines.push(...[20, 23, 26].map((at) => line(at, `${id} became pre-candidate at term 2`)));
      }
      return [`${id[0]}${index}.log`, [...lines, line(27, "compact tree index")]] as const;
    });
  };

  return Object.fromEntries(Array.from({ length: count }, (_, at) => logsOf(at)).flat());
}

it.each([0, 1, 2])("answers for the broken cluster %i of three", (broken) => {
  const logs = clusters(3, broken);
  expect(terminalTextOf(readLines(logs))).toMatch(`a${broken} leads, but c${broken} is cut off`);
  expect(historyOfLines(logs).group).toBe(`etcd of a${broken}`);
});

it("says Healthy only if it has checked every cluster", { tags: "long" }, () => {
  expect(terminalTextOf(readLines(clusters(3)))).toMatch(/^Healthy/);
  expect(terminalTextOf(readLines(clusters(33)))).toMatch(/^a0 leads.*Only 32 of the 33/);
});
