/** What the sentence and the log say of a real pfsd that is sent a snapshot, and of old reports. */
import { expect, it } from "vitest";
import { watchRun } from "#tests/support/app/exporter-runs.ts";
import { cellAt } from "#workbench/core/stream/replicated-log/index.ts";
import { replicatedLogOf } from "../store/replicated-log.ts";
import { summarize } from "./summarize.ts";
import { connectionOf, buildStatusLine } from "../ui/status/index.ts";

function shown(run: string, until?: string) {
  const { store, live } = watchRun(run, until);
  const state = store.getState();
  const now = live.liveTime();
  const connection = connectionOf(state, now);
  const { lead, rest } = summarize(state, now, buildStatusLine(state, now, connection), connection);
  const { members, committed } = replicatedLogOf(live).logsAt(now);

  const cell = (name: string, index: number): string | undefined => {
    const node = [...state.cluster.nodes.values()].find(({ commonName }) => commonName === name);
    const log = members.get(node?.uuid ?? "");
    return log && cellAt(log, index, committed).state;
  };

  return { sentence: `${lead} ${rest}`, cell };
}

it("tells of a snapshot that is on its way", () => {
  const { sentence, cell } = shown("pfsd-snapshot", "12:11:11");
  expect(sentence).toMatch(/is sending host-1 a snapshot\. .* up to 28; host-1’s log ends at 7\./);
  expect(cell("host-1", 28)).toBe("incoming");
});

it("tells what an installed snapshot replaced", () => {
  const { sentence, cell } = shown("pfsd-snapshot", "12:11:16");
  expect(sentence).toMatch(/^host-1 installed a snapshot .* replaced a log that ended at 7\./);
  expect(cell("host-1", 28)).toBe("snapshot");
});

it("doesn't know the log of a leader that died while the exporter slept", () => {
  const { cell } = shown("pfsd-late-viewer");
  expect(cell("host-1", 58)).toBeUndefined();
  expect(cell("host-2", 58)).toBe("committed");
});
