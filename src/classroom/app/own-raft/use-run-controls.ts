/** Plays one test, and listens to the keys of its picture. */
import { useEffect, useEffectEvent } from "react";
import type { Instant } from "../../../core/base/index.ts";
import type { TestRun } from "../../core/own-raft/index.ts";
import { hasModifier } from "../../../app/keys/key-press.ts";
import { actionOf } from "../../../app/keys/key-table.ts";
import { OWN_RAFT_KEYS } from "../../../app/keys/keys.ts";
import { needsOperatorView, passKeyOn } from "../../../app/keys/pass-key-on.ts";
import { usePage } from "../../../app/ui/page/index.ts";
import { useTimeControls } from "../../../app/timeline/transport/time-controls.ts";
import { runTimeKey } from "../../../app/timeline/transport/time-keys.ts";

/** Returns the function that plays or pauses. */
export function useRunControls(run: TestRun, toFinding: (by: number) => void): () => void {
  const { store, actions } = usePage();
  const controls = useTimeControls();
  const now = (): number => store.getState().session?.playheadTime() ?? 0;
  const seek = (at: Instant): void => store.getState().session?.playhead?.seek(at);
  const toggle = (): void => {
    if (now() >= run.until && store.getState().time?.playing !== true) seek(run.from);
    controls.toggle();
  };
  const stops = (): readonly Instant[] =>
    [...run.steps, ...run.leads, ...run.findings].map(({ at }) => at).toSorted((a, b) => a - b);
  const own = {
    previousStep: () => seek(stops().findLast((at) => at < now()) ?? run.from),
    nextStep: () => seek(stops().find((at) => at > now()) ?? run.until),
    first: () => seek(run.from),
    last: () => seek(run.until),
    nextFinding: () => toFinding(1),
    previousFinding: () => toFinding(-1),
  };
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const { target, key } = event;
    if (hasModifier(event) || event.defaultPrevented) return;
    if (!(target instanceof Element) || document.querySelector("dialog[open],[role=menu]")) return;
    if (target.matches("select") || (key === " " && target.matches("button"))) return;
    // These scroll with the keys that have names.
    if (key.length > 1 && target.matches(".play-logs *, .playground-side")) return;
    const name = actionOf(OWN_RAFT_KEYS, event);
    const area = target.matches(".run-strip") ? "controls" : "picture";
    if (name !== undefined) own[name]();
    else if (!runTimeKey(event, area, { ...controls, toggle })) {
      if (!needsOperatorView(event)) return;
      actions.setOperatorView(true);
      passKeyOn(event, "picture");
    }
    event.preventDefault();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    window.addEventListener("keydown", listener);
    return () => window.removeEventListener("keydown", listener);
  }, []);
  return toggle;
}
