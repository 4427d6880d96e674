/** The live link's buttons in the share panel, and the dialog that shows the link to a hall. */
import { useState } from "react";
import { readAddress } from "../browser/index.ts";
import {
  serverAccess,
  serverFacts,
  serverKind,
  takesServerToken,
  withKeptToken,
} from "../sources/index.ts";
import { exportersIn } from "#viewer/app/socket/index.ts";
import { type AppState, watchedUrl } from "../store/index.ts";
import { Button } from "../ui/controls/index.ts";
import { copyText } from "../ui/copy-text.ts";
import { Dialog } from "../ui/Dialog.tsx";
import { lazyPart } from "../ui/lazy-part.tsx";
import { usePage, useAppStore } from "../ui/page/index.ts";
import { liveLinkText as text } from "./export.text.ts";
import { linkPageOf } from "./link-page.ts";
import { type LiveLinks, liveLinksOf } from "./live-link.ts";
import "./live-link.css";

const QrCode = lazyPart(async () => (await import("./QrCode.tsx")).QrCode);

export function LiveLinkButtons() {
  const { store } = usePage();
  const [isShown, setShown] = useState(false);

  const copy = async (): Promise<void> => {
    const { forOthers, own } = readLiveLinks(store.getState());
    if (await copyText(forOthers[0] ?? own)) {
      const notice = forOthers.length > 0 ? text.copied(hasOpenLogs()) : text.copiedOwn;
      store.getState().showNotice(notice);
    } else {
      setShown(true);
    }
  };

  return (
    <div className="live-link-buttons">
      <Button onClick={() => void copy()}>{text.copy}</Button>
      <Button aria-haspopup="dialog" onClick={() => setShown(true)}>
        {text.show}
      </Button>
      {isShown && <LiveLinkDialog onClose={() => setShown(false)} />}
    </div>
  );
}

export function LiveLinkDialog({ onClose }: { onClose: () => void }) {
  const { store } = usePage();
  const [{ forOthers, own }] = useState(() => readLiveLinks(store.getState()));
  const [chosen, setChosen] = useState(forOthers[0]);
  const [copied, setCopied] = useState<string | undefined>(undefined);
  const link = chosen ?? own;

  const copy = async (): Promise<void> => setCopied((await copyText(link)) ? link : undefined);

  return (
    <Dialog title={text.title} className="live-link" onClose={onClose}>
      {chosen === undefined ? (
        <HostAdvice watched={watchedUrl(store.getState()) ?? ""} />
      ) : (
        <>
          <div className="live-link-code" role="img" aria-label={text.code}>
            <QrCode text={chosen} />
          </div>
          <p className="live-link-text mono" translate="no">
            {chosen}
          </p>
        </>
      )}
      <div className="live-link-end line">
        <p className="small muted">
          {chosen === undefined ? text.isOwn : text.whoCanWatch(hasOpenLogs())}
        </p>
        {forOthers.length > 1 && (
          <select
            className="field"
            aria-label={text.address}
            onChange={({ currentTarget }) => setChosen(currentTarget.value)}
          >
            {forOthers.map((each) => (
              <option key={each} value={each} translate="no">
                {new URL(each).hostname}
              </option>
            ))}
          </select>
        )}
        <Button className="button primary" data-focus-first onClick={() => void copy()}>
          {copied === link ? text.isCopied : text.copy}
        </Button>
      </div>
    </Dialog>
  );
}

/** Says how to let other machines in. */
function HostAdvice({ watched }: { watched: string }) {
  const isOfCommand = serverKind() === "command" && takesServerToken(watched);
  const isDemo = useAppStore(({ demo }) => demo !== undefined);

  return (
    <>
      <p>{isOfCommand ? text.restart : text.needsRelay}</p>
      <code className="live-link-text" translate="no">
        {isOfCommand ? text.sameCommand(isDemo) : text.relayCommand(watched)}
      </code>
    </>
  );
}

/** With `--no-token`, whoever knows the server's address can read its files. */
function hasOpenLogs(): boolean {
  const { needsToken, log, query } = serverFacts();
  return needsToken !== true && (log ?? query) !== undefined;
}

function readLiveLinks(state: AppState): LiveLinks {
  const server = serverFacts();
  const { exporter } = readAddress();
  const named = exporter === undefined ? undefined : exportersIn(exporter);

  // A link to somebody else's exporter must not open the server's own stream.
  const served = exportersIn(server.exporter);
  const needsToken = named?.some((url) => served.includes(url) || takesServerToken(url)) ?? true;

  return liveLinksOf({
    page: linkPageOf(state).href,
    server,
    named: named?.map(withKeptToken),
    // A daemon serves no files, and has only one token.
    token: needsToken ? (server.viewerToken ?? serverAccess.getState().token) : undefined,
  });
}
