import { afterEach, expect, it, vi } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { createAppStore } from "./app-store.ts";

afterEach(() => void vi.useRealTimers());

const RANGE = { from: instant(1), to: instant(2) };

it("closing a source forgets what was chosen in it, and keeps the viewer's preferences", () => {
  const store = createAppStore();
  const actions = store.getState();
  actions.select("n1");
  actions.toggleKind("heartbeat");
  actions.addMarker({ at: instant(1), name: "here" });
  actions.markTimeRange(RANGE);
  actions.pauseFeed(7);
  actions.setSharing(true);
  actions.setOperatorView(true);
  actions.showError("It failed.");
  actions.setTheme("dark");
  actions.setTab("nodes");
  actions.clearSession();
  const kept = { theme: "dark", tab: "nodes", panelOpen: true };
  expect(store.getState()).toEqual({ ...store.getInitialState(), ...kept });
});

it("listing a time range drops the feed's filter and pause", () => {
  const store = createAppStore();
  const { feed, pauseFeed, filterFeed, listTimeRange } = store.getState();
  const choice = { show: "notes", node: undefined } as const;
  pauseFeed(7);
  filterFeed(choice);
  expect(store.getState().feed).toEqual({ choice, pausedAt: 7, timeRange: undefined });
  listTimeRange(RANGE);
  expect(store.getState().feed).toEqual({ ...feed, timeRange: RANGE });
});

it("a picture clears only its own hint", () => {
  const store = createAppStore();
  const { setHint } = store.getState();
  setHint("sequence", "n1 leads");
  setHint("timeline", undefined);
  expect(store.getState().hint?.text).toBe("n1 leads");
  setHint("sequence", undefined);
  expect(store.getState().hint).toBeUndefined();
});

it("a second notice stays for its full time", () => {
  vi.useFakeTimers();
  const store = createAppStore();
  for (const notice of ["Saved", "Copied"]) {
    store.getState().showNotice(notice);
    vi.advanceTimersByTime(3_000);
  }
  expect(store.getState().notice).toBe("Copied");
  vi.advanceTimersByTime(1_000);
  expect(store.getState().notice).toBeUndefined();
});

it("gives the replicated log's room to the panel only on request", () => {
  const { getState } = createAppStore();
  getState().fitPanelTo({ type: "recording", title: "A file" });
  getState().holdPanelBack(true);
  getState().suggestPanel();
  expect(getState().panelOpen).toBe(false);
  getState().setTab("nodes");
  getState().holdPanelBack(true);
  expect(getState().panelOpen).toBe(true);
});

it("opens the panel by itself only where that leaves the graph in place", () => {
  const { getState } = createAppStore();
  getState().setPanelRoom(false);
  getState().suggestPanel();
  expect(getState().panelOpen).toBe(false);
  getState().setPanelRoom(true);
  getState().suggestPanel();
  expect(getState().panelOpen).toBe(true);
});

it("opens a phone's sheet only on request, and gives a wide window its panel back", () => {
  const { getState } = createAppStore();
  getState().setPanelAway(true);
  getState().fitPanelTo({ type: "recording", title: "A file" });
  getState().suggestPanel();
  expect(getState().panelOpen).toBe(false);
  getState().setPanelAway(false);
  expect(getState().panelOpen).toBe(true);
  getState().setPanelAway(true);
  expect(getState().panelOpen).toBe(false);
  getState().setTab("nodes");
  expect(getState().panelOpen).toBe(true);
});
