/** The help: keys, the pointer, and the meaning of “observed”. */
import type { KeyTable } from "../keys/key-table.ts";
import { GRAPH_KEYS, PAGE_KEYS } from "../keys/keys.ts";
import {
  COMPARISON_KEYS,
  COMPARISON_SEEK_KEYS,
  DIAGRAM_KEYS,
  LESSON_KEYS,
  OWN_RAFT_KEYS,
  PLAYGROUND_KEYS,
  SIMULATION_KEYS,
  SEEK_KEYS,
  SLOW_MOTION_KEYS,
  TAPE_KEYS,
  TIME_KEYS,
} from "../keys/lazy-keys.ts";
import { helpText } from "./help.text.ts";
import { Dialog } from "../parts/Dialog.tsx";

type KeyList = readonly [title: string, keys: KeyTable];

const PAGE_HELP: readonly KeyList[] = [
  [helpText.keys.graph, GRAPH_KEYS],
  [helpText.keys.diagram, DIAGRAM_KEYS],
  [helpText.keys.time, TIME_KEYS],
  [helpText.keys.seek, SEEK_KEYS],
  [helpText.keys.slowMotion, SLOW_MOTION_KEYS],
  [helpText.keys.playground, PLAYGROUND_KEYS],
  [helpText.keys.ownRaft, OWN_RAFT_KEYS],
  [helpText.keys.simulation, SIMULATION_KEYS],
  [helpText.keys.tape, TAPE_KEYS],
  [helpText.keys.lesson, LESSON_KEYS],
  [helpText.keys.page, PAGE_KEYS],
];
const COMPARISON_HELP: readonly KeyList[] = [
  [helpText.keys.comparison, [...COMPARISON_KEYS, ...TIME_KEYS]],
  [helpText.keys.comparisonSeek, COMPARISON_SEEK_KEYS],
  [helpText.keys.comparisonGraph, GRAPH_KEYS],
];

/** `beside`: two recordings are shown, side by side. */
export function HelpDialog({ beside = false, onClose }: { beside?: boolean; onClose: () => void }) {
  return (
    <Dialog title={helpText.title} onClose={onClose}>
      {(beside ? COMPARISON_HELP : PAGE_HELP).map(([title, keys]) => (
        <Keys key={title} title={title} keys={keys} />
      ))}
      {!beside && (
        <>
          <section>
            <h3>{helpText.pointer.title}</h3>
            <p>{helpText.pointer.text}</p>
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
                <kbd key={key}>{key}</kbd>
              ))}
            </dt>
            <dd>{what}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
