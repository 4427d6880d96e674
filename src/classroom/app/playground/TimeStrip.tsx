/** The playground's timeline of leaders and actions. Clicking or dragging it seeks. */
import { useRef, useState } from "react";
import { instant } from "#viewer/core/base/index.ts";
import { usePage, useAppStore } from "#workbench/app/ui/page/index.ts";
import type { AppState } from "#workbench/app/store/index.ts";
import { LeaderStrip, MARK_LANE, type StripItem, evenScale, useSize } from "../picture/index.ts";
import { simulationOf } from "../simulation-view.ts";
import { instantOf } from "../simulation/index.ts";
import { type Stretch, stretchesOf } from "./leader-stretches.ts";
import { endOfSetup } from "./open-playground.ts";
import { playgroundText as text } from "./playground.text.ts";

export function TimeStrip({ hasFuture }: { hasFuture: boolean }) {
  const { store, actions } = usePage();
  const strip = useRef<HTMLDivElement>(null);
  const { width } = useSize(strip);
  const [selector] = useState(createThrottledSelector);
  const state = useAppStore(selector);
  const simulation = simulationOf(state);
  const at = simulation?.state.at ?? instant(0);
  const end = Math.max(1, at, hasFuture ? (simulation?.end ?? 0) : 0);
  const isPast = state.time !== undefined;
  const items = itemsOf(state, end);

  return (
    <>
      <LeaderStrip ref={strip} {...{ items, at, isPast }} scale={evenScale(items, end, width)}>
        <input
          type="range"
          aria-label={text.strip}
          aria-valuetext={text.time(at)}
          max={Math.ceil(end / 100)}
          value={Math.ceil(at / 100)}
          onChange={({ target }) => {
            const { session } = store.getState();
            const to = Math.min(end, 100 * Number(target.value));
            if (to >= end && end <= (session?.liveTime() ?? 0) + 100) {
              actions.goLive();
            } else {
              actions.seek(instant(to));
            }
          }}
        />
      </LeaderStrip>
      <span className={isPast ? "play-clock is-past" : "play-clock"}>
        {text.time(at, (simulation?.playing ? 0 : 1) + ((simulation?.speed ?? 1) < 0.1 ? 2 : 0))}
      </span>
    </>
  );
}

/**
 * Creates a selector that limits rendering. While playing, its result changes only once per
 * simulated second, or when there is a new explanation.
 */
function createThrottledSelector(): (state: AppState) => AppState {
  let last: { readonly key: string; readonly state: AppState } | undefined;
  return (state) => {
    const { playing, state: now, allExplanations, end } = simulationOf(state) ?? {};
    const at = playing ? Math.floor((now?.at ?? 0) / 1_000) : `${now?.at} ${end}`;
    const key = `${at} ${allExplanations?.length} ${state.exercise}`;
    if (last?.key !== key || last.state.session !== state.session) last = { key, state };
    return last.state;
  };
}

/** The bars of the leaders and the marks of the actions, up to the time `end`. */
function itemsOf(state: AppState, end: number): readonly StripItem[] {
  const simulation = simulationOf(state);
  const all = (simulation?.allExplanations ?? []).filter(({ at }) => at <= end);
  const played = Math.max(simulation?.state.at ?? 0, state.session?.liveTime() ?? 0);
  const nameOf = (uuid: string): string =>
    simulation?.state.nodes.find((node) => node.uuid === uuid)?.name ?? "";

  const bars = stretchesOf(all, Math.min(end, played)).map((stretch) => ({
    at: stretch.from,
    until: stretch.to,
    lane: MARK_LANE + 1,
    labels: labelsOf(stretch, nameOf),
    className: `stretch ${stretch.leaders.length === 1 ? "led" : "trouble"}`,
  }));

  const start = instantOf(endOfSetup(simulation?.runText, state.exercise));
  const done = all.filter(
    ({ at, mark }, n) => mark && at >= start && !(all[n + 1]?.mark && all[n + 1]?.at === at),
  );

  const marks = done.map(({ at, mark = "" }) => ({
    at,
    until: end,
    lane: MARK_LANE,
    labels: [mark],
    className: "did",
  }));

  return [...bars, ...marks];
}

/** The possible labels of a stretch, longest first. They are worded as on the live timeline. */
function labelsOf(
  { from, to, leaders }: Stretch,
  nameOf: (uuid: string) => string,
): readonly string[] {
  const [first, second] = leaders;
  const length = text.time(to - from);
  if (first === undefined) return [`${text.noLeader} · ${length}`, text.noLeader, length];
  if (second === undefined) return [text.led(nameOf(first.uuid), first.term), nameOf(first.uuid)];
  const several = text.leaders(leaders.length);
  return [`${several}: ${leaders.map(({ uuid }) => nameOf(uuid)).join(", ")}`, several, length];
}
