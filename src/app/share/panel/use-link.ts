/** Keeps a link to the shared stretch ready, and says beforehand if it is too long for one. */
import { useEffect, useEffectEvent, useState } from "react";
import { withRun } from "../../browser/index.ts";
import { type ExcerptLink, captureOf, createExcerptLink } from "../../capture/recorder/index.ts";
import type { Session } from "../../store/index.ts";
import type { Stretch } from "../files/index.ts";
import { usePage, useView } from "../../parts/page/index.ts";

export type SharedLink =
  /** The page itself is a file, to which nobody else has a link. */
  | { readonly type: "impossible" }
  | { readonly type: "pending" }
  | { readonly type: "ready"; readonly href: string; readonly from?: number }
  /** `bytes` is missing where it is clear without packing. */
  | { readonly type: "too-long"; readonly bytes?: number; readonly limit?: number };

/** Whoever types a title, or drags an end of the stretch, is not interrupted. */
const REST_MS = 200;
/** While the stretch goes on with the live view, so does the link. */
const EVERY_MS = 1_000;
/** So many messages never fit into a link. */
const MESSAGES_LIMIT = 20_000;
const PENDING: SharedLink = { type: "pending" };

/** `goesOn`: the stretch is another one each second. */
export function useLink(
  session: Session,
  stretch: Stretch,
  title: string,
  goesOn: boolean,
): SharedLink {
  const { view } = usePage();
  const runText = useView(({ simulation }) => simulation?.runText);
  const isRun = session.controls !== undefined;
  const [built, setBuilt] = useState<{ key: string; link: SharedLink } | undefined>(undefined);
  const key = JSON.stringify([goesOn ? "" : stretch, title]);
  const { fullTimeline } = session;
  const build = useEffectEvent(async (): Promise<SharedLink> => {
    const { from, to } = stretch;
    if (fullTimeline.seqAt(to) - fullTimeline.seqAt(from) > MESSAGES_LIMIT) {
      return { type: "too-long" };
    }
    const excerpt = await captureOf(view).excerpt({ from, to, title, loops: true });
    if (excerpt === undefined) return PENDING;
    const link = await createExcerptLink(excerpt, window.location.href);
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
  if (window.location.protocol === "file:") return { type: "impossible" };
  if (isRun) {
    if (runText === undefined) return { type: "too-long" };
    return { type: "ready", href: withRun(window.location.href, runText) };
  }
  return built?.key === key ? built.link : PENDING;
}

function sharedLink(link: ExcerptLink, from: number): SharedLink {
  if (link.fits) return { type: "ready", href: link.href, from };
  return { type: "too-long", bytes: link.bytes, limit: link.limit };
}
