/** Gives the tape the data and the marks of the open source. */
import { type Instant, START, instant } from "../../../core/base/index.ts";
import type { TimeRange } from "../../../core/picture/tape/index.ts";
import { nameOf } from "../../../core/stream/cluster/index.ts";
import type { TapeSource } from "./canvas/index.ts";
import {
  type Actions,
  type FormatInstant,
  type Session,
  type ViewStore,
  confirmedTime,
} from "../../store/index.ts";
import { cardAt, incidentCards } from "../../incidents/cards/index.ts";
import { AROUND_MS, firstMessageAt } from "../../incidents/jump-to-start.ts";

export function tapeSourceOf(view: ViewStore, session: Session, format: FormatInstant): TapeSource {
  const isPast = session.playhead !== undefined;
  return {
    marks: {
      get markers() {
        return view.getState().markers;
      },
      set markers(markers) {
        view.setState({ markers: markers.map(({ at, name }) => ({ at: instant(at), name })) });
      },
      get stretch() {
        const { stretch } = view.getState();
        return stretch && { begin: stretch.from, end: stretch.to };
      },
      set stretch(range) {
        view.setState({ stretch: range && loopOf(range) });
      },
    },
    timeline: session.fullTimeline,
    // The newest cluster: while live it is in the store, else the journal has it.
    cluster: () => (isPast ? session.journal.observer.cluster : view.getState().cluster),
    playheadTime: () => (isPast ? session.playheadTime() : undefined),
    from: () => session.journal.segments[0]?.at ?? START,
    liveTime: () => session.liveTime(),
    confirmedTime: () => confirmedTime(session),
    end: () => view.getState().simulation?.end ?? session.liveTime(),
    hasNow: session.name.type !== "recording",
    dayShiftAt: (at) => format.dayShiftAt(at),
  };
}

export async function setLoop(actions: Actions, range: TimeRange | undefined): Promise<void> {
  const playhead = await actions.openPlayhead();
  playhead?.setLoop(range && loopOf(range));
  if (range !== undefined) playhead?.play();
}

const loopOf = ({ begin, end }: TimeRange) => ({ from: instant(begin), to: instant(end) });

/** The incident whose card is open, with a little time around it. */
export function incidentRange(
  { view, session }: { view: ViewStore; session: Session },
  at: Instant | undefined,
): TimeRange | undefined {
  if (at === undefined) return undefined;
  const { nodes } = view.getState().cluster;
  const cards = incidentCards(session, (uuid) => {
    const node = nodes.get(uuid);
    return node === undefined ? uuid : nameOf(node);
  });
  const card = cardAt(cards, at);
  if (card === undefined) return undefined;
  const liveTime = session.liveTime();
  return {
    begin: Math.max(firstMessageAt(session), card.begin - AROUND_MS),
    end: Math.min(liveTime, (card.end ?? liveTime) + AROUND_MS),
  };
}
