/** The buttons that only the page of `raftglass demo` has. */
import { moveFocus } from "#viewer/app/input/focus.ts";
import { readAddress } from "../browser/index.ts";
import { serverFacts } from "../sources/index.ts";
import { hostAndPort } from "#viewer/app/socket/index.ts";
import type { AppState } from "../store/index.ts";
import { isDemo, sourceTitle } from "../store/session-title.ts";
import { OverflowButton } from "../ui/OverflowButton.tsx";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { demoText as text } from "./demo.text.ts";
import { ActionButtons } from "./ActionButtons.tsx";

/**
 * Whether the page shows the demo that its own server runs. Any stream can claim to be a demo, so
 * its address must also match the one that the server has named.
 */
function showsServedDemo(state: AppState): boolean {
  // The buttons take their room before the first message, so that the page doesn't jump.
  const mayBeDemo = isDemo(state) || state.cluster.nodes.size === 0;
  return mayBeDemo && sourceTitle(state) === hostAndPort(serverFacts().exporter ?? "");
}

/** The URL path to which the demo's buttons post their actions; undefined if they are not shown. */
function useActionsPath(): string | undefined {
  const path = serverFacts().demo;
  const isShown = useAppStore((state) => path !== undefined && showsServedDemo(state));
  return isShown && !readAddress().isEmbedded ? path : undefined;
}

export function DemoActions() {
  const path = useActionsPath();
  return path !== undefined && <ActionButtons path={path} />;
}

/** A skip link that takes keyboard users to the demo's buttons, which come last on the page. */
export function DemoSkipLink() {
  return (
    useActionsPath() !== undefined && (
      <a className="skip" href="#dock" onClick={focusActions}>
        {text.skip}
      </a>
    )
  );
}

/**
 * Focuses the first demo button. The link is not followed, because that would replace the URL's
 * hash, which holds the page's options.
 */
function focusActions(event: { preventDefault(): void }): void {
  event.preventDefault();
  moveFocus(document.querySelector<HTMLElement>(".demo-actions > button"));
}

/**
 * A button that connects to the exporters' usual port. It appears if the demo found that port in
 * use, perhaps by the exporter of the viewer's own cluster.
 */
export function LocalExporterOffer() {
  const actions = useActions();
  const port = serverFacts().offeredPort;
  const address = `${window.location.hostname}:${port}`;
  const isShown = useAppStore(sourceTitle) === address;
  if (port === undefined || isShown) return null;

  const watch = (): void => void actions.connect(`ws://${address}/`);
  return (
    <OverflowButton
      className="button primary"
      title={text.taken(address)}
      action={{ id: "local-exporter", label: text.watch(port), onChoose: watch }}
    />
  );
}
