/** Playback and keyboard controls for a student's test. */
import type { Instant } from "#viewer/core/base/index.ts";
import type { TestRun } from "#classroom/core/own-raft/index.ts";
import { hasModifier } from "#viewer/app/input/key-press.ts";
import { OWN_RAFT_KEYS } from "#workbench/app/keys/later-keys.ts";
import { needsOperatorView, passKeyOn } from "#workbench/app/keys/pass-key-on.ts";
import { useKeys, usePage } from "#workbench/app/ui/page/index.ts";
import { useTimeControls } from "#workbench/app/timeline/transport/time-controls.ts";
import { runTimeKey } from "#workbench/app/timeline/transport/time-keys.ts";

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

  const commands = {
    previousStep: () => seek(stops().findLast((at) => at < now()) ?? run.from),
    nextStep: () => seek(stops().find((at) => at > now()) ?? run.until),
    first: () => seek(run.from),
    last: () => seek(run.until),
    nextFinding: () => toFinding(1),
    previousFinding: () => toFinding(-1),
  };

  useKeys(OWN_RAFT_KEYS, isInScope, (name, event, target) => {
    const area = target.matches(".run-strip") ? "controls" : "picture";
    if (name !== undefined) {
      commands[name]();
    } else if (!runTimeKey(event, area, { ...controls, toggle })) {
      if (!needsOperatorView(event)) return false;
      actions.setOperatorView(true);
      passKeyOn(event, "picture");
    }
    return true;
  });

  return toggle;
}

function isInScope(event: KeyboardEvent, target: Element): boolean {
  const { key } = event;
  if (hasModifier(event) || target.matches("select")) return false;
  if (key === " " && target.matches("button")) return false;
  // The logs and the side column need the arrows, Home and other named keys to scroll.
  return !(key.length > 1 && target.matches(".play-logs *, .playground-side"));
}
