/** What the running graph stresses, and what it leaves out: old leaders, refusals and step-downs. */
import { describe, expect, it, vi } from "vitest";
import { drawnPage } from "#tests/support/app/drawn-page.ts";
import { watch } from "#tests/support/app/watched-cluster.ts";
import { textsOf } from "#tests/support/core/picture-fixture.ts";
import { nodeLabelOf, paintGlyph, paintLabel } from "#viewer/app/paint/index.ts";
import { svgFile } from "#viewer/core/picture/pen/svg-pen.ts";
import { NODE_FLAG, type Scene } from "#viewer/core/picture/scene/index.ts";
import { GOLD, PALETTES } from "#viewer/core/picture/theme/index.ts";
import type { Replay } from "#workbench/core/history/tell/election-replay/index.ts";
import { marksInView } from "#workbench/app/graph/legend/steady-entries.ts";
import { momentOf } from "#workbench/app/graph/moment.ts";
import { createImageComposer } from "#workbench/app/share/image-scene.ts";
import { sharedHistory } from "#workbench/app/store/shared-history.ts";

const FILE = { size: { width: 200, height: 200 }, background: "", title: "", description: "" };

const paleOf = ({ nodes }: Scene): string =>
  nodes.name.filter((_, i) => nodes.flags[i]! & NODE_FLAG.outdated).join();

function imageOf({ page, drawn }: ReturnType<typeof watch>): Scene {
  const composer = createImageComposer(() => drawn.staged.layout);
  return composer.compose(page.store.getState(), "light")!.scene;
}

describe("of two leaders", () => {
  it.each([
    [1, 2, "a"],
    [2, 1, "b"],
    [2, 2, ""],
    [undefined, 2, ""],
    [undefined, undefined, ""],
  ])("in terms %s and %s, the pale one is “%s”", (first, second, pale) => {
    const { become, film, look } = watch({ first: { term: first } });
    become("b", "leader", { term: second });
    film(1_500, () => "");
    const { scene, roleOf } = look();
    expect([roleOf("a"), roleOf("b"), paleOf(scene)]).toEqual(["leader", "leader", pale]);
  });

  it("the old one is gold again when the other is down", () => {
    const { become, film } = watch({ first: { term: 1 } });
    become("b", "leader", { term: 2 });
    become("b", "inactive", { term: 2 });
    expect(film(1_500, ({ scene }) => paleOf(scene) || "none").at(-1)).toBe("none");
  });

  it("the old one stays gold in a replay in which the clicker may ask about it", () => {
    const { page, become, film, look } = watch({ first: { term: 1 } });
    become("b", "leader", { term: 2 });
    film(1_500, () => "");
    const { cluster, at } = look().picture;
    const step = {
      kind: "role",
      at,
      cluster,
      changes: [],
      messages: [],
      requests: [],
      tallies: [],
    };
    const replay = { type: "election", steps: [step] } as unknown as Replay;
    page.store.getState().startSlowMotion({ replay, step: 0, isPlaying: false });

    const pale = [false, true].map((hasClicker) =>
      paleOf(drawnPage(page.store, hasClicker).frame().scene),
    );
    expect(pale).toEqual(["a", ""]);
  });

  it.each(["light", "dark"] as const)("the old one differs only in its fill, %s", (theme) => {
    const palette = PALETTES[theme];
    const [real, old] = [0, NODE_FLAG.outdated].map((flags) =>
      svgFile(FILE, (pen) =>
        paintGlyph(pen, { status: "leader", flags, radius: 30, palette, greyed: false }),
      ),
    );
    expect(old).toBe(real?.replace(`fill="${GOLD}"`, `fill="${palette.paleGold}"`));
    expect(old).not.toBe(real);
  });
});

it("a term's chip looks the same whether or not the members agree", () => {
  const { become, film } = watch({ first: { term: 1 } });
  const paintC = ({ scene }: { scene: Scene }): string => {
    const label = scene.labels.find(({ name }) => name === "c")!;
    return svgFile(FILE, (pen) => paintLabel(pen, nodeLabelOf(scene, label)));
  };
  const calm = film(100, paintC);
  become("b", "follower", { term: 2 });
  expect(film(1_000, paintC)).toEqual(calm);
});

