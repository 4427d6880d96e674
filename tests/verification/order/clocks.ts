/** The law that no clock runs backwards, also on a page that reads its frames late. */
import type { StagedFrame } from "#viewer/app/graph/staged-session.ts";
import { instant } from "#viewer/core/base/index.ts";
import { clockTime } from "#workbench/app/store/drawing.ts";
import { drawnPage } from "../../support/app/drawn-page.ts";
import { ViewedPage } from "../faults/lectures/surfaces.ts";
import { type Stream, endOf } from "../laws/stream.ts";

/** A busy page reads its socket this seldom, and dates the frames by their `ts`. */
const READ_EVERY_MS = 1_700;
const FRAME_MS = 100;

export class Clocks {
  #last = new Map<string, number>();

  /**
   * Reads the header and the members' labels. Returns a clock that shows less than before, although
   * no new outage or role has restarted it.
   */
  findBackwards(header: string, { scene, picture }: StagedFrame): string | undefined {
    const { cluster, layout } = picture;
    const clocks = [
      { of: `cluster ${cluster.leaderlessSince}`, words: header.replace("Last known: n", "N") },
      ...scene.labels.map(({ node, detail }) => {
        const uuid = layout.uuids[node]!;
        return { of: `${uuid} ${cluster.nodes.get(uuid)?.changedAt}`, words: detail };
      }),
    ];

    const last = this.#last;
    this.#last = new Map();
    let found: string | undefined;
    for (const { of, words } of clocks) {
      const [, what, seconds] = /^(.*?)\sfor\s(\d+)\ss/s.exec(words) ?? [];
      // Each heartbeat that is read restarts its own clock.
      if (what === undefined || what.includes("heartbeat")) continue;

      const before = last.get(`${of} ${what}`) ?? 0;
      this.#last.set(`${of} ${what}`, Number(seconds));
      if (Number(seconds) < before) found = `${words}, after ${before} s`;
    }

    return found;
  }
}

/** The first clock that runs backwards on a busy page. */
export function judgeBusyClocks(stream: Stream): string | undefined {
  const viewed = new ViewedPage(stream);
  const page = drawnPage(viewed.page.store);
  const clocks = new Clocks();
  let latest = 0;

  for (let now = 0; now <= endOf(stream); now += FRAME_MS) {
    if (now % READ_EVERY_MS === 0) viewed.show(now);
    else viewed.page.advance(now);

    const frame = page.frame();
    const timeOfDay = clockTime(viewed.page.store.getState(), instant(now));
    if (timeOfDay < latest - 1) return `at ${now / 1_000} s: the time of day`;
    latest = timeOfDay;

    const clock = clocks.findBackwards(page.header().words, frame);
    if (clock !== undefined) return `at ${now / 1_000} s: ${clock}`;
  }

  return undefined;
}
