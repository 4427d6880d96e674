/** Whether the page is on a projector. That is kept in the address, and holds for every screen. */
import { useEffect, useSyncExternalStore } from "react";
import { keepScreenAwake, readAddress, updateAddress } from "../browser/index.ts";
import type { AppState } from "../store/index.ts";

const listeners = new Set<() => void>();

export function isProjected(): boolean {
  return readAddress().isProjected;
}

/** A notice that repeats the advice is for whoever runs the page, and not for a class. */
export function noticeInView({
  notice,
  advice,
}: Pick<AppState, "notice" | "advice">): string | undefined {
  return notice !== undefined && notice === advice && isProjected() ? undefined : notice;
}

export function toggleProjector(): void {
  setProjector(isProjected() ? undefined : "");
}

export function setWaitsForClicker(isOn: boolean): void {
  setProjector(isOn ? "wait" : "");
}

function setProjector(projector: "" | "wait" | undefined): void {
  updateAddress({ projector });
  for (const listener of listeners) listener();
}

export function useWaitsForClicker(): boolean {
  return useSyncExternalStore(subscribe, () => readAddress().waitsForClicker);
}

export function useIsProjected(): boolean {
  return useSyncExternalStore(subscribe, isProjected);
}

/** Like `useIsProjected`, for a whole screen. It also keeps that screen awake on a projector. */
export function useProjectedScreen(): boolean {
  const isOn = useIsProjected();
  useEffect(() => (isOn ? keepScreenAwake() : undefined), [isOn]);
  return isOn;
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  window.addEventListener("popstate", listener);
  return () => {
    listeners.delete(listener);
    window.removeEventListener("popstate", listener);
  };
}