describe("a refusal", () => {
  /** c refuses b, which wins all the same. Returns where the word is written, at any time. */
  function refuse(showsBallots: boolean, payload: object = {}) {
    const cluster = watch({ first: { term: 1 } });
    const { page, become, say, film } = cluster;
    page.store.getState().setShowsBallots(showsBallots);
    become("a", "inactive");
    film(1_500, () => "");
    become("b", "candidate", { term: 2 });
    for (const voter of "cde") say("b", voter, "request-vote", { term: 2, ...payload });
    for (const voter of "cde") {
      say(voter, "b", "request-vote-reply", { term: 2, granted: voter !== "c", ...payload });
    }
    become("b", "leader", { term: 2 });

    const places = film(3_000, ({ scene, picture }) => {
      const { drawn } = marksInView(page.store.getState(), picture.at, scene);
      return [
        textsOf(scene).includes("refused") ? "pill" : "",
        drawn.some(({ text }) => text === "refused") ? "legend" : "",
        scene.labels.some(({ detail }) => detail === "refused") ? "name" : "",
      ].join(" ");
    });
    return { ...cluster, places: new Set(places.join(" ").split(" ").filter(Boolean)) };
  }

  it("is written out only where no table tells it", () => {
    expect(refuse(false).places).toEqual(new Set(["pill", "legend", "name"]));
    expect(refuse(true).places).toEqual(new Set());
  });

  it("of a pre-vote keeps its pill, since the table has none", () => {
    expect(refuse(true, { preVote: true }).places).toContain("pill");
  });

  it("comes back when the table goes, and nothing moves", () => {
    const { page, look } = refuse(true);
    const read = () => look().scene.labels.map(({ name, x, y, size }) => [name, x, y, size]);
    const before = read();
    page.store.getState().setShowsBallots(false);
    const { scene, backdropChanged } = look();
    expect(backdropChanged).toBe(true);
    expect(scene.labels.find(({ name }) => name === "c")?.detail).toBe("refused");
    expect(read()).toEqual(before);
  });

  it("stays only in an image without the table", () => {
    const watched = refuse(true);
    const details = () => imageOf(watched).labels.map(({ detail }) => detail);
    expect(details()).not.toContain("refused");
    watched.page.store.getState().setShowsBallots(false);
    expect(details()).toContain("refused");
  });
});

describe("the message that makes a leader step down", () => {
  const WORDS = "Term 2 is newer than 1";

  function depose() {
    const cluster = watch({ first: { term: 1 } });
    const { become, say, film } = cluster;
    become("b", "candidate", { term: 2 });
    for (const voter of "acde") say("b", voter, "request-vote", { term: 2 });
    become("a", "follower", { term: 2 });
    say("c", "d", "write-request");
    film(1_500, () => "");
    return cluster;
  }

  function stressedIn({ arrows, plates, nodes }: Scene): string {
    const thick = arrows.filter(({ width }) => width > 2);
    return [
      ...thick.map(({ from, to }) => `${nodes.name[from]} to ${nodes.name[to]}`),
      ...plates.filter(({ isOnNode }) => !isOnNode).map(({ text }) => text),
    ].join(", ");
  }

  it("is alone thick and in words: running, paused and in an image", () => {
    const cluster = depose();
    expect(stressedIn(cluster.look().scene)).toBe(`b to a, ${WORDS}`);
    expect(stressedIn(imageOf(cluster))).toBe(`b to a, ${WORDS}`);
    Object.assign(cluster.page.live, { isPaused: () => true });
    expect(stressedIn(cluster.look().scene)).toBe(`b to a, ${WORDS}`);
  });

  it("goes by itself, and wakes the graph for that", () => {
    const { look, pass, now } = depose();
    const dueAt = look().picture.votes!.nextAt;
    expect(dueAt - now()).toBeLessThan(4_000);
    pass(4_000);
    expect(textsOf(look().scene)).not.toContain(WORDS);
  });

  it("is not looked for in a calm cluster", () => {
    const { page, beat, pass, look } = watch({ first: { term: 1 } });
    for (let count = 0; count < 40; count += 1) {
      beat("a");
      pass(500);
    }
    look();

    const read = vi.spyOn(sharedHistory(page.live), "read");
    momentOf(page.store.getState());
    expect(read).not.toHaveBeenCalled();
  });
});
