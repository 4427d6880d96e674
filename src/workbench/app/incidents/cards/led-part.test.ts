/** The share of the time with a leader, for a program that never lists its members. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { startApp } from "#tests/support/app/app-fixture.ts";
import { instant, requireValue } from "#viewer/core/base/index.ts";
import { summaryOf } from "#workbench/core/history/tell/figures/index.ts";
import { sharedHistory } from "../../store/index.ts";

const RUN = new URL("../../../../../tests/support/app/hashicorp-observer.ndjson", import.meta.url);

it("is not given at any playhead, since the times without a leader can't be measured", async () => {
  const { app, environment, state } = startApp();
  await app.actions.openRecording("run.ndjson", readFileSync(RUN, "utf8"));

  const readOn = () => {
    environment.pass(1_000);
    return state().session?.journal.streamState.status?.type;
  };

  await expect.poll(readOn).toBe("ended");
  for (const at of [5_000, 9_000, 15_000, 27_000].map(instant)) {
    app.actions.seek(at);
    environment.pass(500);
    const { session, cluster, version: until } = state();
    const open = requireValue(session, "the run is open");
    const figures = summaryOf(sharedHistory(open, open.eventLog).read({ cluster, until }, at), at);
    expect(figures).toMatchObject({ isUnknown: false, ledPart: undefined });
  }
});
