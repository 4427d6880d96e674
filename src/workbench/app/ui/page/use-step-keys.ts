/**
 * Handles the keys that step through lessons and slow motion. They work wherever the focus is, so
 * that a presenter's remote control works.
 */
import { useEffectEvent, useLayoutEffect } from "react";
import { handBackKeys } from "#viewer/app/input/focus.ts";
import { digitOf, hasModifier } from "#viewer/app/input/key-press.ts";
import { type KeyAction, type KeyTable, actionOf } from "#viewer/app/input/key-table.ts";
import { isProjected } from "../projector.ts";
import { type Direction, beyondListeners, steppers } from "./steppers.ts";
import { isDialogOrMenuOpen } from "./use-keys.ts";

const TYPED_IN =
  "textarea, input:not([type=checkbox], [type=radio], [type=range]), .caption-editor *";

/** The actions that step return whether there was such a step. */
type StepKeys<Table extends KeyTable> = {
  readonly [Name in KeyAction<Table> & string]?:
    | ((key: string) => Name extends Direction ? boolean : void)
    | undefined;
};

/** Binds the keys in `table` to `actions`. If `only` is given, all other keys are ignored. */
export function useStepKeys<Table extends KeyTable>(
  table: Table,
  actions: StepKeys<Table>,
  only?: readonly string[],
): void {
  const byName: Readonly<Partial<Record<string, (key: string) => unknown>>> = actions;
  const step = useEffectEvent((direction: Direction) => {
    const act = byName[direction];
    return act && act("") === true;
  });

  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (only?.includes(event.key) === false) return;
    const name = actionOf(table, event);
    const act = typeof name === "string" ? byName[name] : undefined;
    if (act === undefined || hasModifier(event)) return;
    if (isDialogOrMenuOpen()) return;
    if (document.activeElement?.matches(TYPED_IN) === true) return;

    // ↑ and ↓ scroll, except on a projector, and always choose in a list.
    const isVertical = event.key === "ArrowUp" || event.key === "ArrowDown";
    if (isVertical && (!isProjected() || document.activeElement?.matches("select"))) return;

    // Leave Space to a focused button or list. The exception is a lesson's button for the next
    // step, which still has the focus from starting this one.
    const control = document.activeElement?.matches("button:not(.lesson-onward), select");
    if (event.key === " " && control === true) return;

    const result = act(digitOf(event) ?? event.key);
    if (result === false && (name === "goOn" || name === "goBack")) {
      handBackKeys();
      for (const listener of beyondListeners) listener(name);
    }

    event.preventDefault();
    event.stopPropagation();
  });

  // A layout effect adds the listener before the first paint, so that no early key is lost.
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    // A capturing listener on the window runs before the playground's own key listeners.
    window.addEventListener("keydown", listener, { capture: true });
    return () => window.removeEventListener("keydown", listener, { capture: true });
  }, []);

  useLayoutEffect(() => {
    const stepper = (direction: Direction) => step(direction);
    steppers.add(stepper);
    return () => void steppers.delete(stepper);
  }, []);
}
