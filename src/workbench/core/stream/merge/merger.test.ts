import { expect, it } from "vitest";
import { reportsOf } from "#tests/support/exporter-stream.ts";
import { START } from "#viewer/core/base/index.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { type LinkHandlers, Merger } from "./index.ts";

const VIEWS = {
  "ws://a/": "a:current|leader b:unreachable c:follower",
  "ws://b/": "a:unreachable b:current|follower c:unreachable",
  "ws://c/": "a:leader b:unreachable c:current|follower",
};

it("fails over to an exporter that hears a majority, and only then to one that is cut off", () => {
  const links = new Map<string, LinkHandlers>();
  const merger = new Merger("ws://a/", {
    now: () => START,
    timer: () => () => {},
    onFrame: () => {},
    connect(url, link) {
      links.set(url, link);
      return () => {};
    },
  });

  merger.setExporters(Object.keys(VIEWS), Object.keys(VIEWS));
  for (const [url, members] of Object.entries(VIEWS)) {
    const wire = encode({ type: "state", nodes: reportsOf(members) });
    links.get(url)?.onOpen();
    links.get(url)?.onFrame({ at: START, wire });
  }

  links.get("ws://a/")?.onLost();
  expect(merger.watched).toBe("ws://c/");
  links.get("ws://c/")?.onLost();
  expect(merger.watched).toBe("ws://b/");
});
