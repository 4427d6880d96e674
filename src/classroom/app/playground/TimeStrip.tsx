/** Who led when, and what was done. Clicking or dragging it goes to the past. */
import { useRef, useState } from "react";
import { instant } from "../../../core/base/index.ts";
import { usePage, useAppStore } from "../../../app/ui/page/index.ts";
import type { AppState } from "../../../app/store/index.ts";
import { useSize } from "../lessons/index.ts";
import { simulationOf } from "../simulation-view.ts";
import { instantOf } from "../simulation/index.ts";
import { type Stretch, stretchesOf } from "./leads.ts";
import { setUpUntil } from "./open-playground.ts";
import { playgroundText as text } from "./playground.text.ts";

/** The width of a letter, in sixteenths of the font size. */
const LETTER = 10;

export function TimeStrip({ hasFuture }: { hasFuture: boolean }) {
  const { store, actions } = usePage();
  const strip = useRef<HTMLDivElement>(null);
  const { width } = useSize(strip);
  const [selector] = useState(createThrottledSelector);
  const state = useAppStore(selector);
  const simulation = simulationOf(state);
  const at = simulation?.state.at ?? instant(0);
  const end = Math.max(1, at, hasFuture ? (simulation?.end ?? 0) : 0);
  const share = (time: number): string => `${(100 * time) / end}%`;
  const past = state.time !== undefined ? " is-past" : "";
  const { stretches, marks } = partsOf(state, end, (LETTER * end) / Math.max(1, width));
  return (
    <>
      <div ref={strip} className="play-strip">
        {stretches.map(({ from, to, leaders, label }) => (
          <span
            key={from}
            className={`stretch ${leaders.length === 1 ? "led" : "trouble"}`}
            style={{ left: share(from), width: share(to - from) }}
          >
            {label}
          </span>
        ))}
        {marks.map(({ from, label }) => (
          <span key={from} className="did" style={{ left: share(from) }}>
            {label}
          </span>
        ))}
        <span className={`head${past}`} style={{ left: share(at) }} />
        <input
          type="range"
          aria-label={text.strip}
          aria-valuetext={text.time(at)}
          max={Math.ceil(end / 100)}
          value={Math.ceil(at / 100)}
          onChange={({ target }) => {
            const { session } = store.getState();
            const to = Math.min(end, 100 * Number(target.value));
            if (to >= end && end <= (session?.liveTime() ?? 0) + 100) actions.goLive();
            else actions.seek(instant(to));
          }}
        />
      </div>
      <span className={`play-clock${past}`}>
        {text.time(at, (simulation?.playing ? 0 : 1) + ((simulation?.speed ?? 1) < 0.1 ? 2 : 0))}
      </span>
    </>
  );
}

/** While the simulation plays, selects a new state only once a simulated second, or for news. */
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

/** `letter`: the time that one letter covers. Labels appear only where they have room. */
function partsOf(state: AppState, end: number, letter: number) {
  const simulation = simulationOf(state);
  const all = (simulation?.allExplanations ?? []).filter(({ at }) => at <= end);
  const played = Math.max(simulation?.state.at ?? 0, state.session?.liveTime() ?? 0);
  const nameOf = (uuid: string): string =>
    simulation?.state.nodes.find((node) => node.uuid === uuid)?.name ?? "";
  const stretches = stretchesOf(all, Math.min(end, played)).map(({ from, to, leaders }) => {
    const labels = labelsOf({ from, to, leaders }, nameOf);
    return { from, to, leaders, label: labels.find((each) => fits(each, to - from, letter)) ?? "" };
  });
  const start = instantOf(setUpUntil(simulation?.runText, state.exercise));
  const done = all.filter(
    ({ at, mark }, n) => mark && at >= start && !(all[n + 1]?.mark && all[n + 1]?.at === at),
  );
  const marks = done.map(({ at: from, mark = "" }, index) => {
    const available = (done[index + 1]?.at ?? end) - from;
    return { from, label: fits(mark, available, letter) ? mark : "" };
  });
  return { stretches, marks };
}

/** In the words of the live band, the longest first. */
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

function fits(label: string, available: number, letter: number): boolean {
  return (label.length + 1.5) * letter <= available;
}
