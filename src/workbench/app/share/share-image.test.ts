import { expect, it } from "vitest";
import { distance } from "#viewer/core/base/index.ts";
import { offsetAcross } from "#viewer/core/picture/scene/divided-paths.ts";
import { encode } from "#viewer/core/protocol/index.ts";
import { createLayout } from "#viewer/core/picture/layout/index.ts";
import { termColor } from "#viewer/core/picture/theme/index.ts";
import { startLiveApp } from "#tests/support/app/app-fixture.ts";
import { watchDemo } from "#tests/support/app/demo-fixture.ts";
import { simulatedPage } from "#tests/support/app/split-fixture.ts";
import { LOST_AT, pointOn } from "#viewer/core/picture/arrows/index.ts";
import { replayOf, sessionElections } from "../slow-motion/index.ts";
import type { AppState } from "../store/index.ts";
import { captionOf } from "./caption.ts";
import { createImageComposer } from "./image-scene.ts";
import { graphSvg } from "./image-file.ts";

const NODES = ["a", "b", "c", "d", "e"].map((uuid) => ({ uuid, commonName: `node-${uuid}` }));

function liveView() {
  const page = startLiveApp();
  page.environment.socket.send(encode({ type: "state", nodes: NODES }));
  page.environment.pass(300);
  const request = { type: "event", source: "a", target: "b", details: "request-vote" } as const;
  page.environment.socket.send(encode(request));
  page.environment.pass(50);
  page.app.actions.setTimeFormat("utc");
  return page.state();
}

it("an image is filled by the cluster, and names all nodes", () => {
  const state = liveView();
  const scene = createImageComposer(() => undefined).compose(state, "light")?.scene;
  if (scene === undefined) throw new Error("nothing is composed");

  const { nodes } = scene;
  const ys = nodes.y.subarray(0, nodes.count);
  const { height } = scene.size;
  expect(Math.min(...ys)).toBeGreaterThan(0);
  expect(Math.max(...ys)).toBeLessThan(height);
  expect(Math.max(...ys) - Math.min(...ys)).toBeGreaterThan(height * 0.45);
  const svg = graphSvg(scene, state, "A title");
  for (const { commonName } of NODES) expect(svg).toContain(`>${commonName}</text>`);
});

it("its log names the sign of an entry that is on its way, while there is one", () => {
  const { app, environment } = watchDemo(5, 1);
  app.actions.setTimeFormat("utc");
  const composer = createImageComposer(() => undefined);
  const seen = new Set<string>();
  for (let waited = 0; waited < 20_000 && seen.size < 2; waited += 100) {
    environment.pass(100);
    const state = app.store.getState();
    const scene = composer.compose(state, "light")?.scene;
    const log = scene ? graphSvg(scene, state, "").split("replicated-log")[1] : undefined;
    if (log) seen.add(`${log.includes('width="12" height="12"')} ${log.includes(">on its way<")}`);
  }
  expect([...seen].toSorted()).toEqual(["false false", "true true"]);
});

it("a term that has borrowed a colour has it in the image's graph and log", () => {
  const { app, environment, state } = startLiveApp();
  const raft = { term: 9, commitIndex: 2, lastLogIndex: 2, lastLogTerm: 9, logTerms: "1:1 2:9" };
  const nodes = NODES.map((node) => ({ ...node, state: "follower", raft }));
  environment.socket.send(encode({ type: "state", nodes }));
  environment.pass(300);
  app.actions.setTimeFormat("utc");

  const scene = createImageComposer(() => undefined).compose(state(), "light")?.scene;
  const parts = scene ? graphSvg(scene, state(), "").split("replicated-log") : [];
  const shown = parts.map((svg) => [1, 2].filter((term) => svg.includes(termColor(term))));
  expect(shown).toEqual([[2], [1, 2]]);
});

it("shows nodes where the viewer has put them on the page", () => {
  const state = liveView();
  const layout = createLayout();
  layout.sync(state.cluster);
  const composer = createImageComposer(() => layout);

  const placeOf = (uuid: string) => {
    const nodes = composer.compose(state, "light")?.scene.nodes;
    const index = nodes?.name.indexOf(`node-${uuid}`) ?? -1;
    return { x: nodes?.x[index] ?? Number.NaN, y: nodes?.y[index] ?? Number.NaN };
  };

  layout.resize({ width: 390, height: 400 });
  const before = placeOf("c");
  layout.pin("a", layout.positionOf("c") ?? before);
  expect(distance(placeOf("a"), before)).toBeLessThan(25);
  expect(distance(placeOf("a"), placeOf("c"))).toBeGreaterThan(100);
});

