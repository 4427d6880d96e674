import { expect, it } from "vitest";
import { type LiveLinkFacts, liveLinksOf } from "./live-link.ts";

const LOCAL = "http://127.0.0.1:10101/";
const LAN = "http://192.168.1.7:10101/";
const RELAY = { exporter: "ws://127.0.0.1:10100/?relay", isOwn: true };
const through = (isOnlyWay: boolean) => [{ path: "through/1/host", isOnlyWay }];

function linksOf(facts: Partial<LiveLinkFacts>) {
  return liveLinksOf({ page: LOCAL, server: {}, named: undefined, token: "t", ...facts });
}

it.each<[string, Partial<LiveLinkFacts>, string[]]>([
  ["a relay on loopback", { server: RELAY }, []],
  ["a relay with --host", { server: { ...RELAY, pages: [LAN] } }, [`${LAN}?token=t`]],
  ["--no-token", { server: { ...RELAY, pages: [LAN] }, token: undefined }, [LAN]],
  [
    "a relay behind a proxy",
    {
      page: "https://class.example/raft/?projector=wait#lesson=election",
      server: { exporter: "wss://class.example/raft/stream", isOwn: true },
    },
    ["https://class.example/raft/?token=t"],
  ],
  ["a proxy for the page alone", { page: "https://class.example/", server: RELAY }, []],
  [
    "a page that was opened by a name",
    {
      page: "http://lab:10101/",
      server: { exporter: "ws://lab:10100", isOwn: true, pages: [LAN] },
    },
    ["http://lab:10101/?token=t", `${LAN}?token=t`],
  ],
  [
    "an exporter on the teacher's loopback",
    { server: { exporter: "ws://127.0.0.1:7000", through: through(false), pages: [LAN] } },
    [],
  ],
  [
    "the same, if its stream is passed on",
    { server: { exporter: "ws://127.0.0.1:7000", through: through(true), pages: [LAN] } },
    [`${LAN}?token=t`],
  ],
  [
    "a typed exporter on loopback",
    { server: { ...RELAY, pages: [LAN] }, named: ["ws://localhost:7000/"] },
    [],
  ],
  [
    "a static page",
    { page: "http://site.example/", named: ["ws://lab:10100/?token=r"], token: undefined },
    ["http://site.example/?exporter=ws%3A%2F%2Flab%3A10100%2F%3Ftoken%3Dr"],
  ],
])("gives others the links of %s", (_, facts, links) => {
  expect(linksOf(facts).forOthers).toEqual(links);
});

it("has a link for this machine, without the teacher's view", () => {
  expect(linksOf({ page: `${LOCAL}?projector`, server: RELAY }).own).toBe(`${LOCAL}?token=t`);
});
