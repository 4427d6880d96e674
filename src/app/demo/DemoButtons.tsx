/** The buttons that only the page of `raftglass demo` has. */
import { readAddress, readMetaTag } from "../browser/index.ts";
import { hostAndPort } from "../sources/index.ts";
import type { AppState } from "../store/index.ts";
import { isDemo, sourceTitle } from "../store/session-title.ts";
import { Button } from "../ui/controls/index.ts";
import { lazyPart } from "../ui/lazy-part.tsx";
import { useActions, useAppStore } from "../ui/page/index.ts";
import { demoText as text } from "./demo.text.ts";

const ActionButtons = lazyPart(async () => (await import("./ActionButtons.tsx")).ActionButtons);

/** Any stream can claim to be a demo, so the page's server must name it as its own. */
function showsServedDemo(state: AppState): boolean {
  return (
    isDemo(state) && sourceTitle(state) === hostAndPort(readMetaTag("raftglass-exporter") ?? "")
  );
}

/** Where the buttons send their actions; undefined if the page has no such buttons. */
function useActionsPath(): string | undefined {
  const path = readMetaTag("raftglass-demo");
  const isShown = useAppStore((state) => path !== undefined && showsServedDemo(state));
  return isShown && !readAddress().isEmbedded ? path : undefined;
}

export function DemoActions() {
  const path = useActionsPath();
  if (path === undefined) return null;
  return (
    <>
      {/* Gives the dock its shape before the buttons have loaded. */}
      <span className="demo-place" hidden />
      <ActionButtons path={path} />
    </>
  );
}

/** The buttons come last on the page, so a link at its start leads the keyboard there. */
export function DemoSkipLink() {
  return (
    useActionsPath() !== undefined && (
      <a className="skip" href="#dock" onClick={focusActions}>
        {text.skip}
      </a>
    )
  );
}

/** Follows the link without a change of the page's address, which holds the page's options. */
function focusActions(event: { preventDefault(): void }): void {
  event.preventDefault();
  document.querySelector<HTMLElement>(".demo-actions > button")?.focus();
}

/** The page's server found the exporters' usual port taken. */
export function LocalExporterOffer() {
  const actions = useActions();
  const port = readMetaTag("raftglass-offered-port");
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
