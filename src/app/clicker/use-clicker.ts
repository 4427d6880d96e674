/** Runs a `Clicker` for the open source while the projector's switch is on, and gives it the keys. */
import { useEffect, useMemo } from "react";
import { CLICKER_KEYS, SLOW_MOTION_KEYS } from "../keys/keys.ts";
import { useAppStore, usePage, useStepKeys } from "../ui/page/index.ts";
import { useWaitsForClicker } from "../ui/projector.ts";
import { Clicker } from "./clicker.ts";

export function useClicker(): Clicker | undefined {
  const { store } = usePage();
  const isOn = useWaitsForClicker();
  const source = useAppStore(({ session }) => session?.name);
  const isDescribed = useAppStore(({ cluster }) => cluster.isDescribed);
  const clicker = useMemo(
    () => (isOn && source ? new Clicker(store) : undefined),
    [store, isOn, source],
  );

  useEffect(() => (isDescribed ? clicker?.start() : undefined), [clicker, isDescribed]);

  useStepKeys(
    CLICKER_KEYS,
    clicker ? { goOn: () => clicker.goOn(), goBack: () => clicker.goBack() } : {},
  );

  // Slow motion and the share panel take Esc themselves.
  const canEscape = useAppStore(({ session, time, slowMotion, isSharing }) => {
    if (slowMotion !== undefined || isSharing) return false;
    return session?.name.type === "recording" ? time?.playing === true : time !== undefined;
  });
  useStepKeys(SLOW_MOTION_KEYS, clicker && canEscape ? { leave: () => clicker.escape() } : {});

  return clicker;
}
