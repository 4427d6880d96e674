/** The main button: copies the link, or saves the replay file where a link has no room. */
import { useCallback, useEffect, useRef, useState } from "react";
import { isLoopback } from "../../sources/index.ts";
import { shareText } from "../export.text.ts";
import { copyText } from "../../parts/copy/copy-text.ts";
import { usePage } from "../../parts/page/index.ts";
import { Button } from "../../parts/controls/index.ts";
import { showNotice } from "../../parts/reading/reading-line.ts";
import { ShareIcon } from "./ShareIcon.tsx";
import type { SharedLink } from "./use-link.ts";

const text = shareText.link;

export function CopyLink(props: { link: SharedLink; isRun: boolean; onReplay: () => void }) {
  const { link, isRun } = props;
  const { view } = usePage();
  const [refused, setRefused] = useState<string | undefined>(undefined);
  /** Pressed before the link was ready. */
  const isWaiting = useRef(false);
  const href = link.type === "ready" ? link.href : undefined;
  const copy = useCallback(
    async (ready: string): Promise<void> => {
      const isCopied = await copyText(ready);
      if (isCopied) showNotice(view, text.copied);
      setRefused(isCopied ? undefined : ready);
    },
    [view],
  );
  useEffect(() => {
    if (!isWaiting.current || href === undefined) return;
    isWaiting.current = false;
    void copy(href);
  }, [copy, href]);
  if (link.type === "impossible") return <p className="small">{text.impossible}</p>;
  if (link.type === "too-long") {
    const { bytes, limit = 0 } = link;
    return (
      <div className="share-part">
        <p className="small" role="status">
          {isRun ? text.runTooLong : text.tooLong(bytes, limit)}
        </p>
        <Button className="button primary" onClick={props.onReplay}>
          <ShareIcon name="file" />
          {shareText.replay.save}
        </Button>
      </div>
    );
  }
  return (
    <div className="share-part">
      <Button
        className="button primary"
        onClick={() => {
          if (href === undefined) isWaiting.current = true;
          else void copy(href);
        }}
      >
        <ShareIcon name="link" />
        {text.copy}
      </Button>
      <p className="small muted">
        {isLoopback(window.location.href) ? text.isLocal : text.needsPage(window.location.host)}
      </p>
      {refused !== undefined && (
        <label className="share-refused small" role="alert">
          {text.refused}
          <input
            className="field"
            aria-label={text.field}
            readOnly
            value={refused}
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
        </label>
      )}
    </div>
  );
}
