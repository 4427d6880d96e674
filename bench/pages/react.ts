/** The lower limit for the page's start: React, the same socket, and a word for each node. */
import { createElement, useEffect, useState } from "react";
import { createRoot } from "react-dom/client";

/** Only a `state` has nodes, and a batch of messages has no `data`. */
interface Frame {
  readonly data?: { readonly nodes?: readonly { readonly uuid: string }[] };
}

window.bench = { frames: 0, drawn: 0, mainMs: 0 };

function Nodes() {
  const [uuids, setUuids] = useState<readonly string[]>([]);
  useEffect(() => {
    const socket = new WebSocket(new URL(location.href).searchParams.get("exporter") ?? "");
    socket.addEventListener("message", ({ data }: MessageEvent<string>) => {
      const nodes = (JSON.parse(data) as Frame).data?.nodes;
      if (nodes !== undefined) setUuids(nodes.map(({ uuid }) => uuid));
    });
    return () => socket.close();
  }, []);

  useEffect(() => {
    window.bench.drawn = uuids.length;
  }, [uuids]);
  return uuids.map((uuid) => createElement("p", { key: uuid }, uuid));
}

const stage = document.querySelector("#stage");
if (stage !== null) createRoot(stage).render(createElement(Nodes));
