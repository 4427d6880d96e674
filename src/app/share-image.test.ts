import { expect, it } from "vitest";
import { distance } from "../core/base/index.ts";
import { encode } from "../core/stream/protocol/index.ts";
import { createLayout } from "../core/picture/layout/index.ts";
import { startLiveApp } from "../../testing/app/app-fixture.ts";
import { captionOf, createImageComposer, graphSvg } from "./share/files/index.ts";

const NODES = ["a", "b", "c", "d", "e"].map((uuid) => ({ uuid, commonName: `node-${uuid}` }));

function liveView() {
  const page = startLiveApp();
  page.environment.socket.send(encode({ type: "state", nodes: NODES }));
  page.environment.pass(300);
  const request = { type: "event", source: "a", target: "b", details: "request-vote" } as const;
  page.environment.socket.send(encode(request));
  page.environment.pass(50);
  page.app.actions.setTimeFormat("utc");
  return page.view();
}

it("an image is filled by the cluster, and names all nodes", () => {
  const view = liveView();
  const scene = createImageComposer(() => undefined).compose(view, "light")?.scene;
  if (scene === undefined) throw new Error("nothing is composed");
  const { nodes } = scene;
  const ys = nodes.y.subarray(0, nodes.count);
  const { height } = scene.size;
  expect(Math.min(...ys)).toBeGreaterThan(0);
  expect(Math.max(...ys)).toBeLessThan(height);
  expect(Math.max(...ys) - Math.min(...ys)).toBeGreaterThan(height * 0.45);
  const svg = graphSvg(scene, view, "A title");
  for (const { commonName } of NODES) expect(svg).toContain(`>${commonName}</text>`);
});

it("shows nodes where the viewer has put them on the page", () => {
  const view = liveView();
  const layout = createLayout();
  layout.sync(view.cluster);
  const composer = createImageComposer(() => layout);
  const placeOf = (uuid: string) => {
    const nodes = composer.compose(view, "light")?.scene.nodes;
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
  const view = liveView();
  const scene = createImageComposer(() => undefined).compose(view, "light")?.scene;
  expect(captionOf(view, "A title", scene)).toEqual({
    roles: ["leader", "unknown"],
    title: "A title",
    state: "node-a leads",
    details: expect.stringMatching(/^\d\d:\d\d:\d\d UTC · 127\.0\.0\.1:10100$/) as string,
    kinds: ["request-vote"],
  });
  // Not twice.
  expect(captionOf(view, "At last node-a leads", scene).state).toBeUndefined();
});
