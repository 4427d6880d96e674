/**
 * The stretch of time that is shared. While the panel is open it is marked on the tape, where its
 * ends can be dragged. What has no end yet, such as the last seconds, goes on with the live view.
 */
import { useCallback, useLayoutEffect, useState } from "react";
import { instant } from "../../../core/base/index.ts";
import {
  STRETCH_NAMES,
  type Stretch,
  type StretchName,
  type Stretches,
  isSameStretch,
  proposedStretch,
  stretchesOf,
} from "../files/index.ts";
import type { Session, View } from "../../store/index.ts";
import { type IncidentCard, cardAt, incidentCards } from "../../incidents/cards/incident-cards.ts";
import { usePage, useSampled, useView } from "../../parts/page/index.ts";
import { nodeLabel } from "../../parts/controls/index.ts";

export interface SharedStretch {
  /** The stretches that the viewer can choose from now. */
  readonly names: readonly StretchName[];
  readonly name: StretchName;
  readonly stretch: Stretch;
  /** It reaches up to now, and is another one each second. */
  readonly goesOn: boolean;
  readonly choose: (name: StretchName) => void;
  /** Marks the stretch as it is now if it would go on. */
  readonly hold: () => void;
}

type ChosenStretch = Pick<SharedStretch, "names" | "name" | "stretch" | "goesOn">;

export function useStretch(session: Session): SharedStretch {
  const { view } = usePage();
  const [before] = useState(() => view.getState().stretch);
  const [choice, setChoice] = useState(() => firstChoice(view.getState(), session));
  const incidentAt = useView((state) => state.incidentAt);
  const read = useCallback(
    (state: View) => chosenStretch({ ...state, incidentAt }, session, choice),
    [session, choice, incidentAt],
  );
  // Once a second: between two messages the last seconds are others already.
  const chosen = useSampled(read, isSameChoice, undefined, nothing);
  const { name, stretch, goesOn } = chosen;
  const mark = useCallback((marked: Stretch) => setChoice({ name: "marked", marked }), []);
  useLayoutEffect(() => {
    view.setState({ stretch });
    const unsubscribe = view.subscribe(({ stretch: onStrip }) => {
      if (onStrip !== undefined && !isSameStretch(onStrip, stretch)) mark(onStrip);
    });
    return () => {
      unsubscribe();
      // What the viewer has marked stays marked when the panel closes.
      if (name !== "marked") view.setState({ stretch: before });
    };
  }, [view, stretch, name, before, mark]);
  return {
    ...chosen,
    choose: (next) => setChoice({ ...choice, name: next }),
    hold: () => goesOn && mark(stretch),
  };
}

interface Choice {
  readonly name: StretchName;
  readonly marked: Stretch | undefined;
}

function firstChoice(state: View, session: Session): Choice {
  const marked = state.slowMotion ? undefined : (state.stretch ?? state.time?.loop);
  const proposed = proposedStretch(currentStretches(state, session, marked));
  // In the last seconds of logs mostly nothing happened.
  const isLogged = session.name.type === "recording" && session.name.isLogged === true;
  return { name: isLogged && proposed === "recent" ? "all" : proposed, marked };
}

function chosenStretch(state: View, session: Session, choice: Choice): ChosenStretch {
  const stretches = currentStretches(state, session, choice.marked);
  const { [choice.name]: stretch } = stretches;
  const name = stretch === undefined ? "recent" : choice.name;
  const isLive = state.time === undefined && session.name.type === "live";
  return {
    names: STRETCH_NAMES.filter((one) => stretches[one] !== undefined),
    name,
    stretch: stretch ?? stretches.recent,
    goesOn: isLive && name !== "marked" && stretch?.to === stretches.all.to,
  };
}

/** The card of the incident that is open, if any. */
export function openCard(
  { incidentAt, tableCluster }: View,
  session: Session,
): IncidentCard | undefined {
  if (incidentAt === undefined) return undefined;
  return cardAt(
    incidentCards(session, (uuid) => nodeLabel(tableCluster, uuid)),
    incidentAt,
  );
}

function currentStretches(state: View, session: Session, marked: Stretch | undefined): Stretches {
  const times = state.slowMotion?.replay.steps.map(({ at }) => at);
  const election = times && {
    begin: instant(Math.min(...times)),
    end: instant(Math.max(...times)),
  };
  return stretchesOf({
    first: state.time?.from ?? session.fullTimeline.from,
    last: session.liveTime(),
    at: session.playheadTime(),
    loop: marked,
    incident: election ?? openCard(state, session),
  });
}

const nothing = (): undefined => undefined;

function isSameChoice(a: ChosenStretch, b: ChosenStretch): boolean {
  const isSame = a.name === b.name && a.goesOn === b.goesOn && isSameStretch(a.stretch, b.stretch);
  return isSame && a.names.join(" ") === b.names.join(" ");
}
