import { expect, it } from "vitest";
import { streamOf } from "../../../../tests/support/exporter-stream.ts";
import { START } from "../../base/index.ts";
import { ExporterStream } from "./exporter-stream.ts";
import { MergedStream } from "./merged-stream.ts";

it("calls no list complete before it shows the members of the exporter that takes over", () => {
  let watched = new ExporterStream("ws://frozen/", START);
  const sent: unknown[] = [];
  const merged = new MergedStream(
    {
      watched: () => watched,
      sources: () => [watched],
      streams: () => [watched],
      isAwaited: () => false,
      onFrame: (_, messages) => sent.push(...messages),
    },
    START,
  );
  merged.reset(START);
  watched = streamOf("a:current|leader:1 b:unreachable");
  merged.abridge();
  merged.restate(START);
  expect(sent[0]).toHaveProperty("value.partial", true);
  expect(sent[1]).toHaveProperty("value.nodes.length", 2);
  expect(sent[1]).not.toHaveProperty("value.partial");
});
