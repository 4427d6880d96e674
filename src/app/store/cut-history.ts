/** Remembers which links a demo had cut at each instant, since the demo only says which are cut now. */
import type { Instant } from "../../core/base/index.ts";
import type { NodePair } from "../../core/picture/layout/index.ts";
import type { Session } from "./session.ts";

interface Cuts {
  readonly since: Instant;
  readonly links: readonly NodePair[];
}

const histories = new WeakMap<Session["journal"], readonly Cuts[]>();

export function noteCutLinks(session: Session, links: readonly NodePair[]): void {
  const history = histories.get(session.journal) ?? [];
  if (JSON.stringify(history.at(-1)?.links) === JSON.stringify(links)) return;
  histories.set(session.journal, [...history, { since: session.liveTime(), links }]);
}

export function cutLinksAt({ journal }: Session, at: Instant): readonly NodePair[] | undefined {
  return histories.get(journal)?.findLast(({ since }) => since <= at)?.links;
}
