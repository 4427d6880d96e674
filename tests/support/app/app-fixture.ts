/** For tests: runs the whole app without a browser, as an opened page does. */
import { encode } from "#viewer/core/protocol/index.ts";
import { type AppDeps, createApp } from "#shell/create-app.ts";
import { createPreferences } from "#workbench/app/browser/index.ts";
import { FakeEnvironment } from "./fake-environment.ts";

export const SERVED_URL = "ws://127.0.0.1:10100/";
export const REMOTE_URL = "ws://raft.example:10100/";
export const STATE = encode({
  type: "state",
  nodes: [{ uuid: "a", state: "leader" }, { uuid: "b" }],
});

export function fakeStorage() {
  const items = new Map<string, string>();
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
  };
}

export interface AppOptions {
  readonly visit?: Partial<AppDeps["visit"]>;
  readonly environment?: FakeEnvironment;
  readonly readSavedPast?: AppDeps["readSavedPast"];
  readonly endSavedSession?: AppDeps["endSavedSession"];
  readonly recording?: string;
  readonly storage?: ReturnType<typeof fakeStorage>;
  readonly fetchSample?: () => Promise<string>;
}

export function startApp(options: AppOptions = {}) {
  const environment = options.environment ?? new FakeEnvironment();
  const addresses: (string | undefined)[] = [];
  const approved: string[] = [];

  const app = createApp({
    environment,
    preferences: createPreferences({ localStorage: options.storage ?? fakeStorage() }),
    visit: {
      requestedExporter: undefined,
      servedExporter: SERVED_URL,
      fetchSite: "none",
      referrer: "",
      ownOrigin: "http://127.0.0.1:10101",
      approvedUrl: undefined,
      isFramed: false,
      ...options.visit,
    },
    fetchSample: options.fetchSample ?? (() => Promise.reject(new Error("HTTP 404"))),
    showInAddress: (url) => void addresses.push(url),
    rememberApproved: (url) => void approved.push(url),
    readSavedPast: options.readSavedPast,
    endSavedSession: options.endSavedSession,
    recording: options.recording,
  });

  return { app, environment, addresses, approved, state: () => app.store.getState() };
}

/** Starts it, connects, and sends a state. */
export function startLiveApp(options: AppOptions = {}) {
  const all = startApp(options);
  all.environment.pass(0);
  all.environment.socket.accept();
  all.environment.socket.send(STATE);
  all.environment.pass(300);
  return all;
}
