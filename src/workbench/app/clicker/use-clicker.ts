/** Runs a `Clicker` for the open source while the projector's switch is on, and gives it the keys. */
import { useEffect, useMemo, useState } from "react";
import { CLICKER_KEYS, SLOW_MOTION_KEYS } from "../keys/keys.ts";
import { isLecture } from "../slow-motion/index.ts";
import { pageText } from "../ui/page.text.ts";
import { useAppStore, usePage, useStepKeys } from "../ui/page/index.ts";
import { useWaitsForClicker } from "../ui/projector.ts";
import { Clicker } from "./clicker.ts";

export function useClicker(): Clicker | undefined {
  const { store } = usePage();
  const isOn = useWaitsForClicker();
  const source = useAppStore(({ session }) => session?.name);
  // No graph is drawn before the lecture's first slide, so the store would get its cluster late.
  const mayStart = useAppStore(({ cluster, session }) => cluster.isDescribed || isLecture(session));
  const Kind = useKindOfClicker();
  const clicker = useMemo(
    () => (isOn && source && Kind ? new Kind(store) : undefined),
    [store, isOn, source, Kind],
  );

  useEffect(() => (mayStart ? clicker?.start() : undefined), [clicker, mayStart]);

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

export function loadLectureClicker(): Promise<{ LectureClicker: typeof Clicker }> {
  return import("./lecture-clicker.ts");
}

/** The recorded lecture has a clicker of its own. The result is undefined while that is loading. */
function useKindOfClicker(): typeof Clicker | undefined {
  const { store } = usePage();
  const needsOwn = useAppStore(({ session }) => isLecture(session));
  const [loaded, setLoaded] = useState<{ LectureClicker: typeof Clicker }>();

  useEffect(() => {
    if (!needsOwn) return;
    const fail = (): void => store.getState().showError(pageText.partMissing);
    loadLectureClicker().then(setLoaded, fail);
  }, [store, needsOwn]);

  return needsOwn ? loaded?.LectureClicker : Clicker;
}
