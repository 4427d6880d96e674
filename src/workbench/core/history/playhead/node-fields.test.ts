/** Follows every plain field of a node from the wire to the present, the past and a snapshot. */
import { describe, expect, it } from "vitest";
import { instant } from "#viewer/core/base/index.ts";
import { markStale, snapshotFrame } from "#viewer/core/cluster/index.ts";
import { Journal } from "../../stream/journal/index.ts";
import { StreamState } from "../../stream/stream-state/index.ts";
import { decode } from "#viewer/core/protocol/index.ts";
import { NODE_FIELD_TYPES } from "#viewer/core/protocol/node-fields.ts";
import { PastStreamState } from "./past-stream-state.ts";

const VALUES = { string: ["first", "second"], number: [1.5, 0], boolean: [true, false] };

function update(fields: object): string {
  return JSON.stringify({
    type: "nodechange",
    data: { action: "update", node: { uuid: "a", ...fields } },
  });
}

/** Receives one frame per millisecond, starting at 0. */
function receive(...frames: string[]): Journal {
  const journal = new Journal(new StreamState());
  for (const [at, wire] of frames.entries()) {
    const decoded = decode(wire);
    for (const one of decoded) journal.streamState.apply(one, instant(at));
    journal.addFrame(instant(at), wire.length, 0, decoded);
  }
  return journal;
}

describe.each(Object.entries(NODE_FIELD_TYPES))("the field %s", (name, type) => {
  const [first, second] = VALUES[type];
  const journal = receive(update({ [name]: first }), update({ [name]: second }), update({}));
  const { cluster } = journal.streamState;

  it("can change alone, and keeps its value when a report omits it", () => {
    expect(cluster.nodes.get("a")).toHaveProperty(name, second);
  });

  it("has its earlier values in the past", () => {
    const past = new PastStreamState(journal);
    expect(past.at(instant(1)).cluster.nodes.get("a")).toHaveProperty(name, second);
    expect(past.at(instant(0)).cluster.nodes.get("a")).toHaveProperty(name, first);
  });

  it("is in the snapshots of relays and recordings, even after a reconnect", () => {
    for (const known of [cluster, markStale(cluster)]) {
      expect(receive(snapshotFrame(known)).streamState.cluster.nodes.get("a")).toHaveProperty(
        name,
        second,
      );
    }
  });

  it.each(["[]", "1e999"])("is refused if it is %s", (json) => {
    const [message, error] = decode(update({ [name]: null }).replace("null", json));
    expect(message).toHaveProperty("value.node", { uuid: "a" });
    expect(error).toHaveProperty("error.reason", "wrong-shape");
  });
});
