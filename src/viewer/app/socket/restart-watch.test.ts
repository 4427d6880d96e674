import { expect, it, vi } from "vitest";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import type { Route } from "./route.ts";
import { PROBE_MS } from "./environment.ts";
import { watchForRestart } from "./restart-watch.ts";

it.each([
  ["refuses one probe, and is back for the socket", 1, 1],
  ["is only too slow for one probe", PROBE_MS, 0],
])("an exporter that %s", (_, failsAfterMs, restarts) => {
  const environment = new FakeEnvironment();
  vi.spyOn(environment, "probe")
    .mockImplementation((_url, answer) => environment.timer(1, () => answer(true)))
    .mockImplementationOnce((_url, answer) => environment.timer(failsAfterMs, () => answer(false)));
  vi.spyOn(environment, "openSocket").mockImplementation((_url, handlers) =>
    environment.timer(1, () => handlers.onOpen()),
  );
  const onBack = vi.fn();
  watchForRestart({ url: "ws://127.0.0.1:10100/" } as Route, environment, onBack);
  environment.pass(30_000);
  expect(onBack).toHaveBeenCalledTimes(restarts);
});
