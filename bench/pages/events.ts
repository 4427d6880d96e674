/** The peer, live: force-graph shows what an exporter sends, a particle for each event. */
import type { ForceLink } from "d3-force";
import ForceGraph from "force-graph";
import { FLIGHT_MS } from "./scene.ts";

interface Ends {
  readonly source: string;
  readonly target: string;
}

interface ExporterMessage {
  readonly type: string;
  readonly data: Ends & {
    readonly nodes?: readonly { readonly uuid: string; readonly commonName: string }[];
    readonly event?: Ends;
  };
}

/** As ours is: the nodes are a ring that does not move. */
const RING = 280;

const parameters = new URL(location.href).searchParams;
/** This node starts in the middle of the stage and can be dragged; forces move the others. */
const dragged = parameters.get("dragged");

const stage = document.querySelector<HTMLElement>("#stage");
window.bench = { frames: 0, drawn: 0, mainMs: 0 };
if (stage !== null) {
  const graph = new ForceGraph(stage)
    .width(innerWidth)
    .height(innerHeight)
    .backgroundColor("#15171c")
    // Pointer handling costs a second, hidden canvas, so it is on only where it is needed.
    .enablePointerInteraction(dragged !== null)
    .onNodeDrag(() => {
      stage.dataset["dragged"] = "yes";
    })
    .cooldownTicks(dragged === null ? 0 : Infinity)
    .nodeRelSize(22)
    .nodeColor(() => "#5ab4e8")
    .linkColor(() => "#8f98a855")
    .linkDirectionalParticleWidth(8)
    .linkDirectionalParticleColor(() => "#4fa8ff")
    // A share of the way per frame: as long in flight as ours.
    .linkDirectionalParticleSpeed(1 / (FLIGHT_MS / 16.7))
    .onRenderFramePost(() => {
      window.bench.frames += 1;
    })
    .zoom(1, 0)
    .centerAt(0, 0, 0);

  (graph.d3Force("link") as ForceLink<object, Ends> | undefined)?.distance(RING);
  const links = new Map<string, Ends>();

  const setNodes = (nodes: NonNullable<ExporterMessage["data"]["nodes"]>): void => {
    const placed = nodes.map(({ uuid, commonName }, index) => {
      const angle = (index / nodes.length) * 2 * Math.PI;
      const [x, y] = uuid === dragged ? [0, 0] : [RING * Math.sin(angle), RING * Math.cos(angle)];
      const isFixed = dragged === null || uuid === dragged;
      return { id: uuid, name: commonName, x, y, ...(isFixed && { fx: x, fy: y }) };
    });
    for (const { uuid: source } of nodes) {
      for (const { uuid: target } of nodes) {
        if (source !== target) links.set(`${source} ${target}`, { source, target });
      }
    }

    graph.graphData({ nodes: placed, links: [...links.values()] });
  };

  const socket = new WebSocket(parameters.get("exporter") ?? "");
  socket.addEventListener("message", ({ data }: MessageEvent<string>) => {
    const message = JSON.parse(data) as ExporterMessage;
    window.bench.drawn += 1;
    if (message.type === "state" && links.size === 0) {
      setNodes(message.data.nodes ?? []);
    } else if (message.type === "event") {
      const { source, target } = message.data.event ?? message.data;
      const link = links.get(`${source} ${target}`);
      if (link !== undefined) graph.emitParticle(link);
    }
  });
}
