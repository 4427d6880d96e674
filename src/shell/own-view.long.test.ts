/** The page's header for one daemon's view, at instants that the journal has to rebuild. */
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { startApp } from "#tests/support/app/app-fixture.ts";
import { replayOf, sessionElections } from "#workbench/app/slow-motion/index.ts";
import { instant } from "#viewer/core/base/index.ts";
import { connectionOf, buildStatusLine } from "#workbench/app/ui/status/index.ts";

async function open(name: string) {
  const { app, environment, state } = startApp();
  const file = new URL(`../../tests/fixtures/own-views/${name}.ndjson.gz`, import.meta.url);
  await app.actions.openRecording(name, gunzipSync(readFileSync(file)).toString());

  const readOn = () => {
    environment.pass(1_000);
    return state().session?.journal.streamState.status?.type;
  };

  await expect.poll(readOn).toBe("ended");
  const headerAt = (seconds: number): string => {
    const at = instant(seconds * 1_000);
    app.actions.seek(at);
    environment.pass(500);
    const { headline, facts } = buildStatusLine(state(), at, connectionOf(state(), at));
    return `${headline} | ${facts.join(" · ")}`;
  };

  return { headerAt, session: state().session! };
}

it("names the leader's view, and counts the voters that it hears", async () => {
  const { headerAt } = await open("silent-majority");
  expect(headerAt(255)).toBe("py-1 leads, but writes fail | seen from py-1 · 2 of 5 voters");
  expect(headerAt(60)).toBe(
    "py-1 leads | seen from py-1 · 5 of 5 voters up · tolerates 2 failures",
  );
});

it("counts no voters for a follower, and replays the silence of its leader", async () => {
  const { headerAt, session } = await open("dead-leader-stepped-down");
  expect(headerAt(60)).toBe("life-4 leads | seen from life-1");
  const { folded, steps } = replayOf(session, sessionElections(session)[0]!)!;
  expect(folded[0]?.label).toBe("life-4 falls silent");
  expect(steps.map(({ label }) => label).join()).not.toContain("steps down");
});
