/** The buttons that lead from a simulated exporter, or from the lessons, to another cluster. */
import { useEffect, useRef } from "react";
import { leadersOf } from "../../core/stream/cluster/index.ts";
import { keepInHistory, withSource } from "../browser/index.ts";
import type { Stage } from "../graph/stage/index.ts";
import { isDemo, sourceTitle } from "../header/source-items.ts";
import { Button, StatusGlyph } from "../parts/controls/index.ts";
import { addStyles } from "../parts/lazy/lazy-styles.ts";
import { usePage, useView } from "../parts/page/index.ts";
import type { View } from "../store/index.ts";
import { placeBeside } from "./beside-leader.ts";
import css from "./demo.css?inline";
import { demoText as text } from "./demo.text.ts";

addStyles(css);

/** How often the button checks whether its node has moved. */
const FOLLOW_MS = 100;

/** Beside a leader that was cut off, the one of the highest term counts. */
function leaderOf({ cluster }: View) {
  return leadersOf(cluster).toSorted((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0))[0];
}

/** The playground is a copy: nothing is sent to the exporter. */
function useOpenPlayground(onChosen?: () => void): (crashLeader: boolean) => void {
  const { view, actions } = usePage();
  return (crashLeader) => {
    const state = view.getState();
    const name = isDemo(state) && crashLeader ? (leaderOf(state)?.commonName ?? "") : undefined;
    const leader = name === undefined ? undefined : Number(/\d+$/.exec(name)?.[0] ?? 1);
    onChosen?.();
    keepInHistory();
    void actions.openPlayground({ leader, crashLeader });
  };
}

function Buttons({ onChosen }: { onChosen?: () => void }) {
  const open = useOpenPlayground(onChosen);
  return (
    <>
      <Button className="button" onClick={() => open(false)}>
        {text.tryIt}
      </Button>
      <Button className="button demo-crash" onClick={() => open(true)}>
        <StatusGlyph status="inactive" />
        {text.crash}
      </Button>
    </>
  );
}

/** In the header. On a phone it is a row above the graph, which has no room beside the leader. */
export function TryIt() {
  return (
    <div className="demo-try">
      <ExporterOffer />
      <Buttons />
    </div>
  );
}

/** The page's server found the exporters' usual port taken. */
function ExporterOffer() {
  const port = document.querySelector<HTMLMetaElement>(
    'meta[name="raftglass-offered-port"]',
  )?.content;
  const address = `${window.location.hostname}:${port}`;
  const isShown = useView(sourceTitle) === address;
  if (port === undefined || isShown) return null;
  // As a new visit, so that Back leads to the simulation.
  const watch = (): void =>
    window.location.assign(withSource(window.location.href, `ws://${address}/`, undefined));
  return (
    <Button className="button primary demo-watch" title={text.taken(address)} onClick={watch}>
      {text.watch(port)}
    </Button>
  );
}

/** At the head of the list of lessons. */
export function PlaygroundOffer({ onChosen }: { onChosen: () => void }) {
  return (
    <div className="demo-offer row">
      <Buttons onChosen={onChosen} />
      <p className="muted">{text.offer}</p>
    </div>
  );
}

/** On the stage, beside the leader. */
export function CrashLeader({ stage }: { stage: Stage }) {
  const open = useOpenPlayground();
  const uuid = useView((view) => leaderOf(view)?.uuid);
  const holder = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = holder.current;
    if (element === null || uuid === undefined) return undefined;
    let placedFor = "";
    const follow = (): void => {
      const at = stage.positionOf(uuid);
      const key = `${at?.x} ${at?.y} ${element.parentElement?.clientWidth}`;
      // Reading the scene draws a frame, so it is read only when the node has moved.
      const scene = key === placedFor ? undefined : stage.scene;
      const node = stage.layout?.indexOf(uuid);
      if (node === undefined || scene === undefined) return;
      placedFor = key;
      // The scene is smaller than the stage where the viewer has chosen larger text.
      const scale = (element.parentElement?.clientWidth ?? 0) / scene.size.width || 1;
      const size = { width: element.offsetWidth / scale, height: element.offsetHeight / scale };
      const { x, y } = placeBeside(scene, node, size);
      element.style.translate = `${Math.round(x * scale)}px ${Math.round(y * scale)}px`;
      element.dataset["placed"] = "";
    };
    const timer = window.setInterval(follow, FOLLOW_MS);
    return () => {
      window.clearInterval(timer);
      delete element.dataset["placed"];
    };
  }, [stage, uuid]);
  return (
    <div ref={holder} className="demo-beside">
      <Button className="button" onClick={() => open(true)}>
        <StatusGlyph status="inactive" />
        {text.crash}
      </Button>
    </div>
  );
}