it("its caption says when and where it was, what it shows, and the kinds in view", () => {
  const state = liveView();
  const scene = createImageComposer(() => undefined).compose(state, "light")?.scene;

  expect(captionOf(state, "A title", scene)).toEqual({
    title: "A title",
    state: "node-a leads",
    details: expect.stringMatching(/^\d\d:\d\d:\d\d UTC · 127\.0\.0\.1:10100$/) as string,
    legend: [
      { type: "kind", kind: "request-vote", text: "request-vote" },
      { type: "sign", sign: "traffic", text: "more traffic" },
    ],
  });

  const unlabelled = captionOf(state, "", scene && { ...scene, labels: [] });
  expect(unlabelled.legend.slice(2)).toMatchObject([{ role: "leader" }, { role: "unknown" }]);

  // Not twice.
  expect(captionOf(state, "At last node-a leads", scene).state).toBeUndefined();
});

it("its legend leaves out a kind that is hidden", () => {
  const state = { ...liveView(), hiddenKinds: new Set(["request-vote"]) };
  expect(captionOf(state, "", sceneOf(state)).legend).not.toContainEqual(
    expect.objectContaining({ type: "kind" }),
  );
});

it("its legend explains the notch of a vote's ring, also outside slow motion", () => {
  const page = splitPage();
  // Alone, a server stands for election again and again.
  page.act({ type: "partition", groups: [[5], [1, 2, 3, 4]] });
  page.pass(14_000);
  const state = page.store.getState();
  expect(captionOf(state, "", sceneOf(state)).legend[0]?.text).toBe("votes; notch: majority");
});

function splitPage() {
  const page = simulatedPage();
  page.act({
    type: "partition",
    groups: [
      [1, 5],
      [2, 3, 4],
    ],
  });

  page.pass(14_000);
  return page;
}

function sceneOf(state: AppState) {
  const scene = createImageComposer(() => undefined).compose(state, "light")?.scene;
  if (scene === undefined) throw new Error("nothing is composed");
  return scene;
}

it("shows a split with its captions, and messages that are lost at the line", () => {
  const appState = splitPage().store.getState();
  const scene = sceneOf(appState);
  const captions = scene.divide?.captions.map(({ text }) => text);
  expect(captions).toEqual(["2 of 5 minority", "3 of 5 majority", "cut for 14 s"]);

  const crossing = scene.arrows.flatMap(({ from, to, state, curve }) => {
    const line = scene.divide?.lineBetween(from, to);
    return line === undefined
      ? []
      : `${state} ${Math.round(offsetAcross(scene, pointOn(curve, LOST_AT)) - line)}`;
  });

  expect(new Set(crossing)).toEqual(new Set(["lost -20", "lost 20"]));
  expect(captionOf(appState, "", scene).legend[0]?.text).toBe("lost");
  expect(graphSvg(scene, appState, "")).toMatch(/class="cut".*>minority<.*>cut for 14 s</s);
});

it("shows the step in slow motion, in colour, with the sides of that time", () => {
  const page = splitPage();
  page.act({ type: "heal" });
  page.pass(5_000);
  expect(sceneOf(page.store.getState()).divide).toBeUndefined();
  const present = page.store.getState();
  const election = sessionElections(page.live).at(-1);
  const replay = election && replayOf(page.live, election);
  if (replay === undefined) throw new Error("there was no election");

  const places = replay.steps.map(({ headline }, step) => {
    const state = { ...present, slowMotion: { replay, step, isPlaying: false }, greyed: true };
    const scene = sceneOf(state);
    expect([scene.greyed, scene.divide?.captions.at(-1)?.text]).toEqual([false, "cut"]);
    expect(captionOf(state, "", scene).state).toContain(headline);
    const listed = captionOf(state, "", scene).legend.map(({ text }) => text);
    const isGranted = replay.steps[step]?.messages.some(({ vote }) => vote === "granted");
    expect(listed.includes("granted")).toBe(isGranted);
    expect(listed.includes("votes; notch: majority")).toBe(scene.rings.size > 0);
    expect(listed).not.toContain("refused");

    return scene.nodes.x.join();
  });

  expect(new Set(places).size).toBe(1);
});
