/** The buttons that lead from a simulated exporter to another cluster. */
import { leadersOf } from "../../core/stream/cluster/index.ts";
import { isDemo, sourceTitle } from "../store/session-title.ts";
import { Button, StatusGlyph } from "../ui/controls/index.ts";
import { useActions, usePage, useAppStore } from "../ui/page/index.ts";
import type { AppState } from "../store/index.ts";
import { demoText as text } from "./demo.text.ts";

/** Beside a leader that was cut off, the one of the highest term counts. */
function leaderOf({ cluster }: AppState) {
  return leadersOf(cluster).toSorted((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0))[0];
}

/** Opens the playground as a copy, with the leader crashed: nothing is sent to the exporter. */
export function CrashLeader() {
  const { store, actions } = usePage();
  if (!useAppStore((state) => isDemo(state) && !state.stageOnly)) return null;
  const crash = (): void => {
    const leader = Number(/\d+$/.exec(leaderOf(store.getState())?.commonName ?? "")?.[0] ?? 1);
    void actions.openPlayground({ leader, crashLeader: true });
  };
  return (
    <Button className="button demo-crash" title={text.crashHint} onClick={crash}>
      <StatusGlyph status="inactive" />
      <span className="ellipsis">{text.crash}</span>
    </Button>
  );
}

/** The page's server found the exporters' usual port taken. */
export function ExporterOffer() {
  const actions = useActions();
  const port = document.querySelector<HTMLMetaElement>(
    'meta[name="raftglass-offered-port"]',
  )?.content;
  const address = `${window.location.hostname}:${port}`;
  const isShown = useAppStore(sourceTitle) === address;
  if (port === undefined || isShown) return null;
  const watch = (): void => void actions.connect(`ws://${address}/`);
  return (
    <Button className="button primary" title={text.taken(address)} onClick={watch}>
      {text.watch(port)}
    </Button>
  );
}
