import { describe, expect, it } from "vitest";
import { type PageVisit, decideVisit } from "./index.ts";

const OWN = "http://127.0.0.1:10101";
const SERVED = "ws://127.0.0.1:10100";
const FAR = "ws://raft.example:10100/";

/** A page of our own server, typed into the address line. */
const TYPED: PageVisit = {
  requestedExporter: undefined,
  servedExporter: SERVED,
  fetchSite: "none",
  referrer: "",
  ownOrigin: OWN,
  recent: [],
  approvedUrl: undefined,
  isFramed: false,
};
/** The same page from a server that tells nothing. */
const STATIC: PageVisit = {
  ...TYPED,
  servedExporter: undefined,
  fetchSite: undefined,
  ownOrigin: "https://pages.example",
};

describe("a page that is opened", () => {
  it.each<[string, Partial<PageVisit>, string, string | undefined]>([
    ["shows what its server shows", {}, "connect", "ws://127.0.0.1:10100/"],
    ["takes no wish for none", { requestedExporter: "  " }, "connect", "ws://127.0.0.1:10100/"],
    ["waits without a server's exporter", { servedExporter: undefined }, "wait", undefined],
    ["waits when the server's is unusable", { servedExporter: "http://x" }, "wait", undefined],
    ["asks for a host never opened before", { requestedExporter: "raft.example" }, "ask", FAR],
    ["connects to one opened before", { requestedExporter: FAR, recent: [FAR] }, "connect", FAR],
    [
      "connects to the viewer's own machine",
      { requestedExporter: "localhost:7" },
      "connect",
      "ws://localhost:7/",
    ],
    [
      "connects to what its server shows, from wherever it was opened",
      {
        requestedExporter: "127.0.0.1",
        fetchSite: "cross-site",
        referrer: "https://evil.example/",
      },
      "connect",
      "ws://127.0.0.1:10100/",
    ],
    [
      "asks when a link from another site wants this machine",
      { requestedExporter: "localhost:7", fetchSite: "cross-site" },
      "ask",
      "ws://localhost:7/",
    ],
    [
      "asks when another site wants a host opened before",
      { requestedExporter: FAR, recent: [FAR], fetchSite: "same-site" },
      "ask",
      FAR,
    ],
    [
      "does not ask when its own page links to one opened before",
      { requestedExporter: FAR, recent: [FAR], fetchSite: "same-origin", referrer: `${OWN}/` },
      "connect",
      FAR,
    ],
    [
      "asks inside another page, even for what its server shows",
      { isFramed: true },
      "ask",
      "ws://127.0.0.1:10100/",
    ],
    [
      "waits inside another page for nothing",
      { servedExporter: undefined, isFramed: true },
      "wait",
      undefined,
    ],
    [
      "does not ask again when it is reloaded in the same tab",
      { requestedExporter: FAR, fetchSite: "cross-site", approvedUrl: FAR },
      "connect",
      FAR,
    ],
  ])("%s", (_, given, type, url) => {
    expect(decideVisit({ ...TYPED, ...given })).toEqual(
      url === undefined ? { type } : { type, url },
    );
  });

  it.each<[string, Partial<PageVisit>, string]>([
    ["a link from elsewhere asks", { referrer: "https://chat.example/room" }, "ask"],
    ["a referrer that is no address counts as elsewhere", { referrer: "android-app://x y" }, "ask"],
    ["a reload of one's own connects", { referrer: "https://pages.example/" }, "connect"],
    ["typed, or by a link that hides its page, it asks", {}, "ask"],
    ["so it does for the viewer's own machine", { requestedExporter: "localhost:7" }, "ask"],
    ["what this tab has agreed to connects", { approvedUrl: FAR }, "connect"],
    ["what this tab has agreed to is no leave for another", { approvedUrl: "ws://x:1/" }, "ask"],
    ["inside another page it asks all the same", { approvedUrl: FAR, isFramed: true }, "ask"],
  ])("on a server that tells nothing: %s", (_, given, type) => {
    expect(decideVisit({ ...STATIC, requestedExporter: FAR, recent: [FAR], ...given }).type).toBe(
      type,
    );
  });

  it.each(["http://raft.example", "a b", "x".repeat(3_000), "ws://u:p@h/", "host:99999"])(
    "says a sentence about what can't be used: %.30s",
    (requestedExporter) => {
      const decision = decideVisit({ ...TYPED, requestedExporter });
      expect(decision.type).toBe("wait");
      expect("errorMessage" in decision && decision.errorMessage).toMatch(/\.$/);
    },
  );
});
