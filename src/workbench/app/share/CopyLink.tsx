/**
 * The share panel's main button. It copies the link, or saves a replay file if the time range is
 * too long for a link.
 */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { isLoopbackUrl } from "#viewer/app/socket/index.ts";
import { shareText } from "./export.text.ts";
import { copyText } from "../ui/copy-text.ts";
import { copyLater } from "./copy-later.ts";
import { usePage, useAppStore, useKeyedValue, useSampled } from "../ui/page/index.ts";
import { Button } from "../ui/controls/index.ts";
import { withParameters } from "../browser/index.ts";
import { withEachRun, withRun } from "../browser/run-links.ts";
import { type ExcerptLink, createExcerptLink } from "../capture/excerpt-link.ts";
import { type TextChoice, forOthers } from "./for-others.ts";
import type { ShareInput } from "./save-files.ts";
import { type LinkPage, linkPageOf } from "./link-page.ts";
import { openingParameters, sharedExcerpt } from "./shared-excerpt.ts";
import { ShareIcon } from "./ShareIcon.tsx";

const text = shareText.link;

export function CopyLink(props: {
  link: SharedLink;
  isRun: boolean;
  isBusy: boolean;
  onReplay: () => void;
}) {
  const { link, isRun } = props;
  const { store } = usePage();
  const page = useLinkPage();
  const [refused, setRefused] = useState<string | undefined>(undefined);

  /** Hands the link to a waiting copy. Set if the button was pressed before the link was ready. */
  const deliver = useRef<(href: string | undefined) => void>(undefined);
  const href = link.type === "ready" ? link.href : undefined;

  const copy = async (): Promise<void> => {
    deliver.current?.(undefined);
    const coming =
      href ??
      new Promise<string | undefined>((resolve) => {
        deliver.current = resolve;
      });
    const isCopied = await (typeof coming === "string" ? copyText(coming) : copyLater(coming));
    if (isCopied) store.getState().showNotice(text.copied);
    setRefused(isCopied ? undefined : await coming);
  };

  useEffect(() => {
    if (link.type !== "pending") deliver.current?.(href);
  }, [link.type, href]);
  useEffect(() => () => deliver.current?.(undefined), []);
  if (link.type === "impossible") return <p className="small">{text.impossible}</p>;

  if (link.type === "too-long") {
    const { bytes, limit = 0 } = link;
    return (
      <div className="share-part">
        <p className="small" role="status">
          {isRun ? text.runTooLong : text.tooLong(bytes, limit)}
        </p>
        <Button className="button primary" aria-disabled={props.isBusy} onClick={props.onReplay}>
          <ShareIcon name="file" />
          {shareText.replay.save}
        </Button>
      </div>
    );
  }

  return (
    <div className="share-part">
      <Button className="button primary" onClick={() => void copy()}>
        <ShareIcon name="link" />
        {text.copy}
      </Button>
      <p className="small muted">{whoCanOpen(page)}</p>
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

function whoCanOpen({ href, isDown }: LinkPage): string {
  const { host } = new URL(href);
  if (isDown) return text.isDown(host);
  return isLoopbackUrl(href) ? text.isLocal : text.needsPage(host);
}

/** Returns the page that a link will open. It follows the live connection, even in the past. */
function useLinkPage(): LinkPage {
  const href = useSampled((state) => linkPageOf(state).href);
  const isDown = useSampled((state) => linkPageOf(state).isDown);
  return { href, isDown };
}

type SharedLink =
  /** The page was opened from a local file, so a link to it would work for nobody else. */
  | { readonly type: "impossible" }
  | { readonly type: "pending" }
  | { readonly type: "ready"; readonly href: string; readonly from?: number }
  /** Too long for a link. `bytes` is absent if that was obvious without compressing anything. */
  | { readonly type: "too-long"; readonly bytes?: number; readonly limit?: number };

/**
 * The link is rebuilt only after this delay, so that typing a title or dragging the time range
 * stays smooth.
 */
const REST_MS = 200;
/** How often the link is rebuilt while the time range follows the live view. */
const EVERY_MS = 1_000;
/** More messages than this never fit into a link. */
const MESSAGES_LIMIT = 20_000;
const PENDING: SharedLink = { type: "pending" };

/**
 * Builds the link in advance, so that it is ready to copy and the panel can say if the time range
 * is too long for one. If `goesOn`, the time range follows the live view, and the link is rebuilt
 * every second.
 */
export function useLink(
  shared: Pick<ShareInput, "session" | "timeRange" | "title" | "goesOn" | "wonAt"> & TextChoice,
): SharedLink {
  const { session, timeRange, title, goesOn, keepsTexts } = shared;
  const { store } = usePage();
  const runText = useAppStore(({ simulation }) => simulation?.runText);
  const isRun = session.controls !== undefined;
  const [built, setBuilt] = useState<{ key: string; link: SharedLink } | undefined>(undefined);
  const page = useLinkPage().href;
  const key = JSON.stringify([goesOn ? "" : timeRange, title, keepsTexts, new URL(page).host]);
  const { fullEventLog } = session;

  const build = useEffectEvent(async (): Promise<SharedLink> => {
    const { from, to } = timeRange;
    if (fullEventLog.seqAt(to) - fullEventLog.seqAt(from) > MESSAGES_LIMIT) {
      return { type: "too-long" };
    }
    const excerpt = await sharedExcerpt({ ...shared, store }, true);
    if (excerpt === undefined) return PENDING;
    const link = await createExcerptLink(await forOthers(excerpt, shared), page);
    return sharedLink(link, excerpt.from);
  });

  useEffect(() => {
    if (isRun) return undefined;
    let isWanted = true;
    let timer = window.setTimeout(run, REST_MS);
    function run(): void {
      void build().then((link) => {
        if (!isWanted) return;
        setBuilt({ key, link });
        if (goesOn) timer = window.setTimeout(run, EVERY_MS);
      });
    }

    return () => {
      isWanted = false;
      window.clearTimeout(timer);
    };
  }, [isRun, goesOn, key]);

  // The link opens at the step of slow motion that is in view.
  const link = built?.key === key ? built.link : PENDING;
  const opening = useKeyedValue(
    ({ slowMotion }) => slowMotion,
    (state) =>
      link.type === "ready"
        ? openingParameters(state, { ...timeRange, from: link.from ?? 0 }, shared.wonAt)
        : {},
  );

  if (window.location.protocol === "file:") return { type: "impossible" };
  if (session.controls !== undefined) {
    if (runText === undefined) return { type: "too-long" };
    const own = withRun(window.location.href, runText);
    return { type: "ready", href: withEachRun(own, session.controls.runTextForStudents) };
  }

  return link.type === "ready" ? { ...link, href: withParameters(link.href, opening) } : link;
}

function sharedLink(link: ExcerptLink, from: number): SharedLink {
  if (link.fits) return { type: "ready", href: link.href, from };
  return { type: "too-long", bytes: link.bytes, limit: link.limit };
}
