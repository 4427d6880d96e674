/** The help dialog, which explains the keys, the pointer, and the mark “observed”. */
import type { KeyTable } from "#viewer/app/input/key-table.ts";
import {
  CLICKER_KEYS,
  GRAPH_KEYS,
  PAGE_KEYS,
  DEMO_KEYS,
  LOG_KEYS,
  SIMULATION_KEYS,
  SEEK_KEYS,
  SLOW_MOTION_KEYS,
  TIMELINE_KEYS,
  PLAYBACK_KEYS,
} from "../keys/keys.ts";
import {
  COMPARISON_KEYS,
  COMPARISON_SEEK_KEYS,
  SEQUENCE_KEYS,
  LESSON_KEYS,
  OWN_RAFT_KEYS,
  PLAYGROUND_KEYS,
} from "../keys/later-keys.ts";
import { helpText } from "./help.text.ts";
import { Dialog } from "../ui/Dialog.tsx";

type KeyList = readonly [title: string, keys: KeyTable];

const TABLES = {
  graph: GRAPH_KEYS,
  log: LOG_KEYS,
  sequence: SEQUENCE_KEYS,
  time: PLAYBACK_KEYS,
  seek: SEEK_KEYS,
  timeline: TIMELINE_KEYS,
  page: PAGE_KEYS,
  demo: DEMO_KEYS,
  slowMotion: SLOW_MOTION_KEYS,
  projector: CLICKER_KEYS,
  simulation: SIMULATION_KEYS,
  playground: PLAYGROUND_KEYS,
  lesson: LESSON_KEYS,
  ownRaft: OWN_RAFT_KEYS,
};

/**
 * The screen from which help was opened. Each is named after its entry in `TABLES`, except the
 * side-by-side comparison.
 */
export type HelpScreen = keyof typeof TABLES | "comparison";

/** Returns the lists of keys that the help shows, beginning with those of the current screen. */
function listsOf(screen: HelpScreen): readonly KeyList[] {
  if (screen === "comparison") return COMPARISON_HELP;
  const playback = screen === "playground" || screen === "ownRaft" ? PLAYBACK_KEYS : [];
  const others = (Object.keys(TABLES) as (keyof typeof TABLES)[]).filter((name) => name !== screen);
  return [
    [helpText.keys[screen], [...TABLES[screen], ...playback]],
    ...others.map((name): KeyList => [helpText.keys[name], TABLES[name]]),
  ];
}

const COMPARISON_HELP: readonly KeyList[] = [
  [helpText.keys.comparison, [...COMPARISON_KEYS, ...PLAYBACK_KEYS]],
  [helpText.keys.comparisonSeek, COMPARISON_SEEK_KEYS],
  [helpText.keys.comparisonGraph, GRAPH_KEYS],
];

export function HelpDialog({ screen, onClose }: { screen: HelpScreen; onClose: () => void }) {
  return (
    <Dialog title={helpText.title} onClose={onClose}>
      {listsOf(screen).map(([title, keys]) => (
        <Keys key={title} title={title} keys={keys} />
      ))}
      {screen !== "comparison" && (
        <>
          <section>
            <h3>{helpText.pointer.title}</h3>
            <p>{screen === "playground" ? helpText.pointer.playground : helpText.pointer.text}</p>
          </section>
          <section>
            <h3>{helpText.observed.title}</h3>
            <p>
              {helpText.observed.text}
              <em className="observed">{helpText.observed.mark}</em>.
            </p>
          </section>
        </>
      )}
    </Dialog>
  );
}

function Keys({ title, keys: rows }: { title: string; keys: KeyTable }) {
  return (
    <section>
      <h3>{title}</h3>
      <dl className="keys">
        {rows.map(([keys, what]) => (
          <div key={what}>
            <dt>
              {keys.map((key) => (
                <kbd translate="no" key={key}>
                  {key}
                </kbd>
              ))}
            </dt>
            <dd>{what}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
