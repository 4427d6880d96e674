/** Slow motion shows the values and requests of its step, and not those of the present. */
import { expect, test } from "vitest";
import { watchDemo } from "#tests/support/app/demo-fixture.ts";
import { writeReplayOf } from "#workbench/app/slow-motion/writes.ts";
import { reportsInView } from "#workbench/app/store/slide-in-view.ts";
import { requestsOf, storedValueOf } from "#viewer/core/clients/index.ts";

test("nobody holds a write's value, or is told of it, before the step that commits it", () => {
  const { app, environment } = watchDemo(5, 1);
  for (let ms = 0; ms < 32_000; ms += 250) environment.pass(250);
  const { session, cluster } = app.store.getState();
  const [old, write] = requestsOf(cluster).map(({ request }) => request);
  const replay =
    session && writeReplayOf(session, { index: write?.index ?? 0, term: write?.term ?? 0 });
  if (!replay || !write || !old) throw new Error("the script has made no two writes");

  const seen = replay.steps.map((_, step) => {
    const reports = reportsInView({
      session,
      cluster,
      slowMotion: { replay, step, isPlaying: false },
    });

    const values = new Set(
      [...reports.nodes.values()].flatMap((node) => storedValueOf(node) ?? []),
    );

    return {
      values: [...values].toSorted(),
      answer: requestsOf(reports).find(({ request }) => request.id === write.id)?.request.answer,
      isCommitted: requestsOf(reports).some(
        ({ request }) => request.id === write.id && request.outcome === "committed",
      ),
    };
  });

  const committed = replay.steps.findIndex((step) => step.write?.phase === "committed");
  expect(committed).toBeGreaterThan(0);

  for (const each of seen.slice(0, committed)) {
    expect(each).toEqual({ values: [`x = ${old.value}`], isCommitted: false });
  }

  for (const each of seen.slice(committed)) expect(each.isCommitted).toBe(true);
  expect(seen.at(-1)?.answer).toBe("ok");
  expect(seen.at(-1)?.values).not.toContain(`x = ${old.value}`);
});
