/** An exporter's token opens doors: it goes to the exporter, and is neither kept nor shown. */
import { expect, it } from "vitest";
import { createApp } from "./create-app.ts";
import { FakeEnvironment } from "#tests/support/app/fake-environment.ts";
import { createPreferences } from "#workbench/app/browser/index.ts";

const FAR = "ws://raft.example:10100/";

it("an exporter is connected to with its token, which is neither stored nor shown", () => {
  const environment = new FakeEnvironment();
  const items = new Map<string, string>();

  const preferences = createPreferences({
    localStorage: {
      getItem: (key) => items.get(key) ?? null,
      setItem: (key, value) => void items.set(key, value),
    },
  });

  const agreed: string[] = [];
  const app = createApp({
    environment,
    preferences,
    visit: {
      requestedExporter: undefined,
      servedExporter: undefined,
      fetchSite: "none",
      referrer: "",
      ownOrigin: "http://127.0.0.1:10101",
      approvedUrl: undefined,
      isFramed: false,
    },
    fetchSample: () => Promise.reject(new Error("HTTP 404")),
    showInAddress: () => {},
    rememberApproved: (url) => void agreed.push(url),
  });

  app.actions.connect(`${FAR}?token=secret`);
  environment.pass(0);
  expect(environment.socket.url).toBe(`${FAR}?token=secret`);
  const { recent, session } = app.store.getState();
  expect([recent, agreed, session?.name]).toEqual([[FAR], [FAR], { type: "live", url: FAR }]);
  expect(preferences.recent.read()).toEqual([FAR]);
  expect([...items.values()].join(" ")).not.toContain("secret");
  app.close();
});

it("a URL that was stored with a token is read without it", () => {
  const getItem = (): string => JSON.stringify([`${FAR}?token=secret`, FAR]);
  expect(createPreferences({ localStorage: { getItem, setItem: () => {} } }).recent.read()).toEqual(
    [FAR],
  );
});
