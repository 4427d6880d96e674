import { afterEach, describe, expect, it, vi } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { REMOTE_URL, SERVED_URL, startApp, startLiveApp } from "#tests/support/app/app-fixture.ts";
import { CAPTURE } from "#tests/support/core/index.ts";
import { describeFailure } from "#workbench/app/browser/index.ts";
import { SessionController } from "#workbench/app/store/session-controller.ts";

describe("a live session behind a sample", () => {
  it("goes on unseen, and comes back with its history and markers", async () => {
    const { app, environment, state, addresses } = startLiveApp();
    const { session, version } = state();
    const marker = { at: instant(100), name: "here" };
    state().addMarker(marker);
    await app.actions.openRecording("sample", CAPTURE, { keepsLive: true });
    expect(state().session?.name.type).toBe("recording");
    environment.socket.send(encode({ type: "state", nodes: [{ uuid: "c", state: "leader" }] }));
    environment.pass(300);
    expect(state().cluster.nodes.has("c")).toBe(false);

    app.actions.wayBackToLive()?.();
    expect(state().session).toBe(session);
    expect(state().cluster.nodes.has("c")).toBe(true);
    expect(state().version).toBeGreaterThan(version);
    expect([state().markers, addresses.at(-1)]).toEqual([[marker], SERVED_URL]);
    expect(environment.sockets.map((socket) => socket.state)).toEqual(["open"]);
  });

  it("comes back when its exporter is chosen again", async () => {
    const { app, state } = startLiveApp();
    const { session } = state();
    await app.actions.openRecording("sample", CAPTURE, { keepsLive: true });
    app.actions.connect(SERVED_URL);
    expect(state().session).toBe(session);
  });

  it.each(["closeSource", "connect"] as const)("ends with %s", async (action) => {
    const { app, environment } = startLiveApp();
    const { socket } = environment;
    await app.actions.openRecording("sample", CAPTURE, { keepsLive: true });
    app.actions[action](REMOTE_URL);
    expect([socket.state, app.actions.wayBackToLive()]).toEqual(["closed", undefined]);
  });

  it("ends in a frame, which has no way back", async () => {
    const { app, environment } = startApp({ visit: { isFramed: true } });
    app.actions.confirmUrl(true);
    environment.pass(0);
    await app.actions.openRecording("sample", CAPTURE, { keepsLive: true });
    expect(environment.socket.state).toBe("closed");
  });
});

describe("a screen that fails to open", () => {
  afterEach(() => {
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
  });

  it("shows and logs the exception", async () => {
    const { app, state } = startLiveApp();
    const error = new TypeError("no workers");
    const logged: unknown[] = [];
    vi.stubGlobal("reportError", (each: unknown) => logged.push(each));

    vi.spyOn(SessionController.prototype, "open").mockImplementation(() => {
      state().clearSession();
      throw error;
    });

    await app.actions.openRecording("sample", CAPTURE);
    expect(state().errorMessage).toContain("Raftglass failed with “TypeError: no workers”");
    expect(logged).toEqual([error]);
  });

  it.each([
    "Failed to fetch dynamically imported module: /a.js",
    "error loading dynamically imported module: /a.js",
    "Importing a module script failed.",
  ])("blames the server for “%s”", (message) => {
    expect(describeFailure(new TypeError(message))).toBe("the page's server gives no answer");
  });
});
