/** What the page makes of `add` and `delete` from an exporter without extensions. */
import { describe, expect, it } from "vitest";
import { shownIn } from "#tests/support/app/exporter-runs.ts";
import { plainExporter } from "#tests/support/app/told-sentences.ts";
import { nodeLabel } from "../ui/controls/index.ts";

describe.each([
  ["nobody", ["leader", "", "", "", ""]],
  ["the leader", ["current|leader", "", "", "", ""]],
  ["a follower", ["leader", "current|follower", "", "", ""]],
])("if %s is current", (_, states) => {
  function watch() {
    const all = plainExporter(states);
    const { store, eventLog } = all.page;
    const cluster = () => store.getState().cluster;

    return {
      ...all,
      cluster,
      isDrawn: (name: string) => cluster().nodes.has(`id-${name}`),
      cards: () => shownIn(all.page).cards.map(({ text }) => text),
      rows: () =>
        Array.from({ length: eventLog.next }, (__, seq) => eventLog.noteAt(seq))
          .flatMap((note) => (note?.type === "change" && note.sentence) || [])
          .slice(states.length),
    };
  }

  it("tells each change once, with the new majority", () => {
    const { change, pass, sentence } = watch();
    change("add", "f");
    pass(3_000);
    expect(sentence()).toBe("f joined the cluster. A majority is now 4 of 6.");
    change("delete", "e");
    pass(3_000);
    expect(sentence()).toBe("e left the cluster. A majority is now 3 of 5.");
    change("delete", "a");
    pass(2_000);
    expect(sentence()).toMatch(
      /^No leader[^.]*\. a left the cluster\. A majority is now 3 of 4\.$/,
    );
    change("update", "c", "candidate");
    pass(500);
    expect(sentence()?.match(/left/g)).toHaveLength(1);
    change("update", "c", "leader");
    pass(3_000);
    expect(sentence()).toMatch(/^c was .*, after a left the cluster\. A majority is now 3 of 4\.$/);
  });

  it("keeps a change that nobody had the time to read", () => {
    const { change, pass, sentence } = watch();
    change("add", "f");
    pass(500);
    change("add", "g");
    change("delete", "e");
    pass(5_000);
    expect(sentence()).toBe(
      "f and g joined the cluster. e left the cluster. A majority is now 4 of 6.",
    );
  });

  it.each([
    ["delete d,add d,delete e", "d joined the cluster. e left the cluster."],
    ["add f,delete f,add g", "f left the cluster. g joined the cluster."],
  ])("tells only each member's last change: %s", (changes, says) => {
    const { change, pass, sentence } = watch();
    for (const [action = "", name = ""] of changes.split(",").map((each) => each.split(" "))) {
      change(action, name);
      pass(1_000);
    }
    expect(sentence()?.split(" A majority")[0]).toBe(says);
  });

  it("tells a join before a later failure, and not again after it", () => {
    const { change, pass, sentence } = watch();
    change("add", "f");
    pass(1_000);
    change("update", "a", "inactive");
    pass(1_000);
    expect(sentence()).toMatch(/^f joined the cluster\. No leader/);
    pass(1_000);
    expect(sentence()).not.toContain("joined");
    change("update", "a", "leader");
    pass(1_000);
    expect(sentence()).not.toContain("joined");
  });

  it("gives a join and a new name a row, even if an event came first", () => {
    const { change, event, pass, rows, cards } = watch();
    event("a", "f", "heartbeat");
    change("add", "f");
    pass(100);
    change("add", "f");
    change("update", "c", "follower", { commonName: "z" });
    pass(100);
    expect(rows().slice(1)).toEqual(["f joined the cluster as follower", "c is now called z"]);
    expect(cards()).toEqual(["f added: f joined the cluster."]);
  });

  it.each([100, 3_000])("isn't misled by messages %i ms after a delete", (ms) => {
    const { change, event, pass, isDrawn, cards, rows, cluster } = watch();
    change("delete", "e");
    pass(ms);
    event("a", "e", "heartbeat");
    event("e", "a", "heartbeat-reply");
    event("e", "a", "heartbeat-reply");
    change("update", "e", "inactive");
    pass(5_000);
    expect(isDrawn("e")).toBe(false);
    expect(rows()).toEqual(["e left the cluster"]);
    expect(cards()).toEqual(["e removed: e left the cluster."]);
    expect(nodeLabel(cluster(), "id-e")).toBe("e");
  });

  it("draws a deleted node while it keeps sending, and counts it only once it is added", () => {
    const { change, event, pass, isDrawn, rows, cluster } = watch();
    change("delete", "e");

    for (let sent = 0; sent < 5; sent += 1) {
      event("e", "a", "heartbeat-reply");
      pass(3_000);
      expect(isDrawn("e")).toBe(sent > 0);
    }

    expect(cluster().counts.voters).toBe(4);
    pass(7_100);
    expect(isDrawn("e")).toBe(false);
    expect(rows()).toEqual(["e left the cluster", "e was removed, but still sends"]);
    change("add", "e", "inactive");
    pass(100);
    expect(cluster().counts.voters).toBe(5);
  });
});

it("takes the first adds after an empty state for the list, and claims no majority", () => {
  const { change, pass, sentence } = plainExporter([]);
  change("add", "a", "leader");
  pass(100);
  change("add", "b");
  pass(2_000);
  expect(sentence()).not.toContain("joined");
  change("add", "c");
  pass(100);
  expect(sentence()).toMatch(/c joined the cluster\.$/);
});
