import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";

const PAGE = "https://x.test/glass/?exporter=10.0.0.1%3A10100#lesson=election/votes";

/** A window with an address and a storage, as far as the choice asks for one. */
function fakeWindow(href: string, stored: Record<string, string> = {}) {
  const location = { href };
  return {
    location,
    localStorage: {
      getItem: (key: string) => stored[key] ?? null,
      setItem: (key: string, value: string) => {
        stored[key] = value;
      },
    },
    history: {
      replaceState: (_: unknown, __: string, to: string) => {
        location.href = to;
      },
    },
    setTimeout: (fire: () => void) => fire(),
    clearTimeout: () => undefined,
  };
}

async function loaded(href: string, stored?: Record<string, string>) {
  const window = fakeWindow(href, stored);
  vi.stubGlobal("window", window);
  return { window, ...(await import("./sequence-settings.ts")) };
}

beforeEach(() => void vi.resetModules());
afterEach(() => void vi.unstubAllGlobals());

describe("the settings of the sequence", () => {
  it("keep the proportional axis in the address; time runs across only there", async () => {
    const { sequenceSettings, setFolded, setOrientation } = await loaded(
      "http://page.test/?fold=off",
    );
    expect(sequenceSettings.getState().isFolded).toBe(false);
    setFolded(true);
    setOrientation("across");
    expect(sequenceSettings.getState()).toMatchObject({ isFolded: false, orientation: "across" });
    setFolded(true);
    expect(sequenceSettings.getState().orientation).toBe("down");
  });

  it("begin with the graph, which leaves the address as it is", async () => {
    const { sequenceSettings, setViewMode, window } = await loaded(PAGE);
    expect(sequenceSettings.getState()).toEqual({
      viewMode: "graph",
      searchText: "",
      isFolded: true,
      orientation: "down",
    });
    setViewMode("graph");
    expect(window.location.href).toBe(PAGE);
  });

  it("prefers a link to the stored view; a search alone opens the sequence", async () => {
    const linked = await loaded("https://x.test/?view=both", { "raftglass.diagram": "diagram" });
    expect(linked.sequenceSettings.getState().viewMode).toBe("both");
    vi.resetModules();
    const searched = await loaded("https://x.test/?find=kind%3Awrite+from%3Aa");
    expect(searched.sequenceSettings.getState()).toMatchObject({
      viewMode: "diagram",
      searchText: "kind:write from:a",
    });
  });

  it("gives a kind that a link of 0.7.0 names its present name", async () => {
    const find = encodeURIComponent('-kind:"request-vote granted=…" "a granted=…"');
    const searched = await loaded(`https://x.test/?find=${find}`);
    expect(searched.sequenceSettings.getState().searchText).toBe(
      '-kind:"request-vote …" "a granted=…"',
    );
  });

  it("remembers the view between visits, and ignores an invalid one", async () => {
    const stored = { "raftglass.diagram": "diagram" };
    expect((await loaded("https://x.test/", stored)).sequenceSettings.getState().viewMode).toBe(
      "diagram",
    );
    vi.resetModules();
    const broken = { "raftglass.diagram": "<script>" };
    expect(
      (await loaded("https://x.test/?view=all", broken)).sequenceSettings.getState().viewMode,
    ).toBe("graph");
  });

  it("goes into the address beside what stands there, and out of it again", async () => {
    const { setViewMode, setSearchText, window } = await loaded(PAGE);
    setViewMode("both");
    setSearchText("-kind:heartbeat");
    const { searchParams, hash } = new URL(window.location.href);

    expect(Object.fromEntries(searchParams)).toEqual({
      exporter: "10.0.0.1:10100",
      view: "both",
      find: "-kind:heartbeat",
    });

    expect(hash).toBe("#lesson=election/votes");
    setViewMode("graph");
    setSearchText("  ");
    expect(window.location.href).toBe(PAGE);
  });
});
