/**
 * The instant that an image shows: the one in view, if it is in the stretch, else its end. The
 * image of an incident is of the incident itself, not of the seconds around it.
 */
import { useMemo } from "react";
import type { Instant } from "../../../core/base/index.ts";
import { type Stretch, type StretchName, instantInIncident } from "../files/index.ts";
import type { View, ViewStore } from "../../store/index.ts";
import { viewAt } from "../../time/playback/index.ts";
import { usePage } from "../../parts/page/index.ts";
import { type SharedStretch, openCard } from "./use-stretch.ts";

export function usePictured({ name, stretch, goesOn }: SharedStretch): () => View {
  const { view } = usePage();
  const { from, to } = stretch;
  return useMemo(
    () => createPictured(view, name, { from, to }, goesOn),
    [view, name, from, to, goesOn],
  );
}

function createPictured(
  view: ViewStore,
  name: StretchName,
  { from, to }: Stretch,
  goesOn: boolean,
): () => View {
  let past: { readonly at: Instant; readonly view: View } | undefined;
  return () => {
    const state = view.getState();
    const { session } = state;
    if (session === undefined) return state;
    const inView = session.playheadTime();
    const card = name === "incident" ? openCard(state, session) : undefined;
    const inStretch = goesOn || (from <= inView && inView <= to) ? inView : to;
    const at = card === undefined ? inStretch : instantInIncident(card, inView, to);
    if (at === inView) return state;
    if (past?.at !== at) past = { at, view: viewAt(state, at) };
    return past.view;
  };
}
