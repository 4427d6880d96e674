/** Defines the format of a table of keys, and reads such tables for listeners and tooltips. */
import { type KeyPress, hasModifier, keyNamesOf } from "./key-press.ts";

/**
 * A table of keyboard shortcuts. Each row has the keys' labels and their description, both for the
 * help, and a map from `KeyboardEvent.key` to an action's name. In that map, letters are in lower
 * case, with "Shift+", "Alt+" or "Ctrl+" before them where that matters.
 */
export type KeyTable = readonly (readonly [
  labels: readonly string[],
  help: string,
  actions: Readonly<Record<string, string>>,
])[];

/** Maps all four arrow keys, with a modifier or without, to one action. */
export const arrows = <Action extends string>(modifier: "" | "Shift+" | "Alt+", action: Action) =>
  Object.fromEntries(
    ["ArrowLeft", "ArrowUp", "ArrowRight", "ArrowDown"].map((key) => [`${modifier}${key}`, action]),
  ) as Readonly<Record<string, Action>>;

type ValueOf<Row> = Row extends readonly [unknown, unknown, infer Actions]
  ? Actions[keyof Actions]
  : never;

/** The names of all actions of a table: a listener must have a function for each. */
export type KeyAction<Table extends KeyTable> = ValueOf<Table[number]>;

/** The action of a key. Meta counts as Ctrl, and the browser keeps both with Shift or Alt. */
export function actionOf<Table extends KeyTable>(
  table: Table,
  press: KeyPress,
): KeyAction<Table> | undefined {
  const { shiftKey = false, ctrlKey = false, metaKey = false } = press;
  const isModified = hasModifier(press);
  const hasControl = isModified && (ctrlKey || metaKey);
  if (hasControl && (shiftKey || press.altKey === true)) return undefined;

  const names = keyNamesOf(press).flatMap((name) => [
    ...(shiftKey ? [`Shift+${name}`] : []),
    isModified ? `${hasControl ? "Ctrl" : "Alt"}+${name}` : name,
  ]);
  for (const each of names) {
    const row = table.find(([, , actions]) => Object.hasOwn(actions, each));
    if (row !== undefined) return row[2][each] as KeyAction<Table>;
  }

  return undefined;
}

/** The first key of an action, for tooltips and `aria-keyshortcuts`: "R", "Space", "PageUp". */
export function shortcutOf<Table extends KeyTable>(table: Table, action: KeyAction<Table>): string {
  const keys = table.flatMap(([, , actions]) => Object.entries(actions));
  const name = keys.find(([, each]) => each === action)?.[0] ?? "";
  return name === " " ? "Space" : name.replace(/(^|\+)(.)$/, (letter) => letter.toUpperCase());
}

const ARROWS: Readonly<Record<string, readonly [dx: number, dy: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/**
 * Runs the actions of a table while `host` itself has the focus. For an arrow key, the action gets
 * its direction as `dx` and `dy`. Returns a function that removes the listener.
 */
export function bindKeys<Table extends KeyTable>(
  host: HTMLElement,
  table: Table,
  actions: Readonly<Record<KeyAction<Table>, (dx: number, dy: number) => void>>,
): () => void {
  const listener = (event: KeyboardEvent): void => {
    if (event.target !== host) return;
    const action = actionOf(table, event);
    if (action === undefined) return;
    const [dx, dy] = ARROWS[event.key] ?? [0, 0];
    actions[action](dx, dy);
    event.preventDefault();
  };

  host.addEventListener("keydown", listener);
  return () => host.removeEventListener("keydown", listener);
}
